package io.everbook.engine.session;

/** The ids and settings of the operator, which exists before the first command and defines all other participants. */
public final class Operator {
    /** The participant that operates the exchange. */
    public static final int PARTICIPANT = 1;

    /** The operator session, which has all roles except TRADER and receives the engine's unsolicited events. */
    public static final int SESSION = 1;

    /** The decided commands remembered for it, which is its in-flight limit. */
    public static final int WINDOW = 64;

    private Operator() {
    }
}
