package io.everbook.testkit.verify.scenario;

import io.everbook.testkit.verify.run.RunContext;

/** Measures responses per second before and during a fault. */
final class Rates {
    private static final long BEFORE_MS = 3_000;
    private final RunContext context;
    private final double before;

    /**
     * Measures the rate before the fault.
     *
     * @param context the running test.
     */
    Rates(final RunContext context) {
        this.context = context;
        this.before = measure("before", () -> context.steady(BEFORE_MS));
    }

    /**
     * Measures the rate during a fault.
     *
     * @param fault keeps the fault active while it runs.
     * @return the ratio to the rate before the fault.
     */
    double during(final Runnable fault) {
        return measure("meanwhile", fault) / before;
    }

    private double measure(final String when, final Runnable time) {
        final long startNs = System.nanoTime();
        final long start = context.clients().answered();
        time.run();
        final double rate = (context.clients().answered() - start) * 1e9 / (System.nanoTime() - startNs);
        context.measured("answers a second " + when, Math.round(rate));
        return rate;
    }
}
