package io.everbook.testkit.bench.cluster;

import java.io.PrintWriter;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** Prints each step of a benchmark with the elapsed time. Unlike a progress bar, it also works without a terminal. */
final class StepLog implements Consumer<String> {
    private final long startNs = System.nanoTime();
    private final PrintWriter err;

    StepLog(final PrintWriter err) {
        this.err = err;
    }

    @Override
    public void accept(final String step) {
        err.printf("[%3d s] %s%n", TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - startNs), step).flush();
    }
}
