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
 * Finds the leader through the first site that identifies it. It is used only by the client's thread.
 *
 * <p>Aeron Cluster's client is given all members, but uses only the first that it reaches. That member may be
 * partitioned or unhealthy and never respond. If the first attempt is slow, this class therefore starts a separate
 * attempt for every member in parallel. It uses the first connection and closes the other attempts. It asks again while
 * it waits, because a request may have gone to a failed leader, or been dropped in an election.
 */
final class LeaderSearch implements AutoCloseable {
    static final int NO_MEMBER = -1;

    private static final long ALONE_NS = 100_000_000L;
    /** Reaching a site takes one round trip. The response stream, the challenge and the commit take four more. */
    private static final int ROUND_TRIPS_TO_CONNECT = 5;
    /** How often a search asks again within its timeout, unless the sites are distant. */
    private static final int REPEATS = 4;
    /** Enough for a leader that is 300 ms away. */
    private static final long FARTHEST_NS = 2_000_000_000L;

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
    /** When the first site listened, or the search last asked again. */
    private long repeatedNs;
    /** The time that a connection to the first site that listened should take. */
    private long connectingNs;
    private int turn;
    private long timeoutNs;
    private long limitNs;
    private long reached;
    private long patienceNs;
    private boolean isAnyReached;
    private int shunned = NO_MEMBER;

    /**
     * Starts the search.
     *
     * @param attempt starts an attempt to connect to the given ingress endpoints.
     * @param clock the client's clock.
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
     * Advances the search.
     *
     * @return the connection to the leader, or null if there is none yet.
     * @throws RuntimeException the failure of the last attempt, if all have failed.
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
                // Only a new search would notice the return of that attempt's site.
                patienceNs = isAnyReached ? patienceNs : 0;
            }
        }
        if (attempts.isEmpty()) {
            throw failure;
        }
        if (timeoutNs > 0) {
            endIfLate();
            repeatIfLate();
        }
        return null;
    }

    /** Closes every attempt except the successful one. */
    @Override
    public void close() {
        CloseHelper.quietCloseAll(attempts);
        attempts.clear();
    }

    /**
     * Sets a timeout for the search; with 0, only the attempts' own timeouts apply. The timeout is extended when a site
     * starts to listen, and more so the later that is: such a site is distant, or has just been promoted and is busy.
     * The attempts' own timeout must be three times as long.
     */
    void limit(final long nanoseconds) {
        timeoutNs = nanoseconds;
        limitNs = nanoseconds;
    }

    /**
     * Extends the {@link #limit} for as long as no site listens. The attempts notice a returning site at once, and new
     * ones would only add traffic: a closed publication keeps sending setup frames while it lingers. The attempts' own
     * timeout must be at least as long.
     */
    void awaitSite(final long nanoseconds) {
        patienceNs = nanoseconds;
    }

    /**
     * Delays the parallel attempts and repeats the request in the meantime, because a member that is handing over may
     * have dropped it. For the first half of the delay, only the initial members are contacted.
     *
     * @param nanoseconds the delay before all sites are contacted in parallel.
     * @param firstNs how long to wait for a connected site to respond; doubles with each repetition.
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

    /** While a site listens in vain, the members are asked in turn, because Aeron might choose that site again. */
    private void repeatIfLate() {
        final long nowNs = clock.nanoTime();
        if (isAnyReached && nowNs - repeatedNs > Math.max(timeoutNs / REPEATS, reached > 0 ? connectingNs : 0)) {
            repeatedNs = nowNs;
            askAny(reached > 0 ? List.of(members.get(turn++ % members.size())) : members);
        }
    }

    private void endIfLate() {
        final long ageNs = clock.nanoTime() - startNs;
        final long reachedNow = attempts.stream().filter(LeaderSearch::hasReached).count();
        if (reachedNow > reached) {
            final long distanceNs = Math.min(ROUND_TRIPS_TO_CONNECT * ageNs, FARTHEST_NS);
            limitNs = Math.max(limitNs, ageNs + Math.max(timeoutNs * 3 / 4, distanceNs));
        }
        reached = reachedNow;
        if (reachedNow > 0 && !isAnyReached) {
            isAnyReached = true;
            repeatedNs = startNs + ageNs;
            connectingNs = ROUND_TRIPS_TO_CONNECT * ageNs;
            // Redirections extend the limit, so a search that has reached a site needs a bound of its own.
            patienceNs = ageNs + 2 * timeoutNs;
        }
        if (ageNs > (isAnyReached ? Math.min(limitNs, patienceNs) : Math.max(limitNs, patienceNs))) {
            throw new EverbookException("no leader was found: there is none, or it does not respond");
        }
    }

    /** Returns whether any site has listened during a search with a {@link #limit}. */
    boolean isAnyReached() {
        return isAnyReached;
    }

    static boolean hasReached(final AeronCluster.AsyncConnect attempt) {
        return attempt.state().compareTo(AeronCluster.AsyncConnect.State.SEND_MESSAGE) >= 0;
    }

    /** Contacts all sites in parallel, and refuses the given leader. */
    void shun(final int leader) {
        shunned = leader;
        if (leader != NO_MEMBER) {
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
        final List<SiteAddress> others = new ArrayList<>(members);
        if (timeoutNs > 0 && !hasReached(attempts.get(0))) {
            if (asked.size() == 1) {
                others.removeAll(asked);
            } else {
                CloseHelper.quietClose(attempts.remove(0));
            }
        }
        for (final SiteAddress member : others) {
            attempts.add(attempt.apply(SiteAddress.ingressEndpoints(List.of(member))));
        }
    }
}
