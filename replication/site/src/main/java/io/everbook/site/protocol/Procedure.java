package io.everbook.site.protocol;

import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** The steps of one request. None of them waits. A step refuses the request by throwing a {@link Refusal}. */
final class Procedure {
    /** While it runs, the site gives up its vote and copies records. */
    boolean abstains;
    /** The proposal that its beacons carry, or 0. */
    long proposal;
    /** The sites that it asks to sync their journals. */
    int called;
    /** The sites that it is about to remove. */
    int dismissed;

    private final Deque<Step> steps = new ArrayDeque<>();
    private final Map<String, Object> report = new LinkedHashMap<>();
    private final SiteView view;
    private long stepNs;

    private record Step(BooleanSupplier isDone, long timeoutNs, Runnable otherwise) {
    }

    /** Ends a request with a message for the operator. Any other exception halts the site. */
    static final class Refusal extends RuntimeException {
        private static final long serialVersionUID = 1L;

        Refusal(final String message) {
            super(message, null, false, false);
        }
    }

    Procedure(final SiteView view) {
        this.view = view;
        stepNs = view.nowNs;
    }

    static void require(final boolean holds, final String otherwise) {
        if (!holds) {
            throw new Refusal(otherwise);
        }
    }

    Procedure then(final Runnable action) {
        steps.add(new Step(() -> false, -1, action));
        return this;
    }

    /** Continues only with fresh inputs, because the step before may have blocked for a long time. */
    Procedure thenNextPoll() {
        return await(() -> false, 0, () -> { });
    }

    /** Refuses the request if a condition does not hold in time. */
    Procedure until(final BooleanSupplier condition, final long seconds, final Supplier<String> otherwise) {
        return await(condition, seconds, () -> require(false, otherwise.get()));
    }

    Procedure await(final BooleanSupplier condition, final long seconds, final Runnable otherwise) {
        steps.add(new Step(condition, TimeUnit.SECONDS.toNanos(seconds), otherwise));
        return this;
    }

    Procedure report(final String name, final Object value) {
        report.put(name, value);
        return this;
    }

    /** Returns true when all steps are done. */
    boolean poll() {
        for (Step step = steps.peek(); step != null; step = steps.peek()) {
            if (!step.isDone.getAsBoolean()) {
                if (view.nowNs - stepNs <= step.timeoutNs) {
                    return false;
                }
                step.otherwise.run();
            }
            steps.remove();
            stepNs = view.nowNs;
        }
        return true;
    }

    /** One line per value. The sessions, which may be many, come last. */
    String report() {
        return report.entrySet().stream().sorted(Comparator.comparing(each -> each.getKey().startsWith("session.")))
            .map(each -> each.getKey() + "=" + each.getValue() + "\n").collect(Collectors.joining());
    }
}
