package io.everbook.site.health;

import java.util.concurrent.TimeUnit;

/**
 * Notices clients that other members keep redirecting to this leader, and that never arrive. A single redirect proves
 * nothing, because its client may have ended. This class reads no clock. Not thread safe.
 */
final class LostLogons {
    private static final long REPEATED_NS = TimeUnit.MILLISECONDS.toNanos(500);
    /** A client asks all members at once, so the leader's response can precede a redirect. */
    private static final long PARALLEL_NS = TimeUnit.MILLISECONDS.toNanos(500);
    /** A client begins a new search at least this often. */
    private static final long SEARCH_NS = TimeUnit.SECONDS.toNanos(10);

    private long servedNs;
    private long firstNs;
    private long lastNs;
    private boolean isPending;

    LostLogons(final long nowNs) {
        servedNs = nowNs;
    }

    /** Notes a time at which this member reached a client, responded to a logon, or was not the leader. */
    void onServed(final long atNs) {
        servedNs = atNs - servedNs > 0 ? atNs : servedNs;
        isPending &= firstNs - servedNs > PARALLEL_NS;
    }

    /** Notes the time of a peer's latest redirect. */
    void onRedirect(final long atNs) {
        if (atNs - servedNs > PARALLEL_NS && (!isPending || atNs - lastNs > 0)) {
            firstNs = isPending && atNs - lastNs < SEARCH_NS ? firstNs : atNs;
            lastNs = atNs;
            isPending = true;
        }
    }

    /** Whether a client has recently been redirected, and has not arrived. */
    boolean isPending(final long nowNs) {
        return isPending && nowNs - lastNs < SEARCH_NS;
    }

    /** Whether that has happened repeatedly. */
    boolean isRepeated(final long nowNs) {
        return isPending(nowNs) && lastNs - firstNs >= REPEATED_NS;
    }
}
