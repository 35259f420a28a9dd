package io.everbook.testkit.verify.simulation;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;

/** Runs consecutive seeds until one fails, and shrinks that one. */
final class Campaign {
    private static final int BATCH_SIZE_PER_CPU = 100;

    final Coverage coverage = new Coverage();
    long runs;
    long ticks;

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
        return run(firstSeed, seeds, 1);
    }

    /** Gives the same result and counts as {@link #run(long, long)}. */
    Failure runOnAllCpus(final long firstSeed, final long seeds) {
        return run(firstSeed, seeds, BATCH_SIZE_PER_CPU * Runtime.getRuntime().availableProcessors());
    }

    private Failure run(final long firstSeed, final long seeds, final int batch) {
        for (long done = 0; done < seeds; done += batch) {
            final LongStream offsets = LongStream.range(done, Math.min(seeds, done + batch));
            for (final Run run : offsets.parallel().mapToObj(offset -> play(firstSeed + offset)).toList()) {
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
