package io.everbook.site.lifecycle;

import io.everbook.api.EverbookException;

import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * What a site does for one order, as steps that never wait: it goes on following meanwhile. A step refuses by an {@link
 * EverbookException}.
 */
final class AdminRequestSteps {
    private final Deque<Step> steps = new ArrayDeque<>();
    private final Map<String, Object> report = new LinkedHashMap<>();
    private long stepNs = System.nanoTime();

    private record Step(BooleanSupplier isDone, long patienceNs, Runnable otherwise) {
    }

    AdminRequestSteps then(final Runnable deed) {
        steps.add(new Step(() -> false, -1, deed));
        return this;
    }

    /** Refuses the order if something doesn't come to hold in time. */
    AdminRequestSteps until(final BooleanSupplier condition, final long seconds, final Supplier<String> otherwise) {
        return await(condition, seconds, () -> require(false, otherwise.get()));
    }

    AdminRequestSteps await(final BooleanSupplier condition, final long seconds, final Runnable otherwise) {
        steps.add(new Step(condition, TimeUnit.SECONDS.toNanos(seconds), otherwise));
        return this;
    }

    AdminRequestSteps tell(final String name, final Object value) {
        report.put(name, value);
        return this;
    }

    /** True when all are done. */
    boolean poll() {
        for (Step step = steps.peek(); step != null; step = steps.peek()) {
            if (!step.isDone.getAsBoolean()) {
                if (System.nanoTime() - stepNs <= step.patienceNs) {
                    return false;
                }
                step.otherwise.run();
            }
            steps.remove();
            stepNs = System.nanoTime();
        }
        return true;
    }

    /** What was told, a line each; the sessions, which may be many, last. */
    String report() {
        return report.entrySet().stream().sorted(Comparator.comparing(each -> each.getKey().startsWith("session.")))
            .map(each -> each.getKey() + "=" + each.getValue() + "\n").collect(Collectors.joining());
    }

    static void require(final boolean holds, final String otherwise) {
        if (!holds) {
            throw new EverbookException(otherwise);
        }
    }
}
