package io.everbook.testkit.verify.simulation;

import io.everbook.engine.MatchingEngine;
import io.everbook.site.protocol.BranchChoice;
import io.everbook.site.protocol.History;
import io.everbook.site.protocol.Restoration;
import io.everbook.site.protocol.SiteIds;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.stream.Stream;

/** A backup that follows the leader and survives every fault, and the operator who restores the exchange from it. */
final class SimulatedBackup {
    private static final int INTERVAL_TICKS = 10;

    int awayUntil;

    private final World world;
    private final List<SimulatedBranch> branches = new ArrayList<>();
    private final List<History> restores = new ArrayList<>();
    private SimulatedBranch storedLast;

    SimulatedBackup(final World world) {
        this.world = world;
    }

    void step() {
        final SimulatedProcess site = world.tick % INTERVAL_TICKS == 0 && world.tick >= awayUntil ? world.leader()
            : null;
        if (site == null || site.journal.end().generation() != site.shared.history().number()
            || site.shared.history().lineage().exchangeId() == 0) {
            return;
        }
        final Chain<StoredRecord> journal = site.disk.journal;
        if (storedLast != null && storedLast.records().last.exchange() != journal.last.exchange()
            || branches.stream().anyMatch(each -> each.holds(journal))) {
            return;
        }
        final List<SimulatedBranch> continued = branches.stream().filter(each -> each.leadsTo(journal)).toList();
        final Stream<History> earlier = continued.stream().flatMap(each -> each.histories().stream());
        storedLast = new SimulatedBranch(journal, Stream.concat(earlier, Stream.of(site.shared.history())).distinct()
            .toList(), site.lists.current().version().number());
        branches.removeAll(continued);
        branches.add(storedLast);
    }

    /** The branch that {@code restore} uses without options, unless it refuses to choose. */
    Optional<SimulatedBranch> byDefault() {
        return new BranchChoice<>(branches, each -> false, each -> each == storedLast).byDefault();
    }

    /** Sometimes chooses an earlier point, and sometimes overlooks sites that have survived. */
    boolean restore(final SplittableRandom random) {
        return restore(random.nextInt(configured()), random.nextInt(3) == 0 ? random.nextInt(1, 60) : 0,
            random.nextInt(4) == 0 ? random.nextInt(1 << World.SITES) : 0);
    }

    /** Replaces every machine except the survivors by an empty one, and restores one site without the last records. */
    boolean restore(final int site, final int omitted, final int survivors) {
        // After a refusal, the operator names the branch that was in service last.
        final SimulatedBranch branch = storedLast == null ? null : byDefault().orElse(storedLast);
        if (branch == null || branch.lastSequence() < SimulatedService.FIRST_RECORDS + omitted) {
            return false;
        }
        final Chain<StoredRecord> kept = branch.records().prefix(branch.lastSequence() - omitted);
        final MatchingEngine engine = MatchingEngine.forLog(Market.ENGINE);
        kept.after(0).forEach(record -> record.applyTo(engine, world.events));
        final List<History> known =
            Stream.concat(branches.stream().flatMap(each -> each.histories().stream()), restores.stream()).toList();
        final Restoration restoration = new Restoration(site, kept.last.end(), branch.histories(), known);
        final SimulatedMachine machine = world.machines.get(site);
        final History next =
            restoration.next(restoration.highestPossible(), engine.outage(), Operator.MANDATE, machine.wallNs());
        count("restore-to-earlier-point", omitted > 0);
        count("restore-among-branches", branches.size() > 1);
        count("restore-of-named-branch", byDefault().isEmpty());
        count("restore-repeated", !restores.isEmpty());
        count("restore-with-survivors", world.running().stream().anyMatch(
            each -> each.id != site && (survivors >> each.id & 1) != 0));
        count("restore-missed-generations",
            known.stream().allMatch(each -> each.number() < world.checks.highestGeneration()));
        world.checks.onRestore(next);
        world.money.marks.onRestore(next);
        world.operator.interrupt();
        world.machines.stream().filter(each -> each == machine || (survivors >> each.id & 1) == 0)
            .forEach(each -> replace(each, each == machine ? 5 : 10));
        restores.add(next);
        machine.disk.journal = kept;
        machine.disk.journalSynced = kept.length;
        Restoration.write(next, engine.outage(), machine.disk::put);
        if (branch.listNumber() > 0) {
            final int sites = (1 << configured()) - 1;
            machine.disk.list = new SiteIds(
                new SiteIds.Version(Restoration.listNumber(branch.listNumber(), next), sites), SiteIds.of(sites),
                true);
        }
        world.trace(() -> "site" + site + " is restored to sequence " + kept.length + " as " + next.number());
        return true;
    }

    private void replace(final SimulatedMachine machine, final int downTicks) {
        machine.wipe(0);
        // A site that was added later is not rebuilt, although a survivor may still list it.
        machine.isDestroyed =
            machine.id >= configured() && (machine.isDestroyed || machine.startAt != SimulatedMachine.NEVER);
        machine.acceptsLostTail = false;
        machine.startAt = machine.id < configured() ? world.tick + downTicks : SimulatedMachine.NEVER;
    }

    private int configured() {
        return world.schedule.members() + world.schedule.standbys();
    }

    private void count(final String outcome, final boolean hasOccurred) {
        if (hasOccurred) {
            world.coverage.onOutcome(outcome);
        }
    }
}
