package io.everbook.testkit.verify.simulation;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;

/** Runs consecutive seeds, or the variants that {@link Steering} prefers. It shrinks the first that fails. */
final class Campaign {
    /** The steering learns between batches, so their size must not depend on the machine. */
    private static final int BATCH_SIZE = 200;

    final Coverage coverage = new Coverage();
    long runs;
    long ticks;

    private final Steering steering = new Steering();
    private final InjectedBug bug;

    /** A run that has broken an invariant, with its shrunk schedule and what happened in that. */
    record Failure(long seed, Violation.Check check, String message, int steps, List<String> trace) {
        @Override
        public String toString() {
            return "seed " + seed + " violates " + check + ": " + message + "\nThe schedule, shrunk to " + steps
                + " steps, which are marked with *:\n  " + String.join("\n  ", trace);
        }
    }

    /** What remains of a run. The violation is null if it has passed. */
    private record Run(Schedule schedule, Violation violation, int ticks, Coverage coverage) {
    }

    Campaign(final InjectedBug bug) {
        this.bug = bug;
    }

    /** Returns null if no seed fails. */
    Failure run(final long firstSeed, final long seeds) {
        return run(firstSeed, seeds, false);
    }

    /** Gives the same result and counts as {@link #run(long, long)}. */
    Failure runOnAllCpus(final long firstSeed, final long seeds) {
        return run(firstSeed, seeds, true);
    }

    private Failure run(final long firstSeed, final long seeds, final boolean isParallel) {
        for (long done = 0; done < seeds; done += BATCH_SIZE) {
            final List<Long> batch = LongStream.range(done, Math.min(seeds, done + BATCH_SIZE))
                .mapToObj(offset -> steering.choose(firstSeed + offset)).toList();
            final Iterable<Run> results =
                isParallel ? batch.parallelStream().map(this::play).toList() : batch.stream().map(this::play)::iterator;
            for (final Run run : results) {
                steering.onRun(run.schedule.seed(), run.coverage);
                runs++;
                ticks += run.ticks;
                coverage.add(run.coverage);
                if (run.violation != null) {
                    return shrink(run.schedule, run.violation.check);
                }
            }
        }
        return null;
    }

    private Run play(final long seed) {
        final World world = new World(Schedule.of(seed), bug, new Coverage(), null);
        final Violation violation = world.play();
        return new Run(world.schedule, violation, world.tick, world.coverage);
    }

    private Failure shrink(final Schedule schedule, final Violation.Check check) {
        final Schedule shrunk = schedule.shrink(smaller -> {
            final Violation violation = new World(smaller, bug, new Coverage(), null).play();
            return violation != null && violation.check == check;
        });
        final List<String> trace = new ArrayList<>(List.of(shrunk.describe()));
        final String message = new World(shrunk, bug, new Coverage(), trace).play().getMessage();
        return new Failure(schedule.seed(), check, message, shrunk.steps().size(), trace);
    }
}
