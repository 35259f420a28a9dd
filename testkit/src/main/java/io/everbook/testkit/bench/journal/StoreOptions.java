package io.everbook.testkit.bench.journal;

import io.everbook.cli.support.OptionRange;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;

/** The command-line options of the outcome store benchmarks. */
final class StoreOptions {
    private static final int MAX_RATE = 1_000_000;
    private static final int MAX_SECONDS = 60;

    @Spec(Spec.Target.MIXEE)
    private CommandSpec command;

    @Option(names = "--queries", paramLabel = "N", defaultValue = "200000",
        description = "Number of outcome store queries of each kind to measure (default: ${DEFAULT-VALUE}).")
    private int queries;

    @Option(names = "--lag-rate", paramLabel = "N", defaultValue = "20000",
        description = "Commands per second while the outcome store's lag is measured (default: ${DEFAULT-VALUE}).")
    private int lagRate;

    @Option(names = "--lag-seconds", paramLabel = "SECONDS", defaultValue = "10",
        description = "Seconds for which to measure that lag, after one second of warm-up (default: ${DEFAULT-VALUE}).")
    private int lagSeconds;

    /** Rejects option values that are out of range. */
    void check() {
        OptionRange.positive(command, "--queries");
        OptionRange.within(command, 1, MAX_RATE, "--lag-rate");
        OptionRange.within(command, 1, MAX_SECONDS, "--lag-seconds");
    }

    /**
     * Runs the benchmarks.
     *
     * @param records the length of the journal from which a store is built.
     */
    Map<String, Map<String, Object>> measure(final Path disk, final long records) {
        final Map<String, Map<String, Object>> figures = new LinkedHashMap<>();
        try (StoreBenchmark trial = new StoreBenchmark(disk, records)) {
            figures.put("storeTakes", trial.take());
            try (StoreQueries asked = trial.queries()) {
                figures.put("queryOutcome", asked.outcomes(queries).described("perSecond"));
                figures.put("queryOrder", asked.ordersById(queries).described("perSecond"));
                figures.put("queryClientOrderId", asked.ordersByClientId(queries).described("perSecond"));
            }
        }
        figures.put("storeLag", lag(disk));
        return figures;
    }

    private Map<String, Object> lag(final Path disk) {
        try (StoreLag lag = new StoreLag(disk, lagRate, lagSeconds)) {
            final Map<String, Object> figures = new LinkedHashMap<>();
            figures.put("commandsPerSecondAsked", lagRate);
            figures.putAll(lag.measure().described("commandsPerSecond"));
            return figures;
        }
    }
}
