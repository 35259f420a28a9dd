package io.everbook.testkit.verify.simulation;

import io.everbook.site.protocol.SiteIds;
import io.everbook.site.protocol.SiteProtocol;

import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;

/** Applies faults. In a covered run it skips those that would damage a second site before the first has recovered. */
final class Faults {
    private final World world;
    private SplittableRandom interruptions;
    private int electionsLeft;
    private SimulatedMachine elected;
    private int interruptAt;

    Faults(final World world) {
        this.world = world;
    }

    void onElected(final SimulatedMachine leader) {
        if (electionsLeft > 0) {
            elected = leader;
            interruptAt = world.tick + interruptions.nextInt(5);
        }
    }

    /**
     * The site is about to vote or to begin a generation with a disk whose defect no responding site could reveal. That
     * is a documented limit, so the operator steps in at the last moment.
     */
    void declareUnnoticed(final SimulatedProcess site) {
        if (world.money.isVoid(site.disk.journal)) {
            world.coverage.onOutcome("void-records-removed-by-operator");
            world.machines.stream().filter(each -> world.money.isVoid(each.disk.journal))
                .forEach(each -> each.wipe(0));
            throw new SimulatedMachine.Crash();
        }
        if (site.disk.obligations.hasGoneBack) {
            world.coverage.onOutcome("volume-declared-by-operator");
            site.disk.isCopy(true);
            throw new SimulatedMachine.Crash();
        }
    }

    void step() {
        if (elected != null && world.tick >= interruptAt) {
            final SimulatedMachine victim = elected;
            final int ticks = interruptions.nextInt(8, 30);
            world.trace(() -> "the election of site" + victim.id + " is interrupted");
            if (interruptions.nextInt(3) == 0) {
                victim.kill(ticks);
            } else {
                cut(1 << victim.id, world.tick + ticks);
            }
            elected = null;
            electionsLeft--;
        }
    }

    void end() {
        electionsLeft = 0;
        elected = null;
    }

    /** Returns whether the fault was injected. A duration of 0 stands for a random one. */
    boolean strike(
        final Action action, final SimulatedMachine target, final int duration, final SplittableRandom random) {
        final int ticks = duration > 0 ? duration : 1 + random.nextInt(random.nextBoolean() ? 20 : 150);
        final int until = world.tick + ticks;
        final int some = random.nextInt(1 << World.NODES);
        switch (action) {
            case CRASH -> target.kill(ticks);
            case CRASH_MID_STEP -> target.crashCountdown = random.nextInt(1, 9);
            case QUORUM_DOWN -> members().forEach(member -> member.kill(30 + ticks + random.nextInt(20)));
            case SITE_ISOLATED -> cut(1 << target.id | some & -1 << World.SITES, until);
            case SITE_DEAF -> world.network.outOf(~(1 << target.id), link -> link.cutUntil = until);
            case UNCOMMITTED_TAIL -> appendTail(random.nextInt(20, 200), until);
            case STANDBYS_CUT_OFF -> cut(SiteIds.bits(world.members()) | some & -1 << World.SITES, until + 50);
            case PARTITION -> cut(some, until);
            case ONE_WAY_PARTITION -> world.network.outOf(some, link -> link.cutUntil = until);
            case NETWORK_HEALED -> world.network.heal();
            case PACKET_LOSS -> world.network.outOf(some, link -> link.lossyUntil = until);
            case PACKET_DELAY -> world.network.outOf(some, link -> link.slowUntil = until);
            case PROCESS_STALL -> target.stalledUntil = until;
            case JOURNAL_STALL -> world.machines.stream()
                .filter(each -> each != target == (duration == 0 && some % 2 == 0))
                .forEach(each -> each.journalStalledUntil = until);
            case SYNC_STALL -> target.syncStalledUntil = until;
            case CLOCK_STEP -> stepClock(target, TimeUnit.SECONDS.toNanos(random.nextInt(-60, 60)));
            case CLOCK_WRONG_AT_START -> {
                stepClock(target, TimeUnit.HOURS.toNanos(random.nextInt(4) == 0 ? -8 : 8));
                target.stop(0);
            }
            case ELECTIONS_INTERRUPTED -> {
                interruptions = random;
                electionsLeft = random.nextInt(1, 5);
                cut(1 << (world.leader() == null ? target.id : world.leader().id) | -1 << World.SITES,
                    world.tick + random.nextInt(8, 30));
            }
            case VOID_RECORDS -> {
                return appendVoidRecords(target.process, random.nextInt(1, 40));
            }
            case RETENTION -> applyRetention(random.nextInt(10, 60));
            case BACKUP_TARGET_AWAY -> world.backup.awayUntil = until + 2 * ticks;
            case WALLET_CRASH -> world.wallet.kill(ticks);
            case WALLET_CRASH_MID_STEP -> world.wallet.crashCountdown = random.nextInt(1, 9);
            default -> {
                return damage(action, target, random, ticks);
            }
        }
        return true;
    }

