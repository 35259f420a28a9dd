package io.everbook.site.health;

import io.aeron.Aeron;
import io.aeron.archive.client.AeronArchive;
import io.everbook.logging.Log;
import io.everbook.site.Halt;
import io.everbook.site.PeerStatus;
import io.everbook.site.SiteConfig;
import io.everbook.site.SiteMember;
import io.everbook.site.TimerProfile;
import io.everbook.site.aeron.consensus.AdaptiveTimeouts;
import io.everbook.site.aeron.consensus.Nomination;
import io.everbook.site.aeron.consensus.Pauses;
import io.everbook.site.aeron.driver.InquiryClient;
import io.everbook.site.aeron.driver.StreamIds;
import io.everbook.site.aeron.log.LogPurge;
import io.everbook.site.aeron.log.LogRecording;
import io.everbook.site.aeron.log.LogSnapshots;
import io.everbook.site.inquiry.StatusInquiry;
import io.everbook.site.inquiry.SystemSession;
import io.everbook.site.protocol.Clocks;
import io.everbook.site.protocol.Peers;
import io.everbook.site.recovery.LogReach;
import io.everbook.site.service.LeaderMoves;
import io.everbook.site.state.DeletedLog;
import io.everbook.site.state.RoleProbe;
import io.everbook.site.state.Roster;
import io.everbook.site.state.SiteState;
import org.agrona.CloseHelper;
import org.agrona.concurrent.Agent;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * Monitors this site and its peers, on a thread for which the engine never waits. It queries the peers' status to
 * determine readiness, and reports this site's checksums through the log (design rule 11).
 *
 * <p>A site is ready if it is the leader or a follower that has caught up since its start and does not lag, and its
 * clock is close to those of its peers (rule 5). A leader whose clock is not close hands over to a ready member.
 */
public final class SiteWatch implements Agent {
    private static final Log LOGGER = Log.of(SiteWatch.class);
    private static final long ASK_INTERVAL_NS = TimeUnit.SECONDS.toNanos(1);
    private static final long ASK_SOON_NS = TimeUnit.MILLISECONDS.toNanos(200);
    private static final long ASK_AT_ONCE_NS = TimeUnit.MILLISECONDS.toNanos(50);
    private static final long REACH_NS = TimeUnit.MILLISECONDS.toNanos(50);
    private static final long ASK_TARGET_NS = TimeUnit.MILLISECONDS.toNanos(5);
    private static final long UNANSWERED_NS = TimeUnit.SECONDS.toNanos(5);
    private static final long PURGE_DELAY_NS = TimeUnit.SECONDS.toNanos(2);

    private final Map<Long, Long> askedNs = new HashMap<>();
    private final SiteConfig config;
    private final SiteState state;
    private final Aeron aeron;
    private final RoleProbe probe;
    private final StatusInquiry peers;
    private final List<SiteMember> others;
    private final SystemSession session;
    private final SiteReports reports;
    private final PeerViews views;
    private final MemberLag lag = new MemberLag();
    private final Nomination nomination;
    private final LeaderPlacement placement;
    private final AdaptiveTimeouts timeouts;
    private final LogRecording recording;
    private final LogReach reach;
    private final LeaderMover mover;
    private final HandOverGuard guard;
    private final Pauses pauses;
    private final GrayWatch gray;
    private final ServiceWatch service;
    private final CommitWait commits;
    private final LogSnapshots snapshots;
    private final LogPurge purge;
    private long lastAskNs = System.nanoTime() - ASK_INTERVAL_NS;
    private long targetAskedNs = lastAskNs;
    private long reachNs = lastAskNs;
    private int turn;
    private long leaderLogStart;
    private long purgedAt;
    private long purgeDueNs;

    /** The parts of a member that the watch reads and maintains. */
    public record Monitored(
        AeronArchive.Context archive, LogSnapshots snapshots, AdaptiveTimeouts fit,
        DeletedLog deletedLog, Peers beacons, ServiceWatch service) {
    }

