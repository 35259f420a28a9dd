package io.everbook.testkit.verify.simulation;

import io.everbook.protocol.DecreeKind;
import io.everbook.site.generation.ControlCommand;
import io.everbook.site.protocol.Beacon;
import io.everbook.site.protocol.History;
import io.everbook.site.protocol.LogPosition;
import io.everbook.site.protocol.Peers;
import io.everbook.site.protocol.SiteIds;
import io.everbook.site.protocol.SiteProtocol;
import io.everbook.site.protocol.Trust;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/** Checks that one process announces only what is true, and that it forgets nothing that others rely on. */
final class MemoryChecks {
    /** A site stores what it has learnt after a second, and no more often than once a second. */
    private static final int STORE_TICKS = 22;

    private final SimulatedProcess site;
    private final World world;
    private final Obligations stored;
    private final Map<Integer, Truth> heard = new HashMap<>();
    private final boolean lackedLogFiles;
    private Map<Integer, Chain<LogEntry>> positions;
    private long lackedSafe;
    private int lackedSince;

    /**
     * The logs behind the positions in a beacon.
     *
     * @param committed  what its sender has committed; empty while it has no leader.
     * @param remembered what its sender knows the members to have committed.
     */
    record Truth(Chain<LogEntry> committed, Map<Integer, Chain<LogEntry>> remembered) {
    }

    MemoryChecks(final SimulatedProcess site) {
        this.site = site;
        world = site.world;
        stored = site.disk.obligations;
        positions = stored.positions;
        lackedLogFiles = site.disk.logGeneration() == 0;
        // A site that died before it replaced an earlier generation's log has not voted in its present generation.
        final boolean isLogCurrent = site.disk.logGeneration() >= History.read(site.disk::read, "").number();
        stored.doubt(site.disk.isCopy() ? Trust.COPIED
            : site.disk.hasLostUnsyncedLog() && isLogCurrent ? Trust.POWER_CUT : Trust.INTACT);
    }

    /** A member must miss its log if it has records of its generation, or has created that log's files before. */
    void onStarted() {
        final int generation = site.shared.history().number();
        final boolean hasRecords = site.disk.journal.length > 0 && site.journal.end().generation() == generation;
        final boolean hadFiles = generation > 0 && stored.isOf(site.shared.history().lineage().head());
        if (site.members().contains(site.id) && !site.shared.state().isFinal()
            && (hasRecords && !site.disk.hasLog() || hadFiles && lackedLogFiles)) {
            stored.doubt(Trust.LOST);
        }
        onGeneration();
    }

    Truth truth() {
        return new Truth(site.log.leader() == Beacon.NONE ? LogEntry.EMPTY_LOG
            : site.disk.log.prefix(site.protocol.beacon().position().committed().position()), positions);
    }

    void onBeacon(final Beacon beacon, final Truth truth) {
        heard.put(beacon.site(), truth);
    }

    void onGeneration() {
        if (stored.enter(site.shared.history().lineage().head())) {
            positions = Map.of();
            lackedSafe = 0;
        }
    }

    void onStop() {
        stored.positions = site.shared.state().isFinal() ? stored.positions : positions;
    }

    /** A standby that passes the promotion right on may never see the result. */
    void onProposed(final ControlCommand decree) {
        if (decree.kind() == DecreeKind.NAME_HEIR && site.shared.designatedStandby() == site.id
            && decree.target() != site.id && decree.mandate().equals(Operator.MANDATE)
            && decree.namedAt() == namedAt()) {
            stored.renounced = namedAt();
        }
    }

    void afterStep(final List<Beacon> responding) {
        final Beacon own = site.protocol.beacon();
        require(own.position().synced() <= site.disk.journalSynced, () -> "announces records that it has not synced");
        require(own.recovery().promise() == 0 || !site.shared.state().votes(), () -> "votes despite its promise");
        if (site.shared.state() == SiteProtocol.State.WAITING && site.shared.history().number() == 0 && !site.hasVoted
            && !site.disk.hasLog() && responding.stream().anyMatch(this::showsHistory)) {
            stored.doubt(Trust.LOST);
        }
        if (!site.shared.state().isFinal()) {
            require(own.recovery().trust().compareTo(stored.doubt) >= 0,
                () -> "announces its disk as " + own.recovery().trust() + ", although it is " + stored.doubt);
            stored.doubt(own.recovery().trust());
            checkPositions(own, responding);
            checkSafeMark(own, responding);
            checkRight(own);
            checkConsents(own, responding);
        }
    }

