package io.everbook.testkit.verify.simulation;

import io.everbook.site.protocol.Peers;
import io.everbook.site.protocol.SiteIds;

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
    /** The member whose volume was last restored, while the other sites still remember more than it holds. */
    private SimulatedMachine restored;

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
     * A restart can make a site forget the last positions that it has seen. The manual then tells the operator to
     * declare a restored volume. A site that has caught up as a standby needs no declaration, which would be a new
     * fault.
     */
    void onStart(final SimulatedMachine machine) {
        if (restored != null && restored != machine) {
            if (restored.isDamaged && restored.hasForgotten && restored.disk.read("incomplete").isEmpty()) {
                world.coverage.onOutcome("volume-declared-by-operator");
                restored.disk.isCopy(true);
                restored.kill(0);
            }
            restored = null;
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

    /** Returns whether the fault was injected. */
    boolean strike(final Action action, final SimulatedMachine target, final SplittableRandom random) {
        final int ticks = 1 + random.nextInt(random.nextBoolean() ? 20 : 150);
        final int until = world.tick + ticks;
        final int some = random.nextInt(1 << World.NODES);
        switch (action) {
            case CRASH -> target.kill(ticks);
            case CRASH_MID_STEP -> target.crashCountdown = random.nextInt(1, 9);
            case QUORUM_DOWN -> members().forEach(member -> member.kill(30 + ticks + random.nextInt(20)));
            case SITE_ISOLATED -> cut(1 << target.id | some & -1 << World.SITES, until);
            case STANDBYS_CUT_OFF -> cut(SiteIds.bits(world.members()) | some & -1 << World.SITES, until + 50);
            case PARTITION -> cut(some, until);
            case ONE_WAY_PARTITION -> world.network.outOf(some, link -> link.cutUntil = until);
            case PACKET_LOSS -> world.network.outOf(some, link -> link.lossyUntil = until);
            case PACKET_DELAY -> world.network.outOf(some, link -> link.slowUntil = until);
            case PROCESS_STALL -> target.stalledUntil = until;
            case JOURNAL_STALL -> world.machines.stream().filter(each -> each != target == (some % 2 == 0))
                .forEach(each -> each.journalStalledUntil = until);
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
            case VOLUME_RESTORED -> {
                return restoreVolume(target, ticks);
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
                victim.disk.loseLog();
                victim.damage(victim.disk, down);
            } else if (action == Action.DISK_RESTORED || action == Action.ALL_DISKS_RESTORED) {
                victim.damage(victim.backup.copy(), down);
            } else {
                victim.wipe(down);
            }
        }
        return true;
    }

    private void stepClock(final SimulatedMachine machine, final long byNs) {
        machine.clockOffsetNs += byNs;
        world.logs.onWrongClock(machine);
    }

    /** No protocol can detect a snapshot that nobody has seen the member pass, so every other site must have. */
    private boolean restoreVolume(final SimulatedMachine victim, final int ticks) {
        final SimulatedProcess leader = world.leader();
        final SimulatedDisk snapshot = victim.backup.copy();
        if (restored != null || leader == null || leader.members().size() < 3 || !leader.members().contains(victim.id)
            || !world.mayDamage(List.of(victim))) {
            return false;
        }
        final long held = snapshot.logGeneration() == leader.shared.history().number() ? snapshot.log.length : 0;
        for (final SimulatedMachine other : world.machines) {
            final Peers.Received heard = other.process == null ? null : other.process.peers.of(victim.id);
            if (other != victim && other.startAt != SimulatedMachine.NEVER && (heard == null
                || !heard.isRecent(world.nowNs()) || world.tick < other.stalledUntil
                || !heard.beacon().isOf(leader.shared.history()) || !heard.beacon().isOf(other.process.shared.history())
                || heard.beacon().position().committed().position() <= held)) {
                return false;
            }
        }
        snapshot.isCopy(false);
        victim.damage(snapshot, ticks / 2);
        restored = victim;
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
