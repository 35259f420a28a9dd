package io.everbook.testkit.verify.simulation;

import io.everbook.api.Withdrawal;
import io.everbook.api.wallet.WalletEntry;
import io.everbook.client.history.Lineage;
import io.everbook.protocol.ClaimWithdrawalDecoder;
import io.everbook.protocol.DecreeKind;
import io.everbook.protocol.EntryResult;
import io.everbook.protocol.MarkSafeDecoder;
import io.everbook.protocol.MessageHeaderDecoder;
import io.everbook.protocol.SafetyLevel;
import io.everbook.protocol.SiteDecreeDecoder;
import io.everbook.protocol.WithdrawalState;
import io.everbook.site.protocol.Beacon;
import io.everbook.site.protocol.History;
import io.everbook.site.protocol.SiteIds;
import org.agrona.concurrent.UnsafeBuffer;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Checks the safe mark against the simulated disks, and checks that promotions keep what it covers. */
final class SafeMarkChecks {
    private final World world;
    private final MoneyCases cases;
    private final List<Mark> marks = new ArrayList<>();
    /** The reports of the promotions, by the generation and the last sequence that they name. */
    private final Map<String, Founding> reports = new HashMap<>();
    /** A site that has lost its disk can found a second generation with the same number at the same sequence. */
    private final Map<String, Founding> foundings = new HashMap<>();
    private final List<Start> starts = new ArrayList<>();
    /** The marks that a leader has submitted while its list had no standby. */
    private final Set<ByteBuffer> withoutStandby = new HashSet<>();
    private final Set<String> limitsReached = new HashSet<>();

    /** The ways in which a generation begins without a planned migration. */
    private enum Way {
        PROMOTION, FORCED_PROMOTION, RECOVERY, RESTORE
    }

    /** How a site began a generation, and the set of sites of its history that responded to it then. */
    private record Founding(Way way, int founder, int responding, int tick) {
    }

    /** The first record of a promoted generation. */
    private record Start(DecidedRecord record, Lineage lineage) {
    }

    /** The record that advanced the mark, the last one that it covers, and the standby that it waited for, if any. */
    private record Mark(DecidedRecord record, DecidedRecord safe, int standby, Lineage lineage) {
    }

    SafeMarkChecks(final World world, final MoneyCases cases) {
        this.world = world;
        this.cases = cases;
    }

    /** A site stores its report before it begins the generation, and may die between the two. */
    void onReport(final SimulatedProcess site, final String text) {
        final Map<String, String> report = new HashMap<>();
        text.lines().map(line -> line.split("=", 2)).forEach(pair -> report.put(pair[0], pair[1]));
        final Way unforced = report.get("reason").equals(Operator.MANDATE.reason()) ? Way.PROMOTION : Way.RECOVERY;
        final int responding = IntStream.range(0, World.SITES).mapToObj(site.peers::of)
            .filter(peer -> peer != null && peer.isRecent(world.nowNs()) && peer.beacon().isOf(site.shared.history()))
            .mapToInt(peer -> 1 << peer.beacon().site()).sum() | 1 << site.id;
        final long known = site.heardSafe();
        if (report.get("planned").equals("false")) {
            world.checks.require(Violation.Check.SAFE_RECORDS_KEPT,
                report.get("forced").equals("true") || known <= site.disk.journal.length,
                () -> site + " begins a generation below the safe mark " + known + ", although it has heard of it");
            reports.put(report.get("generation") + " " + report.get("lastSequence"), new Founding(
                report.get("forced").equals("true") ? Way.FORCED_PROMOTION : unforced, site.id, responding,
                world.tick));
        }
    }

    void onRestore(final History next) {
        reports.put(next.number() + " " + next.generation().sequence(),
            new Founding(Way.RESTORE, next.generation().founder(), 0, world.tick));
    }

    void onSubmitted(final SimulatedProcess leader, final byte[] mark) {
        if (leader.members().containsAll(leader.lists.current().ids())) {
            withoutStandby.add(ByteBuffer.wrap(mark));
        }
    }

