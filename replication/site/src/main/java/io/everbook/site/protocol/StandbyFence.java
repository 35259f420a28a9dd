package io.everbook.site.protocol;

import io.everbook.protocol.DecreeKind;
import io.everbook.site.generation.Attribution;

import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * Keeps members that start without a leader, or have had none for a while, from electing one until every standby has
 * shown that it was not promoted, or an operator overrides that.
 */
public final class StandbyFence {
    /** How long the members may be without a leader. No election takes this long, and no operator is quicker. */
    public static final long LEADERLESS_NS = TimeUnit.SECONDS.toNanos(5);
    /** An older beacon proves nothing. */
    private static final long FRESH_NS = TimeUnit.SECONDS.toNanos(1);

    private final SiteView view;
    private boolean isOverridden;
    private boolean isInDoubt = true;
    private long ledNs;
    private long leaderlessNs;

    StandbyFence(final SiteView view) {
        this.view = view;
    }

    /** The site is about to vote, which gives it the time for one election. */
    void onAdmitted() {
        ledNs = view.nowNs;
        leaderlessNs = view.nowNs;
        isInDoubt = false;
    }

    /** An override counts only for the generation that it was given in. */
    void onNewGeneration() {
        isOverridden = false;
    }

    /** Whether the next election comes late. A site that was stalled believes in its leader for another moment. */
    boolean isElectionLate() {
        final boolean hasLeader = view.ownLeader != Beacon.NONE;
        final boolean isLate = view.nowNs - ledNs > LEADERLESS_NS;
        ledNs = hasLeader ? view.nowNs : ledNs;
        leaderlessNs = hasLeader && !isLate ? leaderlessNs : view.nowNs;
        if (view.nowNs - leaderlessNs > FRESH_NS) {
            isInDoubt = false;
            isOverridden = false;
        }
        isInDoubt |= isLate;
        return isInDoubt;
    }

    /** What an election has to wait for, or an empty string. */
    String waitingFor() {
        final List<Integer> silent = isOverridden ? List.of() : silent();
        return silent.isEmpty() ? "" : "confirmation from " + view.names(silent) + " that no standby was promoted, or"
            + " for 'everbook standby override'";
    }

    /** The same for an exchange's first election. A silent member may be running an exchange that has no leader. */
    String waitingForNewExchange() {
        final List<Integer> silent = isOverridden ? List.of() : view.members.stream()
            .filter(id -> id != view.self && !view.shows(id, peer -> true)).toList();
        return silent.isEmpty() ? waitingFor() : view.names(silent) + " to start, because a new exchange needs all its"
            + " members. 'everbook standby override' elects a leader without them, but above logic version 1 clients"
            + " still wait. Warning: if one of them holds an earlier exchange, the two logs can mix and destroy it";
    }

    /** Returns the silent standbys. The log records the override before any client can connect. */
    List<Integer> override(final Attribution mandate) {
        isOverridden = true;
        view.decree(DecreeKind.OVERRIDE, 0, SiteIds.bits(silent()), mandate, true);
        return silent();
    }

    private List<Integer> silent() {
        final List<Integer> silent = view.standbys();
        for (final Peers.Received each : view.heard) {
            if (each.isListed() && view.nowNs - each.atNs() < FRESH_NS) {
                silent.remove(Integer.valueOf(each.beacon().site()));
            }
        }
        return silent;
    }
}