    private boolean damage(
        final Action action, final SimulatedMachine target, final SplittableRandom random, final int ticks) {
        final List<SimulatedMachine> victims = switch (action) {
            case POWER_CUT_EVERYWHERE -> world.machines;
            case ALL_DISKS_RESTORED -> members();
            case MAJORITY_WIPED -> members().subList(0, members().size() / 2 + 1);
            default -> List.of(target);
        };
        final boolean isPowerCut = action == Action.POWER_CUT || action == Action.POWER_CUT_EVERYWHERE;
        final boolean isHarmless = isPowerCut && world.schedule.syncsLog();
        if (!isHarmless && !world.mayDamage(victims)) {
            return false;
        }
        for (final SimulatedMachine victim : victims) {
            final int down = ticks / 2 + random.nextInt(10);
            victim.isDestroyed |= action == Action.SITE_DESTROYED;
            if (isPowerCut) {
                victim.disk.cutPower(random, world.schedule.syncsLog());
            }
            if (isHarmless) {
                victim.kill(down);
            } else if (isPowerCut) {
                victim.damage(victim.disk, down);
            } else if (action == Action.LOG_LOST) {
                victim.disk.loseLog(random.nextBoolean());
                victim.damage(victim.disk, down);
            } else if (action == Action.DISK_RESTORED || action == Action.ALL_DISKS_RESTORED) {
                victim.damage(victim.backup.copy(), down);
            } else if (action == Action.VOLUME_RESTORED) {
                victim.damage(victim.backup.volume(), down);
            } else {
                victim.wipe(down);
            }
        }
        return true;
    }

    /** A step by whole ticks could give a new exchange the time, and so the id, of an earlier one. */
    private void stepClock(final SimulatedMachine machine, final long byNs) {
        machine.clockOffsetNs += byNs + World.SITES;
        world.logs.onWrongClock(machine);
    }

    private void appendTail(final int entries, final int until) {
        final SimulatedProcess leader = world.leader();
        if (leader != null) {
            cut(1 << leader.id, until);
            for (int i = 0; i < entries; i++) {
                leader.log.append(LogEntry.Kind.FILLER, 0, null);
            }
        }
    }

    private boolean appendVoidRecords(final SimulatedProcess site, final int count) {
        if (world.schedule.isCovered() || site == null || site.shared.state() != SiteProtocol.State.STANDBY
            || site.disk.journal.length <= site.shared.generation().sequence() || site.shared.isEnding()) {
            return false;
        }
        site.journal.appendVoidRecords(count);
        site.machine.diskLostAt = world.tick;
        site.machine.damagedAt = world.tick;
        return true;
    }

    /** In a covered run, retention is longer than any site has been away. */
    private void applyRetention(final int kept) {
        final int limit = !world.schedule.isCovered() ? Integer.MAX_VALUE : world.machines.stream()
            .filter(each -> each.disk.journal.length > 0).mapToInt(each -> each.disk.journalSynced).min().orElse(0);
        for (final SimulatedProcess site : world.running()) {
            final int deleted = Math.min(limit, site.disk.journal.length - kept);
            site.disk.journalSynced = site.disk.journal.length;
            if (deleted > Math.max(site.disk.deleted, SimulatedService.FIRST_RECORDS)) {
                site.disk.deleted = deleted;
            }
        }
    }

    private void cut(final int nodes, final int until) {
        world.network.outOf(nodes, link -> link.cutUntil = until);
        world.network.outOf(~nodes, link -> link.cutUntil = until);
    }

    private List<SimulatedMachine> members() {
        return world.members().stream().map(world.machines::get).toList();
    }
}
