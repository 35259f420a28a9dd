package io.everbook.engine.reference;

import io.everbook.protocol.Reason;

/**
 * What became of a decided command, and the order that it created or named.
 */
record Outcome(Reason reason, long orderId) {
    static Outcome accepted(final long orderId) {
        return new Outcome(Reason.NONE, orderId);
    }

    static Outcome rejected(final Reason reason) {
        return new Outcome(reason, 0);
    }

    /** Makes a change unless there is a reason against it. */
    static Outcome unless(final Reason reason, final Runnable change) {
        if (reason == Reason.NONE) {
            change.run();
        }
        return new Outcome(reason, 0);
    }

    boolean isAccepted() {
        return reason == Reason.NONE;
    }
}
