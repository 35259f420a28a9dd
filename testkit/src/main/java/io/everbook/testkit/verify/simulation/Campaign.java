package io.everbook.testkit.verify.simulation;

import java.util.ArrayList;
import java.util.List;

/** Runs consecutive seeds until one fails, and shrinks that one. */
final class Campaign {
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

    Campaign(final InjectedBug bug) {
        this.bug = bug;
    }

    /** Returns null if no seed fails. */
    Failure run(final long firstSeed, final long seeds) {
        for (long i = 0; i < seeds; i++) {
            final World world = new World(Schedule.of(firstSeed + i), bug, coverage, null);
            final Violation violation = world.play();
            runs++;
            ticks += world.tick;
            if (violation != null) {
                return shrink(world.schedule, violation.check);
            }
        }
        return null;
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
