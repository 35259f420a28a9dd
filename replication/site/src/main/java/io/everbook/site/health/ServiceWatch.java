package io.everbook.site.health;

import io.everbook.logging.Log;
import io.everbook.site.PeerStatus;
import io.everbook.site.SiteTimers;
import io.everbook.site.TimerProfile;
import io.everbook.site.aeron.consensus.AdaptiveTimeouts;
import io.everbook.site.aeron.consensus.LeaderProbe;
import io.everbook.site.aeron.consensus.Nomination;
import io.everbook.site.aeron.log.LogPublication;
import io.everbook.site.health.ServiceRule.Role;
import io.everbook.site.state.RoleProbe;
import io.everbook.site.state.SiteState;
import org.agrona.concurrent.Agent;
import org.agrona.concurrent.status.CountersReader;

import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;

/**
 * Applies the {@link ServiceRule} to this member, and makes it step aside. It has a thread of its own, which reads only
 * counters and shared fields, so nothing that stalls the service can stall it.
 */
public final class ServiceWatch implements Agent {
    /** The interval of its duty cycle. */
    public static final long TICK_NS = TimeUnit.MILLISECONDS.toNanos(20);
    /** Metric: the time since the last duty cycle of the engine's thread. */
    private static final String ENGINE_BUSY_MS = "engineBusyMs";
    private static final Log LOGGER = Log.of(ServiceWatch.class);
    /** A peer's status counts for this part of the service timeout, and a shorter wait for service is not doubted. */
    private static final int FRESH_DIVISOR = 3;

    private final Map<Integer, Peer> peers = new ConcurrentHashMap<>();
    private final ServiceRule rule = new ServiceRule();
    private final LostLogons logons = new LostLogons(System.nanoTime());
    private final SiteState state;
    private final RoleProbe probe;
    private final LogPublication log;
    private final AdaptiveTimeouts timeouts;
    private final Nomination nomination;
    private final boolean isAlone;
    private volatile LeaderProbe port;
    private volatile boolean isInDoubt;
    private volatile long unservedNs;
    private volatile long asideNs;
    private long tickNs = System.nanoTime();
    private long othersProgress;
    private boolean missesClients;

    private record Peer(PeerStatus status, long askedNs) {
    }

    /** Registers the metrics. A member that {@code isAlone} only reports that it does not serve. */
    public ServiceWatch(
        final SiteState state, final CountersReader counters, final AdaptiveTimeouts timeouts,
        final Nomination nomination, final boolean isAlone) {
        this.state = state;
        this.timeouts = timeouts;
        this.nomination = nomination;
        this.isAlone = isAlone;
        probe = new RoleProbe(counters);
        log = new LogPublication(counters);
        state.figures().add(PeerStatus.UNSERVED_MS, () -> TimerProfile.millis(unservedNs));
        state.figures().add(ENGINE_BUSY_MS,
            () -> state.appliedNs() == 0 ? 0 : TimerProfile.millis(System.nanoTime() - state.appliedNs()));
        state.figures().add(PeerStatus.ASIDE_MS, () -> TimerProfile.millis(asideNs));
    }

    /** Sets the port that tells the followers of this member's failure. Call it before the thread starts. */
    public void connect(final LeaderProbe leaderProbe) {
        port = leaderProbe;
    }

    /** Takes a peer's status, and the time at which it was requested. Thread safe. */
    void onPeer(final PeerStatus status, final long askedNs) {
        peers.put(status.member(), new Peer(status, askedNs));
    }

    /** Whether the peers' statuses are needed often. Thread safe. */
    boolean isInDoubt() {
        return isInDoubt;
    }

    @Override
    public int doWork() {
        final long nowNs = System.nanoTime();
        // A pause of this thread is one of the whole process, which the heartbeat timeout judges.
        final long elapsedNs = Math.min(nowNs - tickNs, 2 * TICK_NS);
        tickNs = nowNs;
        final SiteTimers timers = timeouts.inForce();
        final long freshNs = timers.serviceTimeoutNs() / FRESH_DIVISOR;
        final Role role = role();
        final boolean leads = role == Role.WINNER || role == Role.LEADER;
        final boolean isCutOff = isCutOff(role, nowNs, role == Role.LEADER ? freshNs : PeerViews.STALE_NS);
        final long applied = state.appliedPosition();
        final boolean isExcused = rule.unservedNs() > 0 && isExcused(nowNs, freshNs);
        final ServiceRule.Sample sample =
            new ServiceRule.Sample(role, applied, role == Role.LEADER && log.isWaiting(applied), isExcused, isCutOff);
        if (rule.evaluate(sample, elapsedNs, timers) && !isAlone) {
            stepAside(role);
        }
        port.refuse(!isAlone && rule.isSteppingAside(timers));
        asideNs = isAlone ? 0 : rule.asideNs();
        nomination.unfit(isCutOff, asideNs > 0 && isAnotherLessAside(nowNs));
        unservedNs = rule.unservedNs();
        isInDoubt = leads && (missesClients || unservedNs > freshNs / 2);
        state.notServing(role == Role.LEADER && unservedNs > timers.serviceTimeoutNs()
            ? PeerStatus.NOT_SERVING + reason(role) : "");
        return 0;
    }

