package io.everbook.site.lifecycle;

import io.everbook.site.state.SiteState;

import java.util.concurrent.TimeUnit;

/**
 * Says whether a site is ready in the first moments of a generation that it has seen begin. Its {@code SiteWatch} comes
 * later: the watches open more streams than the election and the clients do, and a driver opens one after the other.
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
