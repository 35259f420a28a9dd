package io.everbook.testkit.verify.fault;

import io.everbook.cli.support.SystemCommand;
import io.everbook.testkit.process.Workspace;

import java.nio.file.Path;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;

/**
 * Simulates a noisy neighbour with busy loops and with writers that call fsync. They run within the site's CPU share,
 * and exit after a timeout if they are not stopped.
 */
final class NeighbourFault extends Fault {
    private static final String LOAD = "mkdir -p \"$0\"; "
        + "for k in 1 2 3 4 5 6 7 8 9 10 11 12; do (while :; do :; done) & done; "
        + "for k in 1 2 3; do (while :; do dd if=/dev/zero of=\"$0/$k\" bs=1M count=40 conv=fsync; done) & done; wait";
    private static final long SPARE_S = 60;
    private Process load;
    private Path files;

    private NeighbourFault(final SplittableRandom random) {
        super(random, 3_000, 6_000);
    }

    static Fault of(final SplittableRandom random) {
        return new NeighbourFault(random);
    }

    @Override
    public void strike(final FaultTargets targets) {
        victim(random().nextBoolean() ? targets.leaderNow() : targets.followerNow(random()));
        files = targets.disk(victim()).directory().resolve("neighbour");
        targets.processors().confine(victim().name());
        load = targets.run(victim().name(), command());
    }

    @Override
    public void lift(final FaultTargets targets) {
        SystemCommand.succeeds("kill", "-KILL", "--", "-" + load.pid());
        load.onExit().join();
        targets.processors().release(victim().name());
        Workspace.remove(files);
    }

    /** The command runs in its own session and therefore in its own process group. */
    private List<String> command() {
        final long seconds = TimeUnit.NANOSECONDS.toSeconds(holdNs()) + SPARE_S;
        return List.of("setsid", "timeout", Long.toString(seconds), "sh", "-c", LOAD, files.toString());
    }
}
