package io.everbook.gateway.link;

import io.everbook.gateway.venue.Decision;

/**
 * Whoever has submitted a command.
 */
public interface Asker {
    /** Its record has come, and everything before it. */
    void onDecided(Decision decision);

    /** The gateway has given it up; if it is in doubt, it may still be decided. */
    void onFailed(String reason, boolean isInDoubt);
}