    void onRecord(final SimulatedProcess site, final DecidedRecord record) {
        if (record.safeSequence != record.parent.safeSequence) {
            onAdvance(site, record);
        }
        if (record.stored.origin() != record.parent.stored.origin() && !site.shared.generation().isPlanned()) {
            final Start start = new Start(record, site.shared.history().lineage());
            final Way way = foundingOf(start.lineage.head()).way;
            starts.add(start);
            if (way != Way.RECOVERY && way != Way.RESTORE) {
                cases.onPromotion(record, way == Way.FORCED_PROMOTION);
            }
            marks.forEach(mark -> requireKept(mark, start));
        }
        long lastCommit = 0;
        for (final DecidedRecord.Update update : record.updates) {
            if (update.state() == WithdrawalState.RELEASED) {
                onRelease(record, update, lastCommit);
                lastCommit = record.stored.is(MarkSafeDecoder.TEMPLATE_ID) ? update.commitSequence() : 0;
            }
        }
        if (record.entryResult != null && record.stored.is(ClaimWithdrawalDecoder.TEMPLATE_ID)) {
            world.checks.require(Violation.Check.SAFE_RECORDS_KEPT, record.entryResult != EntryResult.RESTATED
                || isRestatementDue(record), () -> record + " restates a claim, although no safe record was dropped");
        }
    }

    private void onAdvance(final SimulatedProcess site, final DecidedRecord record) {
        final DecidedRecord safe = record.at(record.safeSequence);
        final List<Integer> members = site.members();
        final boolean needsStandby = world.schedule.money().level() == SafetyLevel.STANDBY
            && !withoutStandby.contains(ByteBuffer.wrap(record.stored.command()));
        world.checks.require(Violation.Check.M4_RELEASED_WHEN_SAFE, record.safeSequence > record.parent.safeSequence
            && Integer.bitCount(safe.syncedBy & SiteIds.bits(members)) > members.size() / 2
            && (!needsStandby || (safe.syncedBy & SiteIds.bit(record.rightHolder)) != 0),
            () -> safe + " is marked safe, but only the sites " + SiteIds.of(safe.syncedBy) + " have synced it. The"
                + " members are " + members + ", and the promotion right is with " + record.rightHolder);
        final Mark mark =
            new Mark(record, safe, needsStandby ? record.rightHolder : Beacon.NONE, site.shared.history().lineage());
        marks.add(mark);
        // A generation in the lineage has ended, perhaps with the loss of all its records, so it drops nothing later.
        starts.stream().filter(start -> lacks(mark.lineage, start.lineage.head())
                && !mark.lineage.hasForgotten(start.lineage.head().generation()))
            .forEach(start -> requireKept(mark, start));
    }

    private void onRelease(final DecidedRecord record, final DecidedRecord.Update release, final long lastCommit) {
        world.checks.require(Violation.Check.M4_RELEASED_WHEN_SAFE,
            release.commitSequence() > lastCommit && release.commitSequence() <= record.safeSequence,
            () -> record + " has the safe mark " + record.safeSequence + ", and reports " + release);
        final Mark last = marks.get(marks.size() - 1);
        if (last.record == record && last.standby != Beacon.NONE) {
            cases.onReleaseWithStandby(record, record.at(release.commitSequence()));
        }
    }

    /** The mark can also come after the promotion, from members that do not know of it. */
    private void requireKept(final Mark mark, final Start start) {
        final boolean isKept = start.record.includes(mark.safe);
        final String limit = isKept ? null : limitFor(mark, start);
        world.checks.require(Violation.Check.SAFE_RECORDS_KEPT, isKept || limit != null,
            () -> foundingOf(start.lineage.head()) + " at " + start.record + " drops " + mark.safe + ", which "
                + mark.record + " marks as safe with standby " + mark.standby);
        if (limit != null && limitsReached.add(limit)) {
            world.coverage.onOutcome("safe-dropped-" + limit);
        }
    }