    /** Connects to the site's driver; {@code caughtUp} runs when the member has caught up. */
    public SiteWatch(
        final SiteConfig config,
        final SiteState state,
        final LeaderMoves moves,
        final Nomination nomination,
        final Pauses pauses,
        final Monitored monitored,
        final Halt halt) {
        this.config = config;
        this.state = state;
        this.nomination = nomination;
        final Roster roster = Roster.of(config, state.standing().generation());
        others = roster.peers();
        views = new PeerViews(monitored.beacons()::roundTripNs);
        aeron = InquiryClient.connect(config.aeronDirectory(), "watch", halt);
        probe = new RoleProbe(aeron.countersReader());
        peers = new StatusInquiry(aeron, config.self().inquiryHost(), StreamIds.PEER_STATUS, others, this::onAnswer);
        session = new SystemSession(config, roster, aeron);
        reports = new SiteReports(config, state, session);
        recording = new LogRecording(aeron, monitored.archive());
        reach = new LogReach(state::logEndAtStart, recording::position, recording::extent);
        this.pauses = pauses;
        gray = new GrayWatch(config.gray(), config.timers(), LOGGER);
        commits = new CommitWait(aeron.countersReader(), recording);
        service = monitored.service();
        snapshots = monitored.snapshots();
        timeouts = monitored.fit();
        timeouts.addTo(state.figures());
        purge = new LogPurge(config.directory(), config.snapshots().keep(), monitored.deletedLog());
        placement = new LeaderPlacement(config, roster, state.figures(), nomination, System.nanoTime());
        guard = new HandOverGuard(config.member(), System.nanoTime());
        mover = new LeaderMover(
            config, state, moves, nomination, recording, session, timeouts, placement::onMove, guard);
        state.figures().add(PeerStatus.STANDBYS_REACHED,
            () -> state.standbyReach().reached(config.known().endpoints(), monitored.beacons(), System.nanoTime()));
        state.figures().add(PeerStatus.LAG_MS, () -> TimerProfile.millis(lag.lagNs()));
        state.figures().add(PeerStatus.LAGGING, () -> lag.isLagging() ? 1 : 0);
        state.figures().add(GrayWatch.PAUSING, () -> gray.isPausing() ? 1 : 0);
    }

    @Override
    public int doWork() {
        final long nowNs = System.nanoTime();
        int workCount = aeron.conductorAgentInvoker().invoke();
        workCount += peers.poll();
        ask(nowNs);
        checkReach();
        if (probe.isSettled() && (probe.role() == RoleProbe.LEADER || others.isEmpty())) {
            state.caughtUp(true);
        }
        final boolean leads = probe.role() == RoleProbe.LEADER;
        watchLag(nowNs, leads);
        state.notReady(whyNotReady());
        reports.poll(nowNs, probe.isSettled(), mover.isMoving(nowNs));
        // The leader is read before the steps, so that a switchover is seen before its result.
        final int leader = state.leader();
        workCount += mover.poll(nowNs, leads, probe.isSettled(), views);
        placement.onLeader(leader, nowNs);
        guard.onLeader(leader, nowNs);
        if (nowNs - reachNs >= REACH_NS) {
            watchReach(nowNs, leads);
        }
        if (leads) {
            askTarget(nowNs);
        }
        watchSpeed(nowNs, leads);
        if (probe.isSettled()) {
            workCount += recordSnapshot();
            purge(nowNs);
        }
        return workCount;
    }

    @Override
    public String roleName() {
        return "watch-" + config.member();
    }

    @Override
    public void onClose() {
        lag.reset();
        CloseHelper.quietCloseAll(recording, session, peers, aeron);
    }

    private int recordSnapshot() {
        try {
            return recording.record(snapshots);
        } catch (final RuntimeException ex) {
            snapshots.pass();
            LOGGER.warn("a snapshot of the log was not taken; the previous snapshot is kept: " + ex);
            return 0;
        }
    }

    /** Runs some time after a snapshot, when the consensus module has registered it. */
    private void purge(final long nowNs) {
        if (purgeDueNs == 0 && state.snapshotSequence() != purgedAt) {
            purgedAt = state.snapshotSequence();
            purgeDueNs = nowNs + PURGE_DELAY_NS;
        } else if (purgeDueNs != 0 && nowNs - purgeDueNs >= 0) {
            purgeDueNs = 0;
            try {
                state.logStart(recording.purge(purge));
            } catch (final RuntimeException ex) {
                LOGGER.warn("cannot purge old log segments; retrying after the next snapshot: " + ex);
            }
        }
    }

    private void watchSpeed(final long nowNs, final boolean leads) {
        if (leads) {
            gray.commit(commits.poll(nowNs));
        } else {
            commits.reset();
        }
        gray.clock(state.standing().clockAheadNs());
        if (!gray.isDue(nowNs)) {
            return;
        }
        if (gray.evaluate(nowNs, leads, pauses.take(), views.longestRoundTripNs())) {
            final int target = views.fittest(peer -> guard.admits(peer, nowNs));
            if (target >= 0 && mover.begin(target, MoveCause.FAULT)) {
                gray.onSwitchover(nowNs, target);
            }
        } else {
            returnLeadership(nowNs, leads);
        }
    }

