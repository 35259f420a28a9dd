package io.everbook.engine.session;

/**
 * The ids and settings of the operator, which exists before the first command and defines all other participants.
 */
public final class Operator {
    /** The participant that operates the exchange. */
    public static final int PARTICIPANT = 1;

    /** Its session, with the roles RISK, MARKET_OPS and SYSTEM, and not TRADER; told what no command asked for. */
    public static final int SESSION = 1;

    /** The decided commands remembered for it, which is its in-flight limit. */
    public static final int WINDOW = 64;

    private Operator() {
    }
}
