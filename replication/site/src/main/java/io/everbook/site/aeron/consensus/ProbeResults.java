package io.everbook.site.aeron.consensus;

import io.everbook.site.SiteTimers;

/**
 * What the TCP probes of one member have shown since it last accepted one. All times are of the monotonic clock.
 *
 * @param acceptedNs when the newest accepted probe was sent.
 * @param failures the number of later probes that were refused or timed out.
 * @param failingSinceNs when the first of those was sent.
 */
record ProbeResults(long acceptedNs, int failures, long failingSinceNs, boolean isRefused) {
    /** So many timeouts in a row are not packet loss, and cannot all be due to one pause of this site. */
    static final int TIMEOUTS = 5;

    /** Returns the results after an accepted probe, which was sent at the given time. */
    static ProbeResults accepted(final long sentNs) {
        return new ProbeResults(sentNs, 0, 0, false);
    }

    /** Returns the results after a failed probe, which was sent at the given time. */
    ProbeResults failed(final long sentNs, final boolean wasRefused) {
        return sentNs - acceptedNs < 0 ? this
            : new ProbeResults(acceptedNs, failures + 1, failures == 0 ? sentNs : failingSinceNs, wasRefused);
    }

    /** Returns whether the last probes have failed, but too few to tell why. */
    boolean mayBePacketLoss() {
        return failures > 0 && failures < TIMEOUTS;
    }

    /**
     * Returns whether a member whose heartbeat is late has failed. Probes that already failed while its heartbeats
     * still arrived are blocked by a firewall, and prove nothing.
     *
     * @param heartbeatNs when its last heartbeat arrived.
     */
    boolean showLoss(final long heartbeatNs, final long nowNs, final SiteTimers timers) {
        return failures > 0 && heartbeatNs - failingSinceNs < timers.electionTimeoutNs()
            && (isRefused || failures >= TIMEOUTS && nowNs - heartbeatNs >= timers.heartbeatTimeoutNs() / 2);
    }
}
