package io.everbook.testkit.verify.simulation;

import io.everbook.client.history.Lineage;
import io.everbook.engine.MatchingEngine;
import io.everbook.site.protocol.History;
import io.everbook.site.protocol.Restoration;
import io.everbook.site.protocol.SiteIds;

import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Stream;

/** A backup that follows the leader and survives every fault, and the operator who restores the exchange from it. */
final class SimulatedBackup {
    private static final int INTERVAL_TICKS = 10;

    int awayUntil;

    private final World world;
    private final List<History> histories = new ArrayList<>();
    private final List<History> restores = new ArrayList<>();
    private Chain<StoredRecord> records = StoredRecord.EMPTY_JOURNAL;
    private int listNumber;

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
        final Lineage.Relation relation = histories.isEmpty() ? Lineage.Relation.OLDER
            : histories.get(histories.size() - 1).lineage().relationTo(site.shared.history().lineage());
        if (relation == Lineage.Relation.OLDER) {
            histories.add(site.shared.history());
            records = site.disk.journal;
        } else if (relation == Lineage.Relation.SAME && site.disk.journal.length > records.length) {
            records = site.disk.journal;
        }
        listNumber = records == site.disk.journal ? site.lists.current().version().number() : listNumber;
    }

    /** Sometimes chooses an earlier point, and sometimes overlooks sites that have survived. */
    boolean restore(final SplittableRandom random) {
        return restore(random.nextInt(configured()), random.nextInt(3) == 0 ? random.nextInt(1, 60) : 0,
            random.nextInt(4) == 0 ? random.nextInt(1 << World.SITES) : 0);
    }

    /** Replaces every machine except the survivors by an empty one, and restores one site without the last records. */
    boolean restore(final int site, final int omitted, final int survivors) {
        if (records.length < SimulatedService.FIRST_RECORDS + omitted) {
            return false;
        }
        final Chain<StoredRecord> kept = records.prefix(records.length - omitted);
        final MatchingEngine engine = new MatchingEngine(Market.ENGINE);
        kept.after(0).forEach(record -> record.applyTo(engine, world.events));
        final List<History> known = Stream.concat(histories.stream(), restores.stream()).toList();
        final Restoration restoration = new Restoration(site, kept.last.end(), known);
        final SimulatedMachine machine = world.machines.get(site);
        final History next =
            restoration.next(restoration.highestPossible(), engine.outage(), Operator.MANDATE, machine.wallNs());
        count("restore-to-earlier-point", omitted > 0);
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
        if (listNumber > 0) {
            final int sites = (1 << configured()) - 1;
            machine.disk.list = new SiteIds(
                new SiteIds.Version(Restoration.listNumber(listNumber, next), sites), SiteIds.of(sites), true);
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