    /** The documented limit that allows a drop, or null. Only what happened after the two histories parted counts. */
    private String limitFor(final Mark mark, final Start start) {
        final List<DecidedRecord> parted = mark.record.without(start.record);
        final DecidedRecord shared = parted.get(parted.size() - 1).parent;
        parted.addAll(start.record.without(mark.record));
        final List<Founding> ofMark = foundings(mark.lineage, start.lineage);
        final List<Founding> ofStart = foundings(start.lineage, mark.lineage);
        final List<Founding> all = Stream.concat(ofMark.stream(), ofStart.stream()).toList();
        if (shared == null) {
            return "by-new-exchange";
        }
        if (by(Way.RESTORE, all).findAny().isPresent()) {
            return "by-restore";
        }
        if (by(Way.FORCED_PROMOTION, all).findAny().isPresent()) {
            return "by-forced-promotion";
        }
        if (ofStart.stream().anyMatch(each -> each.tick < mark.record.tick
            && world.machines.get(each.founder).diskLostAt >= each.tick)) {
            return "by-forgotten-promotion";
        }
        final List<Founding> promotions = by(Way.PROMOTION, all).toList();
        if (promotions.isEmpty()) {
            return byLostTail(mark, shared, all);
        }
        if (promotions.stream().anyMatch(each -> world.machines.get(each.founder).isOverruled)
            || parted.stream().anyMatch(record -> takesRightByForce(record)
            && promotions.stream().anyMatch(each -> each.founder == record.parent.rightHolder))) {
            return "by-overruled-standby";
        }
        if (by(Way.RECOVERY, all).findAny().isPresent()) {
            return "by-missed-recovery";
        }
        return SiteIds.of(mark.safe.syncedBy).stream().allMatch(id -> hasLostDisk(id, mark.safe))
            ? "with-every-copy" : null;
    }

    /** The sites that had synced the record did not respond to the recovery, or had lost their disks. */
    private String byLostTail(final Mark mark, final DecidedRecord shared, final List<Founding> recoveries) {
        final List<Integer> holders = SiteIds.of(mark.safe.syncedBy);
        return recoveries.stream().anyMatch(recovery -> holders.stream()
            .allMatch(id -> (recovery.responding & SiteIds.bit(id)) == 0 || hasLostDisk(id, shared)))
            ? "by-lost-tail" : null;
    }

    /** Lineages also name the generations whose records were all lost. */
    private List<Founding> foundings(final Lineage of, final Lineage except) {
        return of.links().stream().filter(link -> link.generation() > 0 && !link.isPlanned() && lacks(except, link))
            .map(this::foundingOf).toList();
    }

    private Founding foundingOf(final Lineage.Link link) {
        return foundings.computeIfAbsent(link.generation() + " " + link.promotedNs(),
            key -> reports.get(link.generation() + " " + link.sequence()));
    }

    private static boolean lacks(final Lineage lineage, final Lineage.Link link) {
        return lineage.links().stream().noneMatch(link::isSame);
    }

    private static Stream<Founding> by(final Way way, final List<Founding> foundings) {
        return foundings.stream().filter(each -> each.way == way);
    }

    private boolean hasLostDisk(final int site, final DecidedRecord since) {
        return world.machines.get(site).diskLostAt >= since.tick;
    }

    private static boolean takesRightByForce(final DecidedRecord record) {
        return record.rightHolder != record.parent.rightHolder && record.stored.is(SiteDecreeDecoder.TEMPLATE_ID)
            && new SiteDecreeDecoder().wrapAndApplyHeader(
                new UnsafeBuffer(record.stored.command()), 0, new MessageHeaderDecoder()).kind()
                == DecreeKind.FORCE_HEIR;
    }

    /** Whether the withdrawal was released for a commit that this history lacks. Each such loss is checked itself. */
    private boolean isRestatementDue(final DecidedRecord claim) {
        final Withdrawal terms = ((WalletEntry.Claim) world.wallet.log.read(claim.lastEntry)).withdrawal();
        return marks.stream().anyMatch(mark -> mark.record.updates.stream().anyMatch(
            update -> update.state() == WithdrawalState.RELEASED && update.terms().equals(terms)
                && !claim.includes(mark.record.at(update.commitSequence()))));
    }
}