    private void returnLeadership(final long nowNs, final boolean leads) {
        final int target =
            placement.evaluate(views, leads && state.notReady().isEmpty(), peer -> guard.admits(peer, nowNs), nowNs);
        if (target >= 0 && mover.begin(target, MoveCause.RETURN)) {
            LOGGER.info("the leader hands over to " + config.known().name(target) + ", which "
                + (config.leaders().contains(config.known().name(target))
                    ? "cluster.leaders prefers" : "is closer to a majority"));
        }
    }

    private void watchReach(final long nowNs, final boolean leads) {
        reachNs = nowNs;
        guard.onReach(Reach.of(state.figures()), state.figures().value(PeerStatus.CLIENTS_SAMPLED), nowNs);
        final int awaited = mover.requested() >= 0 ? mover.requested() : guard.awaited();
        if (leads && others.stream().anyMatch(peer -> peer.id() == awaited)) {
            ask(awaited, nowNs);
        }
        final PeerStatus former = views.current(guard.takeUndo());
        if (leads && former != null && mover.begin(former.member(), MoveCause.UNDO)) {
            LOGGER.warn("the leader hands back to " + former.name() + ", which reaches "
                + guard.lost(former).describe(state.clients(), config.known()));
        }
    }

    private void watchLag(final long nowNs, final boolean leads) {
        if (leads) {
            lag.reset();
        } else if (probe.isSettled()) {
            lag.onApplied(state.read().sequence(), nowNs);
        } else {
            lag.onElection(nowNs);
        }
        nomination.behind(!state.caughtUp() || lag.isLagging());
    }

    /** Peers are queried in turn, because simultaneous responses would delay commands. */
    private void ask(final long nowNs) {
        final long intervalNs = service.isInDoubt() ? ASK_AT_ONCE_NS : state.caughtUp() ? ASK_INTERVAL_NS : ASK_SOON_NS;
        if (others.isEmpty() || nowNs - lastAskNs < intervalNs / others.size()) {
            return;
        }
        timeouts.onPeerLimit(views.largest(AdaptiveTimeouts.FOUND));
        lastAskNs = nowNs;
        askedNs.values().removeIf(asked -> nowNs - asked > UNANSWERED_NS);
        ask(others.get(turn++ % others.size()).id(), nowNs);
    }

    private void askTarget(final long nowNs) {
        final int target = mover.awaited(nowNs, views);
        if (target >= 0 && nowNs - targetAskedNs >= ASK_TARGET_NS) {
            targetAskedNs = nowNs;
            ask(target, nowNs);
        }
    }

    private void ask(final int peer, final long nowNs) {
        askedNs.put(peers.ask(peer), nowNs);
        askedNs.remove(StatusInquiry.NOT_SENT);
    }

    private void onAnswer(final PeerStatus status) {
        final Long asked = askedNs.remove(status.correlationId());
        if (asked == null || status.generation() != state.standing().generation().number()) {
            return;
        }
        service.onPeer(status, asked);
        views.onAnswer(status, System.nanoTime());
        state.figures().replace(PeerViews.ROUND_TRIP, views.roundTripsUs());
        placement.onStatus(status, System.nanoTime());
        guard.onStatus(status, System.nanoTime());
        leaderLogStart = status.leads() ? status.logStart() : leaderLogStart;
        if (status.leads() && probe.isSettled() && state.read().sequence() >= status.sequence()) {
            state.caughtUp(true);
        }
        if (status.leads() && state.caughtUp()) {
            lag.onLeader(status.sequence(), System.nanoTime());
        }
    }

    /** Before the consensus module starts, the peer survey makes this check. */
    private void checkReach() {
        if (leaderLogStart > 0 && probe.role() != RoleProbe.STARTING) {
            final long start = leaderLogStart;
            leaderLogStart = 0;
            reach.onLeader(start, state.caughtUp());
        }
    }

    private String whyNotReady() {
        if (!probe.isSettled() && !state.outage().isEmpty()) {
            return "OUTAGE: waiting for " + state.outage();
        }
        if (!probe.isSettled()) {
            return probe.role() == RoleProbe.STARTING ? "starting" : "no leader";
        }
        if (!state.caughtUp()) {
            return "catching up with the leader";
        }
        return lag.isLagging() ? "lagging behind the leader" : Clocks.describe(state.standing().clockAheadNs());
    }
}
