package io.everbook.gateway.link;

import io.everbook.gateway.venue.Decision;

/**
 * Whoever has submitted a command.
 */
public interface Asker {
    /** Its record has come, and everything before it. */
    void onDecided(Decision decision);

    /**
     * Whether the decision of a new order waits until the order has finished matching. It then also holds the order's
     * executions from later records.
     */
    default boolean awaitsMatching() {
        return false;
    }

    /** The gateway has given it up; if it is in doubt, it may still be decided. */
    void onFailed(String reason, boolean isInDoubt);
}
