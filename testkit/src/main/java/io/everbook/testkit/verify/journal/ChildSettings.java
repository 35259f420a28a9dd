package io.everbook.testkit.verify.journal;

import io.everbook.api.Durability;
import io.everbook.embedded.StopPoint;

import java.nio.file.Path;
import java.util.concurrent.TimeUnit;

/**
 * The command-line arguments of a {@link CrashedExchange}.
 *
 * @param seed the seed of the order flow.
 * @param durability the durability mode.
 * @param point the stop point at which the process is suspended, or null for none.
 * @param passes how many times the process passes that point first.
 * @param bootId the simulated boot id of the machine.
 * @param clockStartNs the initial time of its clock, in nanoseconds since the Unix epoch.
 * @param speed the speed of its clock as a multiple of real time.
 * @param floor the minimum free disk space in bytes.
 * @param commands the number of commands after which it closes the exchange and exits.
 * @param nuisance the disturbance to apply.
 */
record ChildSettings(
    Path directory, long seed, Durability durability, StopPoint point, int passes, long bootId, long clockStartNs,
    int speed, long floor, long commands, Disturbance nuisance) {
    private static final String NO_POINT = "NONE";
    private static final long FLOOR = 16L << 20;
    private static final int FAST = 4_000;

    /** A child that writes until it is killed, under a clock that rolls the journal's file about once a second. */
    static ChildSettings endless(final Path directory, final long seed, final Durability durability) {
        return new ChildSettings(
            directory, seed, durability, null, 0, 1, wallNs(), FAST, FLOOR, Long.MAX_VALUE, Disturbance.NONE);
    }

    private static long wallNs() {
        return TimeUnit.MILLISECONDS.toNanos(System.currentTimeMillis());
    }

    ChildSettings stoppingAt(final StopPoint at, final int after) {
        return new ChildSettings(
            directory, seed, durability, at, after, bootId, clockStartNs, speed, floor, commands, nuisance);
    }

    ChildSettings afterReboot(final long id) {
        return new ChildSettings(
            directory, seed, durability, point, passes, id, clockStartNs, speed, floor, commands, nuisance);
    }

    ChildSettings forCommands(final long count) {
        return new ChildSettings(
            directory, seed, durability, point, passes, bootId, clockStartNs, speed, floor, count, nuisance);
    }

    ChildSettings atClockSpeed(final int times) {
        return new ChildSettings(
            directory, seed, durability, point, passes, bootId, clockStartNs, times, floor, commands, nuisance);
    }

    /** Returns settings whose clock starts later than any time that an earlier child has reached. */
    ChildSettings later(final long sinceNs) {
        return new ChildSettings(directory, seed, durability, point, passes, bootId,
            clockStartNs + (System.nanoTime() - sinceNs) * speed, speed, floor, commands, nuisance);
    }

    String[] words() {
        return new String[] {
            directory.toString(), Long.toString(seed), durability.name(), point == null ? NO_POINT : point.name(),
            Integer.toString(passes), Long.toString(bootId), Long.toString(clockStartNs), Integer.toString(speed),
            Long.toString(floor), Long.toString(commands), nuisance.name()
        };
    }

    static ChildSettings of(final String[] words) {
        return new ChildSettings(Path.of(words[0]), Long.parseLong(words[1]), Durability.valueOf(words[2]),
            NO_POINT.equals(words[3]) ? null : StopPoint.valueOf(words[3]), Integer.parseInt(words[4]),
            Long.parseLong(words[5]), Long.parseLong(words[6]), Integer.parseInt(words[7]), Long.parseLong(words[8]),
            Long.parseLong(words[9]), Disturbance.valueOf(words[10]));
    }
}
