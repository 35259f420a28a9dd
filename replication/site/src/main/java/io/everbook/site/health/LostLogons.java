package io.everbook.site.health;

import java.util.concurrent.TimeUnit;

/**
 * Notices clients that other members keep redirecting to this leader, and that never arrive. A single redirect proves
 * nothing, because its client may have ended. This class reads no clock. Not thread safe.
 */
final class LostLogons {
    private static final long REPEATED_NS = TimeUnit.MILLISECONDS.toNanos(500);
    /** The leader's response to a client can precede its redirect by this time, or follow it. */
    private static final long ARRIVAL_NS = TimeUnit.MILLISECONDS.toNanos(500);
    /** A client begins a new search at least this often. */
    private static final long SEARCH_NS = TimeUnit.SECONDS.toNanos(10);

    private long servedNs;
    private long firstNs;
    /** The first redirect of a later search, or the latest one until there is such a search. */
    private long secondNs;
    private long lastNs;
    private boolean isPending;

    LostLogons(final long nowNs) {
        servedNs = nowNs;
    }

    /** Notes a time at which this member reached a client, responded to a logon, or was not the leader. */
    void onServed(final long atNs) {
        servedNs = atNs - servedNs > 0 ? atNs : servedNs;
        isPending &= firstNs - servedNs > ARRIVAL_NS;
    }

    /** Notes the time of a peer's latest redirect. */
    void onRedirect(final long atNs) {
        if (atNs - servedNs > ARRIVAL_NS && (!isPending || atNs - lastNs > 0)) {
            final boolean continues = isPending(atNs);
            firstNs = continues ? firstNs : atNs;
            secondNs = continues && secondNs - firstNs >= REPEATED_NS ? secondNs : atNs;
            lastNs = atNs;
            isPending = true;
        }
    }

    /** Whether a client has recently been redirected, and has not arrived. */
    boolean isPending(final long nowNs) {
        return isPending && nowNs - lastNs < SEARCH_NS;
    }

    /** Whether that has happened twice, and the client has also had the time to arrive after the second redirect. */
    boolean isRepeated(final long nowNs) {
        return isPending(nowNs) && secondNs - firstNs >= REPEATED_NS && nowNs - secondNs > ARRIVAL_NS;
    }
}
