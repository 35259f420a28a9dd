package io.everbook.testkit.verify.simulation;

import io.everbook.site.protocol.Beacon;

/** The machine of a site: its disk, its clock, and the supervisor that starts its process again. */
final class SimulatedMachine {
    static final int NEVER = Integer.MAX_VALUE;

    final int id;
    final World world;
    SimulatedDisk disk = new SimulatedDisk(this);
    SimulatedDisk backup;
    /** Null while the site is down. */
    SimulatedProcess process;
    int startAt = NEVER;
    int stalledUntil;
    int journalStalledUntil;
    int syncStalledUntil;
    /** The newest naming of a holder for which it has ever announced that it gives up the promotion right. */
    long renounced = -1;
    /** The process dies at this many more crash points; 0 if it does not. */
    int crashCountdown;
    long clockOffsetNs;
    boolean acceptsLostTail;
    boolean isDestroyed;
    /** Whether it has lost data and has not caught up since. */
    boolean isDamaged;
    /** Whether it may have lost log entries and has not been admitted since. */
    boolean hasForgotten;
    int damagedAt = -1;
    /** When its disk was last wiped or restored, which loses even synced data. */
    int diskLostAt = -1;
    /** Whether an operator has forced its removal. */
    boolean isOverruled;

    /** Ends the process wherever it is. */
    static final class Crash extends RuntimeException {
        private static final long serialVersionUID = 1L;

        Crash() {
            super(null, null, false, false);
        }
    }

    SimulatedMachine(final World world, final int id) {
        this.world = world;
        this.id = id;
    }

    void step() {
        try {
            if (process == null && world.tick >= startAt && !isDestroyed) {
                world.network.onStart(id);
                process = new SimulatedProcess(this);
            }
            if (process != null && world.tick >= stalledUntil) {
                process.step();
                isDamaged &= process.protocol.beacon().hops() == Beacon.NONE;
            }
        } catch (final Crash crash) {
            world.trace(() -> "site" + id + " dies");
            kill(world.random.nextInt(20));
        }
        world.money.inspect(this);
    }

    void crashPoint() {
        if (crashCountdown > 0 && --crashCountdown == 0) {
            throw new Crash();
        }
    }

    /** A machine that was never started stays off. */
    void kill(final int downTicks) {
        process = null;
        stalledUntil = 0;
        startAt = startAt == NEVER ? NEVER : world.tick + 5 + downTicks;
    }

    void stop(final int downTicks) {
        if (process != null) {
            final int countdown = crashCountdown;
            crashCountdown = 0;
            process.protocol.onStop();
            process.memory.onStop();
            crashCountdown = countdown;
            disk.onCleanStop();
        }
        kill(downTicks);
    }

    void damage(final SimulatedDisk left, final int downTicks) {
        kill(downTicks);
        diskLostAt = left == disk ? diskLostAt : world.tick;
        disk = left;
        isDamaged = true;
        hasForgotten = true;
        damagedAt = world.tick;
    }

    void wipe(final int downTicks) {
        damage(new SimulatedDisk(this), downTicks);
    }

    boolean isJournalStalled() {
        return world.tick < journalStalledUntil;
    }

    long wallNs() {
        return world.wallNs() + clockOffsetNs + id;
    }
}
