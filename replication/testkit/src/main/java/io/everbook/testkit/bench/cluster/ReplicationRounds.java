package io.everbook.testkit.bench.cluster;

import io.everbook.cli.support.Progress;
import io.everbook.cli.support.Report;
import io.everbook.testkit.bench.support.Script;
import io.everbook.testkit.bench.support.ScriptDryRun;
import io.everbook.testkit.demo.FailoverRun;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.ToDoubleBiFunction;

/**
 * Runs and reports the rounds of the replication benchmark. The exchange and the echo take turns to go first.
 */
final class ReplicationRounds {
    private static final double THOUSANDTHS = 1_000;
    private static final int MAX_ELECTIONS = 3;
    private final ReplicationSettings settings;
    private final Report report;
    private final List<RoundResult> echoes = new ArrayList<>();
    private final List<RoundResult> exchanges = new ArrayList<>();
    private int elections;

    ReplicationRounds(final ReplicationSettings settings, final Report report) {
        this.settings = settings;
        this.report = report;
    }

    /** Runs the rounds and reports the results. */
    void run() {
        final List<byte[]> block = Script.block();
        final ScriptDryRun rehearsal = new ScriptDryRun();
        final int[] answerLengths = rehearsal.answerLengths(block);
        describe(block, rehearsal.eventCount(), answerLengths);
        try (LoadDriver driver = new LoadDriver(); Progress progress = Progress.of("rounds", 2L * settings.rounds())) {
            final MeasuredCluster echo = MeasuredCluster.echo(settings, driver.aeron(), block, answerLengths);
            final MeasuredCluster exchange = MeasuredCluster.exchange(settings, driver.aeron(), block);
            for (int round = 0; round < settings.rounds(); round++) {
                measure(round % 2 == 0, echo, exchange, progress);
                tell(round);
            }
        }
        conclude();
    }

    private void measure(
        final boolean echoFirst, final MeasuredCluster echo, final MeasuredCluster exchange, final Progress progress) {
        for (final boolean first : new boolean[] {true, false}) {
            if (first == echoFirst) {
                echoes.add(measure(echo));
            } else {
                exchanges.add(measure(exchange));
            }
            progress.at(echoes.size() + (long) exchanges.size());
        }
    }

    /** Repeats a measurement that an election has interrupted. */
    private RoundResult measure(final MeasuredCluster side) {
        while (true) {
            try {
                return side.measure();
            } catch (final ElectionException ex) {
                if (++elections > MAX_ELECTIONS * settings.rounds()) {
                    throw ex;
                }
            }
        }
    }

    private void describe(final List<byte[]> block, final long events, final int... answerLengths) {
        final Map<String, Object> flow = new LinkedHashMap<>();
        final double commands = block.size();
        flow.put("commandBytes", rounded(block.stream().mapToInt(bytes -> bytes.length).sum() / commands));
        flow.put("answerBytes", rounded(java.util.Arrays.stream(answerLengths).sum() / commands));
        flow.put("eventsPerCommand", rounded(events / commands));
        flow.put("window", settings.window());
        flow.put("rate", settings.rate());
        report.field("flow", flow);
        report.line("Both sides average %s bytes per command and %s bytes per response (%s events)",
            flow.get("commandBytes"), flow.get("answerBytes"), flow.get("eventsPerCommand"));
        report.line("The exchange receives commands that are due together in batches, as with ClientConfig.batching,");
        report.line("except in the column 'unbatched'. The echo always receives one message per command.");
        report.line("%5s %23s %24s %17s %17s", "", "commands/s, " + settings.window() + " in flight",
            "p50 at " + settings.rate() + "/s, µs", "unbatched", "with readers");
        report.line("%5s %8s %8s %6s %9s %8s %6s %10s %6s %10s %6s", "round", "echo", "exchange", "ratio", "echo",
            "exchange", "ratio", "exchange", "ratio", "exchange", "ratio");
    }

    private void tell(final int round) {
        final RoundResult echo = echoes.get(round);
        final RoundResult exchange = exchanges.get(round);
        report.line("%5d %8.0f %8.0f %6.2f %9.0f %8.0f %6.2f %10.0f %6.2f %10.0f %6.2f", round + 1, echo.throughput(),
            exchange.throughput(), exchange.throughput() / echo.throughput(), echo.p50Us(), exchange.p50Us(),
            exchange.p50Us() / echo.p50Us(), exchange.oneByOne(), exchange.oneByOne() / echo.throughput(),
            exchange.withReaders(), exchange.withReaders() / echo.throughput());
    }

    private void conclude() {
        conclude("throughputRatio", (exchange, echo) -> exchange.throughput() / echo.throughput());
        conclude("p50Ratio", (exchange, echo) -> exchange.p50Us() / echo.p50Us());
        conclude("p99Ratio", (exchange, echo) -> exchange.p99Us() / echo.p99Us());
        conclude("p999Ratio", (exchange, echo) -> exchange.p999Us() / echo.p999Us());
        conclude("throughputRatioOneByOne", (exchange, echo) -> exchange.oneByOne() / echo.throughput());
        conclude("throughputRatioWithReaders", (exchange, echo) -> exchange.withReaders() / echo.throughput());
        report.line("%-28s %s", "leader, µs a command", exchanges.get(exchanges.size() - 1).stages());
        report.line("%-28s %s", "the echo's leader", echoes.get(echoes.size() - 1).stages());
        report.field("elections", elections);
        report.line("%-28s %d (measurements repeated)", "elections without a fault", elections);
        final List<Object> rounds = new ArrayList<>();
        for (int i = 0; i < echoes.size(); i++) {
            rounds.add(Map.of("echo", echoes.get(i).described(), "exchange", exchanges.get(i).described()));
        }
        report.field("rounds", rounds);
    }

    private void conclude(final String key, final ToDoubleBiFunction<RoundResult, RoundResult> ratio) {
        final double[] ratios = new double[echoes.size()];
        for (int i = 0; i < ratios.length; i++) {
            ratios[i] = ratio.applyAsDouble(exchanges.get(i), echoes.get(i));
        }
        final double median = rounded(FailoverRun.median(ratios));
        report.field(key, median);
        report.line("%-28s %.3f", key, median);
    }

    private static double rounded(final double value) {
        return Math.round(value * THOUSANDTHS) / THOUSANDTHS;
    }
}
