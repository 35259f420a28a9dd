package io.everbook.testkit.verify.simulation;

import io.everbook.client.history.Lineage;
import io.everbook.protocol.DecreeKind;
import io.everbook.protocol.SafetyLevel;
import io.everbook.site.generation.ControlCommand;
import io.everbook.site.generation.Generation;
import io.everbook.site.generation.SafeMarkCommand;
import io.everbook.site.protocol.Beacon;
import io.everbook.site.protocol.History;
import io.everbook.site.protocol.Peers;
import io.everbook.site.protocol.RecordId;
import io.everbook.site.protocol.SiteIds;
import io.everbook.site.protocol.Trust;

import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Checks the conditions under which one process begins or adopts a generation, and what a takeover relies on. */
final class TakeoverChecks {
    private static final int RECENT_TICKS = 4;
    /** A generation counts as serving for 5 s after its last leader. */
    private static final int SERVING_TICKS = 52;

    /** Whether the site has changed its list in this step, for an operator who has not used force. */
    boolean hasRelisted;

    private final SimulatedProcess site;
    private final World world;
    private int foundedAt = -1;
    private int heardServiceAt;
    private int heardOtherLeaderAt;
    private int ledAt;
    private boolean hadLeader;

    TakeoverChecks(final SimulatedProcess site) {
        this.site = site;
        world = site.world;
    }

    boolean isFounding() {
        return foundedAt == site.steps;
    }

    void onBeacon(final Beacon beacon) {
        if (beacon.leader() != Beacon.NONE || beacon.hops() != Beacon.NONE) {
            heardServiceAt = world.tick;
        }
        if (beacon.leader() != Beacon.NONE && !beacon.isOf(site.shared.history())) {
            heardOtherLeaderAt = world.tick;
        }
    }

    void beforeStep() {
        hadLeader = site.log.leader() != Beacon.NONE;
        if (hadLeader || site.steps == 1 || site.respondingBefore.stream().anyMatch(Beacon::leads)) {
            ledAt = world.tick;
        }
    }

    /** The site is about to store the report of a promotion or a recovery. */
    void onFounding(final boolean isForced, final boolean isRecovery) {
        final List<Beacon> responding = site.responding();
        final long proposal = site.protocol.beacon().recovery().proposal();
        foundedAt = site.steps;
        require(isForced || site.fork.isEmpty(), () -> "begins a generation during a fork");
        require(responding.stream().allMatch(peer -> peer.leader() == Beacon.NONE) || proposal != 0,
            () -> "begins a generation although its own has a leader");
        world.checks.require(Violation.Check.SAFE_RECORDS_KEPT,
            isForced || holds(site.protocol.beacon().position().safe()),
            () -> site + " begins a generation without the safe records that it has announced");
        if (isRecovery) {
            checkRecovery(responding, proposal);
        } else if (!isForced) {
            checkPromotion(responding);
        }
        world.faults.declareUnnoticed(site);
    }

    /** The site is about to store a history. */
    void onStoring(final History next) {
        final Generation generation = next.generation();
        require(!isFounding() || site.disk.journalSynced >= generation.sequence(),
            () -> "stores generation " + next.number() + " before it has synced the records that it continues");
        require(!isFounding() || next.lineage().head().promotedNs() > site.shared.history().lineage().lastPromotionNs(),
            () -> "dates its promotion before an earlier one");
        if (site.protocol == null) {
            return;
        }
        if (next.number() != site.shared.history().number()) {
            checkAdoption(next);
        } else {
            require(site.disk.journalSynced > 0, () -> "stores the exchange's id before it has synced a record");
        }
    }

    /** Generations that a full lineage has forgotten are compared only by the checksums of a feed. */
    void onGeneration() {
        ledAt = world.tick;
        require(site.shared.state().isFinal() || !isOfEarlierGeneration() || !world.logs.isUnique()
            || !world.money.leaves(site.disk.journal, site.shared.generation().chain()),
            () -> "keeps records that its new generation has dropped");
    }

    void onProposed(final ControlCommand decree) {
        require(decree.kind() != DecreeKind.HAND_OVER || site.fork.isEmpty()
            || decree.id() != site.clock.logNs(), () -> "hands over during a fork");
    }

    /** Only a history that is in service may make a site give up its records. */
    void onSuperseded() {
        require(world.tick - heardServiceAt <= RECENT_TICKS,
            () -> "gives up its records for a history that is not serving");
    }

    void onMark(final SafeMarkCommand mark) {
        final int holder = site.journal.engine().outage().heir();
        final boolean missesHolder = world.schedule.money().level() == SafetyLevel.STANDBY
            && site.members().containsAll(site.lists.current().ids()) && site.members().contains(holder)
            && !world.logs.hasVoted(holder, site.shared.history().lineage().head());
        world.checks.require(Violation.Check.M4_RELEASED_WHEN_SAFE,
            site.fork.isEmpty() && mark.sequence() > site.shared.generation().sequence() && !missesHolder,
            () -> site + " submits a mark during a fork, for another generation, or without the holder: " + mark);
    }

    void afterStep() {
        if (hasRelisted) {
            hasRelisted = false;
            checkRemoval();
        }
        if (site.shared.state().isFinal()) {
            return;
        }
        final Generation generation = site.shared.generation();
        require(!isOfEarlierGeneration() || site.disk.journal.length < generation.sequence()
            || site.journal.end().checksum() == generation.chain(),
            () -> "keeps records that generation " + generation.number() + " has dropped");
        for (int id = 0; id < World.SITES; id++) {
            final Peers.Received peer = site.peers.of(id);
            if (peer != null && peer.isRecent(world.nowNs())) {
                checkBranches(peer.beacon());
            }
        }
    }

