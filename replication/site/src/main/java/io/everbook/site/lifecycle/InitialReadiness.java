package io.everbook.site.lifecycle;

import io.everbook.site.state.SiteState;

import java.util.concurrent.TimeUnit;

/**
 * Reports readiness at the start of a generation that this site has seen begin. The {@code SiteWatch} starts later,
 * because the driver opens streams one at a time and the watch's streams would delay the election and the clients. Used
 * by the protocol thread.
 */
final class InitialReadiness {
    private static final long CLIENTS_FIRST_NS = TimeUnit.SECONDS.toNanos(2);

    private final long sinceNs = System.nanoTime();
    private final SiteState state;

    InitialReadiness(final SiteState state) {
        this.state = state;
    }

    /** A founder lacks nothing that it has acknowledged, so a leader makes it ready. True when the watch is due. */
    boolean poll(final boolean hasLeader) {
        if (hasLeader) {
            state.caughtUp(true);
        }
        state.notReady(hasLeader ? "" : "starting");
        return System.nanoTime() - sinceNs > CLIENTS_FIRST_NS;
    }
}
