package io.everbook.perpetuals.reference;

import java.util.ArrayList;
import java.util.List;

/** Removes steps from a failed episode for as long as it breaks the same rule. */
record Shrinker(long seed, int accounts, int newest) {
    /** Bounds the search, in steps times accounts. */
    private static final long EFFORT = 2_000_000;
    private static final int TRACE_LINES = 400;

    /** Returns the failure of the shrunk episode, with its last commands and events. */
    AssertionError explain(final List<Long> all, final Throwable failure) {
        List<Long> steps = all;
        long effort = 0;
        for (int size = all.size() / 2; size > 0; size /= 2) {
            for (int end = steps.size(); end > 0 && effort < EFFORT; end -= size) {
                final List<Long> fewer = new ArrayList<>(steps);
                fewer.subList(Math.max(0, end - size), end).clear();
                effort += (fewer.size() + 10L * accounts) * accounts;
                steps = rule(play(fewer, null)).equals(rule(failure)) ? fewer : steps;
            }
        }
        final List<String> trace = new ArrayList<>();
        final Throwable shrunk = play(steps, trace);
        return new AssertionError("-Deverbook.seed=" + seed + " fails with " + accounts + " accounts: " + shrunk
            + "\nThe case was shrunk from " + all.size() + " steps to " + steps.size() + ", and ends with:\n"
            + String.join("\n", trace.subList(Math.max(0, trace.size() - TRACE_LINES), trace.size())), failure);
    }

    private Throwable play(final List<Long> steps, final List<String> trace) {
        try {
            new Episode(seed, accounts, newest, new Tally(), trace).play(steps);
            return null;
        } catch (final AssertionError | RuntimeException e) {
            return e;
        }
    }

    private static String rule(final Throwable failure) {
        return failure == null ? "" : failure.getClass() + String.valueOf(failure.getMessage()).split(":")[0];
    }
}