    @Override
    public String roleName() {
        return "service-watch";
    }

    @Override
    public void onClose() {
        unservedNs = 0;
        asideNs = 0;
        state.notServing("");
        state.figures().add(ENGINE_BUSY_MS, () -> 0);
    }

    private Role role() {
        final boolean isSettled = probe.isSettled();
        if (!isSettled) {
            log.forget();
        }
        if (state.standing().isEnding() || !probe.hasWon()) {
            return isSettled ? Role.FOLLOWER : Role.NONE;
        }
        return isSettled ? Role.LEADER : Role.WINNER;
    }

    /** The log is written last, because that may wait for a disk. */
    private void stepAside(final Role role) {
        nomination.resign();
        port.refuse(true);
        LOGGER.warn("the leader steps aside for " + TimeUnit.NANOSECONDS.toSeconds(rule.asideNs())
            + " s, because it has not served for " + TimerProfile.millis(rule.unservedNs()) + " ms: " + reason(role));
    }

    private String reason(final Role role) {
        if (rule.isCutOff()) {
            return "most clients reach other members, but not this one";
        }
        if (isEngineBusy(System.nanoTime(), timeouts.inForce().heartbeatTimeoutNs())) {
            return "its engine or journal does not complete a command";
        }
        return role == Role.WINNER ? "its term does not begin" : "its log is not committed";
    }

    private boolean isCutOff(final Role role, final long nowNs, final long freshNs) {
        final long sampled = state.figures().value(PeerStatus.CLIENTS_SAMPLED);
        final long reached = state.figures().value(PeerStatus.CLIENTS_REACHED);
        final long logonAgeMs = state.figures().value(PeerStatus.LOGON_AGE_MS);
        if (role != Role.LEADER || reached != 0) {
            logons.onServed(nowNs);
        } else {
            if (logonAgeMs >= 0) {
                logons.onServed(nowNs - TimeUnit.MILLISECONDS.toNanos(logonAgeMs));
            }
            peers.values().forEach(this::noteRedirect);
        }
        missesClients = 2 * Long.bitCount(reached & sampled) < Long.bitCount(sampled) || logons.isPending(nowNs);
        return missesClients && (logons.isRepeated(nowNs)
            || statusesSince(nowNs - freshNs).stream().anyMatch(peer -> reachesMore(peer, sampled, reached & sampled)));
    }

    private void noteRedirect(final Peer peer) {
        final long ageMs = peer.status().figures().getOrDefault(PeerStatus.LOGON_AGE_MS, -1L);
        if (ageMs >= 0 && peer.status().notReady().isEmpty()) {
            logons.onRedirect(peer.askedNs() - TimeUnit.MILLISECONDS.toNanos(ageMs));
        }
    }

    /** Every engine needs the same time for a command, and every leader must wait for a majority to copy its log. */
    private boolean isExcused(final long nowNs, final long freshNs) {
        final List<PeerStatus> fresh = statusesSince(nowNs - freshNs);
        final long own = state.read().sequence();
        if (isEngineBusy(nowNs, freshNs)) {
            return fresh.stream().allMatch(peer -> peer.sequence() <= own) && fresh.stream()
                .anyMatch(peer -> peer.figures().getOrDefault(ENGINE_BUSY_MS, 0L) > TimerProfile.millis(freshNs / 2));
        }
        final long before = othersProgress;
        othersProgress =
            log.replayedBytes() + peers.values().stream().mapToLong(peer -> peer.status().sequence()).sum();
        return rule.unservedNs() > freshNs && othersProgress != before;
    }

    /** If all members have failed, the one whose time aside ends first need not wait for the others. */
    private boolean isAnotherLessAside(final long nowNs) {
        return statusesSince(nowNs - PeerViews.STALE_NS).stream().anyMatch(peer -> !peer.leads() && peer.caughtUp()
            && peer.figures().getOrDefault(PeerStatus.ASIDE_MS, 0L) < TimerProfile.millis(asideNs));
    }

    private boolean isEngineBusy(final long nowNs, final long forNs) {
        return nowNs - state.appliedNs() > forNs;
    }

    private List<PeerStatus> statusesSince(final long sinceNs) {
        return peers.values().stream().filter(peer -> peer.askedNs() - sinceNs > 0).map(Peer::status).toList();
    }

    private static boolean reachesMore(final PeerStatus peer, final long sampled, final long reached) {
        return peer.notReady().isEmpty()
            && Long.bitCount(peer.figures().getOrDefault(PeerStatus.CLIENTS_REACHED, 0L) & sampled)
            > 2 * Long.bitCount(reached);
    }
}
