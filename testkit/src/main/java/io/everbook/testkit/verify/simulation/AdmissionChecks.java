package io.everbook.testkit.verify.simulation;

import io.everbook.client.history.Lineage;
import io.everbook.site.protocol.Beacon;
import io.everbook.site.protocol.Clocks;
import io.everbook.site.protocol.History;
import io.everbook.site.protocol.LogPosition;
import io.everbook.site.protocol.Peers;
import io.everbook.site.protocol.Ports;
import io.everbook.site.protocol.SiteProtocol;
import io.everbook.site.protocol.Trust;

import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Checks when one process votes and trusts its disk. A wrong decision is reported at once, because the further faults
 * that turn it into a loss are rare.
 */
final class AdmissionChecks {
    private static final int LISTEN_TICKS = 5;
    private static final int FRESH_TICKS = 10;
    private static final int LATE_TICKS = 50;

    private final SimulatedProcess site;
    private final World world;
    private final Obligations stored;
    private final Map<Lineage.Link, Chain<LogEntry>> committedAtStart;
    private boolean isOverridden;
    private boolean hasCaughtUp;
    private long promise;
    private boolean isLate;
    private int admittedAt;
    private int ledAt;
    private int leaderlessAt;

    AdmissionChecks(final SimulatedProcess site) {
        this.site = site;
        world = site.world;
        stored = site.disk.obligations;
        committedAtStart = world.logs.committed();
    }

    void onOverridden() {
        isOverridden = true;
    }

    void onGeneration() {
        isOverridden = false;
    }

    /** Whether the site has founded a generation, or has stopped voting for it. */
    boolean isPromised(final History next) {
        return site.takeovers.isFounding() || promise != 0 && next.lineage().head().promotedNs() == promise;
    }

    /** The site leaves its admission for the log. */
    void onAdmitted() {
        final List<Beacon> responding = site.responding();
        if (responding.stream().anyMatch(Beacon::leads)) {
            return;
        }
        final long members = withOwn(responding).filter(each -> site.members().contains(each.site())).count();
        require(isElectionSafe(responding), () -> "votes without a leader, although the intact logs may lack a record");
        require(members == site.members().size() || world.tick - site.startTick >= LISTEN_TICKS,
            () -> "votes before the other sites could be heard");
        require(isFenceOpen(), () -> "votes without a leader, although a standby may have been promoted");
        require(isOverridden || site.disk.hasLog() || site.shared.history().number() > 0
            || site.disk.journal.length > 0 || members == site.members().size() || stored.covered > 0
            || site.hasVoted, () -> "begins a new exchange without all its members");
    }

    /** Whether a majority of intact members responds, whose logs reach the last record of every site. */
    boolean isElectionSafe(final List<Beacon> responding) {
        final List<Beacon> intact = withOwn(responding)
            .filter(each -> site.members().contains(each.site()) && each.recovery().trust() == Trust.INTACT).toList();
        return intact.size() > site.members().size() / 2
            && withOwn(responding).filter(each -> each.sequence() > site.shared.generation().sequence())
                .allMatch(each -> intact.stream().anyMatch(member -> mayHold(member, each.position().logPosition())));
    }

    /** Any way into the log. A restored volume that no responding site can reveal is a documented limit. */
    void onVoting() {
        final int lost = site.memory.lostPosition(site.responding());
        require(stored.doubt == Trust.INTACT, () -> "votes although its disk is " + stored.doubt);
        require(lost == 0 || !world.logs.isUnique(),
            () -> "votes, although another site knows that it has lost the committed log entry " + lost);
        require(site.fork.isEmpty() || site.responding().stream().anyMatch(Beacon::leads),
            () -> "votes without a leader during a fork");
        require(site.shared.history().number() >= site.disk.seededGeneration,
            () -> "votes in a generation before the one from which it was seeded");
        world.faults.declareUnnoticed(site);
        admittedAt = world.tick;
        ledAt = world.tick;
        isLate = false;
    }

