package io.everbook.testkit.verify.simulation;

import java.util.Comparator;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/**
 * Prefers the seeds whose {@link Story} has reached the rules that have decided least often. It only chooses among
 * seeds, so a seed alone still reproduces its run.
 */
final class Steering {
    /** The variants of a seed differ from it in bits that no count of seeds reaches. */
    private static final int VARIANT_SHIFT = 56;
    private static final int VARIANTS = 4;

    private final long[] runs = new long[Story.values().length];
    private final long[][] decided = new long[runs.length][Rule.values().length];
    private final long[] totals = new long[Rule.values().length];

    void onRun(final long seed, final Coverage run) {
        final int story = Story.of(seed).ordinal();
        runs[story]++;
        for (final Rule rule : Rule.values()) {
            decided[story][rule.ordinal()] += run.runsOf(rule);
            totals[rule.ordinal()] += run.runsOf(rule);
        }
    }

    /** Returns the seed or a variant of it. Even seeds stay, because a faulty rule may never decide. */
    long choose(final long seed) {
        return LongStream.range(0, seed % 2 == 0 ? 1 : VARIANTS).mapToObj(variant -> seed ^ variant << VARIANT_SHIFT)
            .max(Comparator.comparingDouble(each -> worthOf(Story.of(each).ordinal()))).orElseThrow();
    }

    /** The share of all decisions of a rule that one more run is expected to add, summed over the rules. */
    private double worthOf(final int story) {
        return IntStream.range(0, totals.length).filter(rule -> decided[story][rule] > 0)
            .mapToDouble(rule -> (double) decided[story][rule] / runs[story] / totals[rule]).sum();
    }
}
