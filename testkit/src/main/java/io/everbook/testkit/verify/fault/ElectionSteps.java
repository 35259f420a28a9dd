package io.everbook.testkit.verify.fault;

import io.aeron.cluster.ElectionState;

import java.util.Comparator;
import java.util.EnumMap;
import java.util.Map;
import java.util.stream.Stream;

/** Counts at which steps a run has interrupted elections, and chooses the next step. */
public final class ElectionSteps {
    /** A step that was tried in vain is tried again sooner than one that was reached. */
    private static final int WEIGHT_OF_SUCCESS = 2;

    private final Map<ElectionState, Integer> tried = new EnumMap<>(ElectionState.class);
    private final Map<ElectionState, Integer> interrupted = new EnumMap<>(ElectionState.class);

    ElectionSteps() {
    }

    /** {@return how often each step was interrupted, or an empty map if the run has tried none} */
    public Map<ElectionState, Integer> interrupted() {
        return interrupted;
    }

    ElectionState next() {
        final ElectionState step = Stream.of(ElectionState.values()).min(Comparator.comparingInt(
            each -> tried.getOrDefault(each, 0) + WEIGHT_OF_SUCCESS * interrupted.getOrDefault(each, 0))).orElseThrow();
        tried.merge(step, 1, Integer::sum);
        interrupted.putIfAbsent(step, 0);
        return step;
    }

    void onInterrupted(final ElectionState step) {
        interrupted.merge(step, 1, Integer::sum);
    }
}
