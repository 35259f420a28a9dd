package io.everbook.testkit.verify.scenario;

import io.everbook.testkit.verify.run.RunContext;

/**
 * Measures responses per second before and during a fault.
 */
final class Rates {
    private static final long BEFORE_MS = 3_000;
    private final RunContext stage;
    private final double before;

    /**
     * Measures the rate before the fault.
     *
     * @param stage the running test.
     */
    Rates(final RunContext stage) {
        this.stage = stage;
        this.before = measure("before", () -> stage.steady(BEFORE_MS));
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
        final long start = stage.clients().answered();
        time.run();
        final double rate = (stage.clients().answered() - start) * 1e9 / (System.nanoTime() - startNs);
        stage.measured("answers a second " + when, Math.round(rate));
        return rate;
    }
}