    /** The site is about to store that it trusts its disk again. */
    void onTrusted() {
        final List<Beacon> responding = site.responding();
        if (site.shared.state() == SiteProtocol.State.WAITING) {
            requireCovered(responding);
        } else if (site.shared.state() == SiteProtocol.State.STANDBY) {
            require(hasCaughtUp(responding) && responding.stream().anyMatch(peer -> peer.hops() != Beacon.NONE),
                () -> "trusts its disk without having caught up with a leader");
        } else {
            require(stored.doubt.compareTo(Trust.POWER_CUT) <= 0 || isPromised(History.read(site.disk::read, "")),
                () -> "trusts its disk in a generation in which it may have voted before");
        }
        stored.doubt = Trust.INTACT;
    }

    void afterStep(final List<Beacon> responding) {
        final Beacon own = site.protocol.beacon();
        promise = own.recovery().promise() == 0 ? promise : own.recovery().promise();
        hasCaughtUp = site.shared.state().copies() && hasCaughtUp(responding);
        if (site.shared.state() == SiteProtocol.State.STANDBY && own.hops() != Beacon.NONE) {
            stored.hasGoneBack = false;
        }
        if (site.shared.state().votes() && world.tick > admittedAt) {
            checkCandidacy();
        }
    }

    /** A site that was stalled for long may believe in its leader, so only a second with one ends the doubt. */
    private void checkCandidacy() {
        final boolean hasLeader = site.log.leader() != Beacon.NONE;
        final boolean isOverdue = world.tick - ledAt > LATE_TICKS;
        leaderlessAt = hasLeader && !isOverdue ? leaderlessAt : world.tick;
        isLate = isOverdue || isLate && world.tick - leaderlessAt < FRESH_TICKS;
        isOverridden &= world.tick - Math.max(leaderlessAt, admittedAt) <= 2 * FRESH_TICKS;
        ledAt = hasLeader ? world.tick : ledAt;
        require(!isLate || site.log.candidacy() == Ports.Candidacy.NEVER || site.lists.changedAt == world.tick
            || isFenceOpen() && site.fork.isEmpty(),
            () -> "asks for votes long after its last leader, although another branch may be serving");
        require(site.log.candidacy() != Ports.Candidacy.IN_TURN
            || Math.abs(site.shared.clockAheadNs()) <= Clocks.LIMIT_NS, () -> "asks for votes with a wrong clock");
    }

    /** Whatever the site may have acknowledged was committed before its start. */
    private void requireCovered(final List<Beacon> responding) {
        final Lineage.Link generation = site.shared.history().lineage().head();
        final int due =
            world.logs.isUnique() ? committedAtStart.getOrDefault(generation, LogEntry.EMPTY_LOG).length : 0;
        final long holders = responding.stream().filter(peer -> site.members().contains(peer.site())
            && peer.hops() == 0 && peer.position().committed().position() >= due).count();
        require(site.members().size() - holders <= site.members().size() / 2,
            () -> "trusts its disk, although only " + holders + " other members hold the log up to " + due);
        stored.covered = Math.max(1, world.logs.committed().getOrDefault(generation, LogEntry.EMPTY_LOG).length);
    }

    private boolean hasCaughtUp(final List<Beacon> responding) {
        return hasCaughtUp || responding.stream()
            .anyMatch(peer -> peer.hops() != Beacon.NONE && peer.sequence() <= site.disk.journal.length);
    }

    private boolean isFenceOpen() {
        return isOverridden || site.lists.current().ids().stream().filter(id -> !site.members().contains(id))
            .map(site.peers::of).allMatch(this::isFresh);
    }

    private boolean isFresh(final Peers.Received standby) {
        return standby != null && world.nowNs() - standby.atNs() < FRESH_TICKS * World.TICK_NS;
    }

    private Stream<Beacon> withOwn(final List<Beacon> responding) {
        return Stream.concat(Stream.of(site.protocol.beacon()), responding.stream());
    }

    private static boolean mayHold(final Beacon member, final LogPosition record) {
        final LogPosition end = member.position().logEnd();
        return end.position() >= record.position() && end.term() >= record.term();
    }

    private void require(final boolean holds, final Supplier<String> otherwise) {
        world.checks.require(Violation.Check.ADMISSION, holds, () -> site + " " + otherwise.get());
    }
}
