package io.everbook.testkit.bench.scale;

import io.everbook.api.EverbookException;
import io.everbook.engine.EngineConfig;
import io.everbook.testkit.process.Workspace;

import java.nio.file.Path;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * One case of {@link ScaleCommand}.
 *
 * @param name selects it on the command line.
 * @param size the smaller of its two sizes.
 * @param unit what its work is counted in.
 * @param scenario builds the state and the work.
 */
record ScaleCase(String name, int size, String unit, Supplier<EngineConfig> engine, Scenario scenario) {
    /** Builds a state of the given size. */
    @FunctionalInterface
    interface Scenario {
        /** Returns the work to time, which in turn returns how many units it did. */
        LongSupplier prepare(ScaleExchange exchange, int size);
    }

    /** The cost per unit is that of the timed work. The extremes also cover the records that built the state. */
    record Run(long units, double cpuNsPerUnit, RecordTimer records, long firstTimedSequence, int largestRecordBytes) {
    }

    /** Runs the case once in a new exchange, and deletes the directory. */
    Run run(final Path directory, final int runSize) {
        try (ScaleExchange exchange = new ScaleExchange(directory, engine.get())) {
            exchange.begin();
            exchange.openMarket();
            final LongSupplier work = scenario.prepare(exchange, runSize);
            final long firstSequence = exchange.exchange().sequence() + 1;
            final long startNs = RecordTimer.cpuNs();
            final long units = work.getAsLong();
            final double cpuNs = RecordTimer.cpuNs() - startNs;
            if (units == 0) {
                throw new EverbookException("the case did no work at size " + runSize);
            }
            return new Run(units, cpuNs / units, exchange.timer(), firstSequence, exchange.largestRecordBytes());
        } finally {
            Workspace.remove(directory);
        }
    }
}
