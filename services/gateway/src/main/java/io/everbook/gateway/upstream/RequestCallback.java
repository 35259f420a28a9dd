package io.everbook.gateway.upstream;

import io.everbook.gateway.state.Decision;
import io.everbook.gateway.state.Order;

import java.util.function.Predicate;

/** The submitter of a command. It receives exactly one outcome, on the gateway's thread. */
public interface RequestCallback {
    /** What is to happen to a command that is next in its session. */
    enum Verdict {
        SEND,
        /** The command and those after it wait. Allowed only while other commands are in flight. */
        WAIT,
        /** A remark is sent in its place. The remark's decision proves that the check saw the current state. */
        REFUSE
    }

    /**
     * Called before each attempt to send the command, with the submitters of the session's commands in flight. If this
     * attempt is decided, the exchange view had read all other commands of the session by the time of the call.
     */
    default Verdict check(final Iterable<RequestCallback> inFlight) {
        return Verdict.SEND;
    }

    /** Whether the decision may lead to another command of this request. The session's later commands wait for it. */
    default boolean mayContinue() {
        return false;
    }

    /** Whether this is such a further command, which goes ahead of those that wait. */
    default boolean isContinuation() {
        return false;
    }

    /** Called when the command's record has been read. A request without a ticket gets no decision, but null. */
    void onDecided(Decision decision);

    /**
     * Whether the decision of a new order waits until the order has finished matching. It then also holds the order's
     * executions from later records.
     */
    default boolean awaitsMatching() {
        return false;
    }

    /**
     * Selects the orders of a cancel, a mass cancel or an empty quote for which the decision waits if their cancels are
     * pending. Null means that the decision does not wait.
     */
    default Predicate<Order> awaitedCancels() {
        return null;
    }

    /** Called when the command has been decided, but {@link #onDecided} waits for later records. */
    default void onHeld() {
    }

    /** Called when the gateway gives the command up. If it is in doubt, it may still be decided. */
    void onFailed(String reason, boolean isInDoubt);
}