    private void checkBranches(final Beacon peer) {
        final Lineage own = site.shared.history().lineage();
        final Lineage.Relation relation = own.relationTo(peer.lineage());
        final boolean isFork = relation == Lineage.Relation.FORK || relation == Lineage.Relation.FOREIGN
            || relation == Lineage.Relation.NEWER && peer.leads() && world.tick - ledAt > SERVING_TICKS
            && !isHandedOver(peer.history(), site.shared.history());
        world.checks.require(Violation.Check.ONE_HISTORY, !isFork || !site.fork.isEmpty(),
            () -> site + " does not report its fork with site" + peer.site());
        world.checks.require(Violation.Check.ONE_HISTORY, relation != Lineage.Relation.FORK || !peer.leads()
            || !peer.lineage().outranks(own) || !site.shared.state().votes(),
            () -> site + " does not pause for the later branch of site" + peer.site());
    }

    private void checkAdoption(final History next) {
        final History own = site.shared.history();
        final Lineage.Link first = next.lineage().after(own.number());
        if (next.isMoveFrom(own)) {
            world.money.inspect(site.machine);
            final int synced = world.money.syncedBy(next.generation().chain()) & SiteIds.bits(site.members());
            require(Integer.bitCount(synced) > site.members().size() / 2,
                () -> "leaves its generation although only " + SiteIds.of(synced) + " have synced the hand-over");
        }
        require(!hadLeader || isFounding() || isHandedOver(own, next)
            || world.tick - heardOtherLeaderAt <= RECENT_TICKS,
            () -> "ends its service for a generation that is not serving");
        if (!site.members().contains(site.id) && (next.generation().members() & SiteIds.bit(site.id)) != 0
            && first != null && !first.isPlanned() && !site.admission.isPromised(next)) {
            // It may have voted there, with a disk that it no longer has.
            site.disk.obligations.doubt(Trust.LOST);
        }
    }

    private static boolean isHandedOver(final History older, final History newer) {
        final Lineage.Link next = newer.lineage().after(older.number());
        return newer.isMoveFrom(older) || next != null && next.isPlanned();
    }

    private boolean isOfEarlierGeneration() {
        return site.journal.end().generation() < site.shared.history().number()
            && site.shared.history().lineage().links().size() < Lineage.MAX_LINKS;
    }

    private void checkRemoval() {
        final int holder = site.shared.designatedStandby();
        require(holder == Beacon.NONE || site.lists.current().ids().contains(holder) || !site.lists.wasListed(holder)
            || world.machines.get(holder).renounced >= site.journal.engine().outage().heirNamedAt(),
            () -> "removes site" + holder + ", which has not given up the promotion right");
    }

    private void checkPromotion(final List<Beacon> responding) {
        final Obligations stored = site.disk.obligations;
        final long present = members(responding).filter(each -> each.sequence() > 0).count();
        require(present <= site.members().size() / 2, () -> "is promoted although a majority of the members responds");
        require(site.shared.designatedStandby() == site.id
            && site.journal.end().generation() == site.shared.history().number()
            && site.journal.engine().outage().nextGeneration() == 0
            && stored.renounced != site.journal.engine().outage().heirNamedAt(),
            () -> "is promoted without the promotion right");
        require(world.schedule.money().level() != SafetyLevel.DISK && stored.doubt.compareTo(Trust.POWER_CUT) <= 0,
            () -> "is promoted although it may lack safe records");
        require(responding.stream().map(peer -> peer.position().last())
            .allMatch(last -> last.sequence() > site.disk.journal.length || holds(last)),
            () -> "is promoted although another site has other records");
    }

    private void checkRecovery(final List<Beacon> responding, final long proposal) {
        final List<Beacon> members = members(responding).toList();
        final boolean doAllRespond = members.size() == site.members().size();
        final int spent = Stream.concat(members.stream(), responding.stream())
            .mapToInt(each -> each.recovery().spent()).reduce(0, (a, b) -> a | b);
        final long consenting = members.stream().filter(each -> each.recovery().trust() == Trust.INTACT
            || each.recovery().trust() == Trust.COPIED && doAllRespond
            || each.recovery().acceptsLostTail() && (doAllRespond || (spent & SiteIds.bit(each.site())) == 0)).count();
        require(!site.admission.isElectionSafe(responding), () -> "recovers although an election would lose nothing");
        require(consenting > site.members().size() / 2, () -> "recovers without the consent of a majority");
        require(proposal != 0 && members.stream().filter(each -> each.recovery().promise() == proposal).count()
            > site.members().size() / 2, () -> "recovers before a majority has stopped voting");
    }

    private boolean holds(final RecordId record) {
        return record.sequence() <= site.disk.journal.length && (record.sequence() <= site.disk.deleted
            || record.checksum() == 0 || site.journal.checksum(record.sequence()) == record.checksum());
    }

    private Stream<Beacon> members(final List<Beacon> responding) {
        return Stream.concat(Stream.of(site.protocol.beacon()), responding.stream())
            .filter(each -> site.members().contains(each.site()));
    }

    private void require(final boolean holds, final Supplier<String> otherwise) {
        world.checks.require(Violation.Check.TAKEOVER, holds, () -> site + " " + otherwise.get());
    }
}
