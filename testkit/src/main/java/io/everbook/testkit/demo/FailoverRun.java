package io.everbook.testkit.demo;

import io.everbook.api.EverbookException;
import io.everbook.testkit.process.Cleanup;
import io.everbook.testkit.process.RunComponents;
import io.everbook.testkit.process.Workspace;

import java.nio.file.Path;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;

/**
 * Measures failover times with three site processes under a steady order flow. Each killed leader restarts and catches
 * up before the next kill.
 */
public final class FailoverRun {
    private final int rate;
    private final long steadyMs;
    private final Map<String, String> settings;
    private final Path directory;
    private long inDoubt;

    /**
     * Prepares a run.
     *
     * @param rate commands per second across all sessions.
     * @param steadyMs the time of undisturbed trading before each kill and after the last.
     * @param settings additional configuration properties for every site.
     * @param directory where to keep the sites' files, or null for a temporary directory that is deleted.
     */
    public FailoverRun(
        final int rate, final long steadyMs, final Map<String, String> settings, final Path directory) {
        this.rate = rate;
        this.steadyMs = steadyMs;
        this.settings = Map.copyOf(settings);
        this.directory = directory;
    }

    /**
     * Kills the leader repeatedly.
     *
     * @return for each kill, the milliseconds from the last response before it to the first after it.
     * @throws EverbookException if the sites did not recover.
     */
    public double[] run(final int kills) {
        return run(Collections.nCopies(kills, Failover.Cause.KILL));
    }

    /**
     * Performs switchovers to the next site.
     *
     * @return for each switchover, the milliseconds from the last response before it to the first after it.
     * @throws EverbookException if a switchover failed.
     */
    public double[] move(final int moves) {
        return run(Collections.nCopies(moves, Failover.Cause.MOVE));
    }

    private double[] run(final List<Failover.Cause> causes) {
        final Workspace workspace = new Workspace("bench", directory);
        final DemoConfig config =
            new DemoConfig(causes.size(), rate, causes, steadyMs, null, directory, directory != null);
        try (Cleanup cleanup = new Cleanup(workspace);
            DemoRun run = new DemoRun(config, workspace, RunComponents.real().with(settings))) {
            cleanup.alsoKill(run.rig());
            run.run();
            return gaps(run, workspace);
        }
    }

    /** {@return the total number of commands that were in doubt when their session logged on to a new leader} */
    public long inDoubt() {
        return inDoubt;
    }

    private double[] gaps(final DemoRun run, final Workspace workspace) {
        if (run.failure() != null) {
            throw new EverbookException(run.failure().getMessage() + "; files in " + workspace.disk(), run.failure());
        }
        inDoubt += run.unansweredAtLogons();
        if (directory == null) {
            workspace.removeFiles();
        }
        return run.failovers().stream().mapToDouble(Failover::gapMs).toArray();
    }

    /**
     * {@return the median}
     *
     * @param values at least one value; the array is not modified.
     */
    public static double median(final double... values) {
        final double[] sorted = values.clone();
        Arrays.sort(sorted);
        final int middle = sorted.length / 2;
        return sorted.length % 2 == 1 ? sorted[middle] : (sorted[middle - 1] + sorted[middle]) / 2;
    }
}
