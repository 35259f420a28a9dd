package io.everbook.engine;

import io.everbook.engine.session.Connections;
import io.everbook.engine.session.Operator;

/**
 * Describes an engine's state before its first command: the operator's participant and session. All other participants,
 * sessions and instruments are defined by commands.
 */
public final class Genesis {
    /** The participant that operates the exchange. */
    public static final int OPERATOR_PARTICIPANT = Operator.PARTICIPANT;

    /** The operator's session, which has the roles RISK, MARKET_OPS and SYSTEM, but not TRADER. */
    public static final int OPERATOR_SESSION = Operator.SESSION;

    /** The pseudo participant id that marks the sites' own connections in the log. It has no sessions. */
    public static final int SITES = Connections.SITES;

    /** The number of decided commands remembered for the operator's session, which is also its in-flight limit. */
    public static final int OPERATOR_WINDOW = Operator.WINDOW;

    private Genesis() {
    }
}
