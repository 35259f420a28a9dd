package io.everbook.client;

import io.aeron.cluster.client.AeronCluster;
import io.everbook.api.EverbookException;
import org.agrona.CloseHelper;
import org.agrona.concurrent.NanoClock;

import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.function.Function;

/**
 * Finds the leader through whichever site tells of it first.
 *
 * <p>One attempt of Aeron Cluster's client is given all members and speaks to the first that it reaches. That may be
 * one that is cut off from the others, or ill, and never answers. So if that attempt takes longer than a healthy one,
 * each member is asked by an attempt of its own, all at once; the first connection wins, the others are dropped.
 */
final class LeaderSearch implements AutoCloseable {
    static final int NOBODY = -1;

    private static final long ALONE_NS = 100_000_000L;

    private final List<AeronCluster.AsyncConnect> attempts = new ArrayList<>();
    private final List<SiteAddress> members;
    private final Function<String, AeronCluster.AsyncConnect> attempt;
    private final NanoClock clock;
    private final long startNs;
    private List<SiteAddress> asked;
    private boolean spread;
    private long aloneNs = ALONE_NS;
    private long repeatNs;
    private long unreachedNs;
    private long patienceNs;
    private long limitNs;
    private long reached;
    private int shunned = NOBODY;

    /**
     * Begins.
     *
     * @param members of the cluster.
     * @param attempt begins an attempt at some of them, given as ingress endpoints.
     * @param clock   of the client.
     * @param first   those of the members that the first attempt is given.
     */
    LeaderSearch(
        final List<SiteAddress> members,
        final Function<String, AeronCluster.AsyncConnect> attempt,
        final NanoClock clock,
        final List<SiteAddress> first) {
        this.members = members;
        this.attempt = attempt;
        this.clock = clock;
        startNs = clock.nanoTime();
        askAny(first);
    }

    /**
     * Goes on.
     *
     * @return the connection to the leader, null as long as there is none.
     * @throws RuntimeException of the last attempt when every one has failed.
     */
    AeronCluster poll() {
        if (!spread && clock.nanoTime() - startNs >= aloneNs) {
            spread();
        }
        if (repeatNs > 0 && !spread) {
            repeatIfUnanswered();
        }
        RuntimeException failure = null;
        for (final Iterator<AeronCluster.AsyncConnect> each = attempts.iterator(); each.hasNext();) {
            final AeronCluster.AsyncConnect one = each.next();
            try {
                final AeronCluster cluster = one.poll();
                if (null != cluster) {
                    return unlessShunned(cluster);
                }
            } catch (final RuntimeException ex) {
                failure = ex;
                CloseHelper.quietClose(one);
                each.remove();
            }
        }
        if (attempts.isEmpty()) {
            throw failure;
        }
        if (patienceNs > 0) {
            endIfLate();
        }
        return null;
    }

    /** Drops every attempt but the one that has won. */
    @Override
    public void close() {
        CloseHelper.quietCloseAll(attempts);
        attempts.clear();
    }

    /**
     * Ends after so long, but not right after a site has begun to listen: a standby that is promoted does so at any
     * moment, and is far away. The attempts must have twice the time. 0: they end by themselves.
     */
    void limit(final long nanoseconds) {
        patienceNs = nanoseconds;
        limitNs = nanoseconds;
    }

    /**
     * Waits longer before every site is asked, and asks again meanwhile: a member that is handing over may have taken
     * the request along. For half of that time it keeps to those that were asked first.
     *
     * @param nanoseconds before every site is asked.
     * @param firstNs     for which a site that listens may be silent; twice that for the next.
     */
    void alone(final long nanoseconds, final long firstNs) {
        aloneNs = nanoseconds;
        repeatNs = firstNs;
    }

    private void askAny(final List<SiteAddress> among) {
        asked = among;
        attempts.add(attempt.apply(SiteAddress.ingressEndpoints(among)));
        unreachedNs = clock.nanoTime();
    }

    private void repeatIfUnanswered() {
        final long nowNs = clock.nanoTime();
        final boolean widens = asked.size() < members.size() && nowNs - startNs > aloneNs / 2;
        if (!hasReached(attempts.get(attempts.size() - 1))) {
            unreachedNs = nowNs;
            if (widens) {
                askAny(members);
            }
        } else if (nowNs - unreachedNs > repeatNs) {
            repeatNs *= 2;
            askAny(widens ? members : asked);
        }
    }

    private void endIfLate() {
        final long ageNs = clock.nanoTime() - startNs;
        final long reachedNow = attempts.stream().filter(LeaderSearch::hasReached).count();
        limitNs = reachedNow > reached ? Math.max(limitNs, ageNs + patienceNs * 3 / 4) : limitNs;
        reached = reachedNow;
        if (ageNs > limitNs) {
            throw new EverbookException("no leader was found: there is none, or it does not respond");
        }
    }

    private static boolean hasReached(final AeronCluster.AsyncConnect attempt) {
        return attempt.state().compareTo(AeronCluster.AsyncConnect.State.SEND_MESSAGE) >= 0;
    }

    /** Asks every site at once, and passes over one leader. */
    void shun(final int leader) {
        shunned = leader;
        if (leader != NOBODY) {
            spread();
        }
    }

    private AeronCluster unlessShunned(final AeronCluster cluster) {
        if (cluster.leaderMemberId() == shunned) {
            cluster.close();
            throw new EverbookException("the leader belongs to a superseded generation");
        }
        return cluster;
    }

    private void spread() {
        spread = true;
        if (patienceNs > 0 && !hasReached(attempts.get(0))) {
            CloseHelper.quietClose(attempts.remove(0));
        }
        for (final SiteAddress member : members) {
            attempts.add(attempt.apply(SiteAddress.ingressEndpoints(List.of(member))));
        }
    }
}