    /** The longest committed log that a responding site knows this one to have held, but that its disk lacks. */
    int lostPosition(final List<Beacon> responding) {
        return responding.stream().map(peer -> heard.get(peer.site()).remembered.get(site.id))
            .filter(log -> log != null && log.length > stored.covered
                && site.disk.log.prefix(log.length).last != log.last)
            .mapToInt(log -> log.length).max().orElse(0);
    }

    private boolean showsHistory(final Beacon peer) {
        return peer.sequence() > 0 || peer.recovery().trust() == Trust.LOST
            || site.members().contains(peer.site()) && !peer.recovery().isNew();
    }

    private void checkPositions(final Beacon own, final List<Beacon> responding) {
        final Map<Integer, Chain<LogEntry>> next = new HashMap<>(positions);
        positions.forEach((member, log) -> {
            final LogPosition known = own.remembered().getOrDefault(member, LogPosition.START);
            require(known.position() >= log.length && known.term() >= log.last.term || !world.logs.isUnique(),
                () -> "remembers " + known + " of site" + member + ", which has committed " + log.length
                    + " entries up to term " + log.last.term);
            final Peers.Received last = site.peers.of(member);
            if (last != null && stored.positions.get(member) != log && site.stepsSince(last) > STORE_TICKS) {
                stored.positions = new HashMap<>(stored.positions);
                stored.positions.put(member, log);
            }
        });
        for (final Beacon peer : responding) {
            final Chain<LogEntry> log = heard.get(peer.site()).committed;
            if (log.length > 0) {
                next.merge(peer.site(), log, (a, b) -> a.length > b.length ? a : b);
            }
        }
        positions = next;
    }

    private void checkSafeMark(final Beacon own, final List<Beacon> responding) {
        final long known = own.position().safe().sequence();
        final long due = responding.stream().mapToLong(peer -> peer.position().safe().sequence())
            .reduce(stored.safe, Math::max);
        require(known >= due, () -> "knows the safe mark " + known + ", although it has heard of " + due);
        if (site.shared.state().votes() || lackedSafe <= site.disk.journal.length || lackedSafe == stored.safe) {
            lackedSafe = known;
            lackedSince = site.steps;
        } else if (site.steps - lackedSince > STORE_TICKS) {
            stored.safe = lackedSafe;
        }
    }

    private void checkRight(final Beacon own) {
        if (own.right().hasRenounced()) {
            stored.renounced = namedAt();
            site.machine.renounced = Math.max(site.machine.renounced, namedAt());
        }
        require(own.right().hasRenounced() || !site.shared.state().copies() || stored.renounced != namedAt(),
            () -> "still claims the promotion right that it has given up");
    }

    private void checkConsents(final Beacon own, final List<Beacon> responding) {
        int spent = site.machine.acceptsLostTail ? stored.spent : stored.spent & ~SiteIds.bit(site.id);
        for (final Beacon peer : site.respondingBefore) {
            if (!peer.recovery().acceptsLostTail()) {
                spent &= ~SiteIds.bit(peer.site());
            } else if (peer.recovery().trust() == Trust.INTACT && responding.contains(peer)
                && site.respondingBefore.stream().anyMatch(Beacon::leads)) {
                spent |= SiteIds.bit(peer.site());
            }
        }
        require((spent & ~own.recovery().spent()) == 0, () -> "does not know which consents have been used");
        stored.spent = own.recovery().spent();
    }

    private long namedAt() {
        return site.journal.engine() == null ? 0 : site.journal.engine().outage().heirNamedAt();
    }

    private void require(final boolean holds, final Supplier<String> otherwise) {
        world.checks.require(Violation.Check.TRUTHFUL_BEACON, holds, () -> site + " " + otherwise.get());
    }
}
