package io.everbook.testkit.bench.cluster;

import io.everbook.cli.support.ExitCode;
import io.everbook.cli.support.OptionRange;
import io.everbook.cli.support.Report;
import io.everbook.testkit.bench.support.FreshMemory;
import io.everbook.testkit.bench.support.Machine;
import io.everbook.testkit.measure.StallReport;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

import java.io.IOException;
import java.util.Map;
import java.util.concurrent.Callable;

/**
 * Implements {@code everbook bench replication}. In alternating rounds, it compares three sites with a bare Aeron
 * Cluster echo service that has the same settings and payload sizes.
 *
 *
 * <p>Both receive pre-encoded messages over one raw cluster connection. Throughput is measured with a fixed number of
 * commands in flight. Round trips are measured at a fixed rate, from the intended send time to the last event.
 *
 *
 * <p>The exchange batches commands that are due together, as with
 * {@link io.everbook.client.ClientConfig#batching(boolean)}, and batches their events. The echo never batches.
 * {@code throughputRatioOneByOne} is the ratio when the exchange also receives one message per command.
 *
 *
 * <p>Further measurements cover the throughput with a reader process on each journal, the cost and wake-up latency of
 * idle sites, and the failover time as in {@code bench failover}.
 */
@Command(
    name = "replication",
    description = "Compare three sites with a bare Aeron Cluster echo service that has the same settings and payload"
        + " sizes.")
public final class ReplicationCommand implements Callable<Integer> {
    @Spec
    private CommandSpec spec;

    @Mixin
    private Report report;

    @Option(names = "--rounds", paramLabel = "N", defaultValue = "5",
        description = "Number of rounds; each measures the exchange and the echo (default: ${DEFAULT-VALUE}).")
    private int rounds;

    @Option(names = "--warm-up", paramLabel = "SECONDS", defaultValue = "30",
        description = "Seconds of warm-up load before a measurement (default: ${DEFAULT-VALUE}).")
    private double warmUpSeconds;

    @Option(names = "--seconds", paramLabel = "SECONDS", defaultValue = "6",
        description = "Seconds per throughput measurement; round trips are measured for four times as long (default:"
            + " ${DEFAULT-VALUE}).")
    private double seconds;

    @Option(names = "--window", paramLabel = "N", defaultValue = "256",
        description = "Commands in flight while throughput is measured (default: ${DEFAULT-VALUE}).")
    private int window;

    @Option(names = "--rate", paramLabel = "N", defaultValue = "1000",
        description = "Commands per second while round trips are measured (default: ${DEFAULT-VALUE}).")
    private int rate;

    @Option(names = "--quiet", paramLabel = "SECONDS", defaultValue = "60",
        description = "Seconds for which to measure the CPU usage of idle sites (default: ${DEFAULT-VALUE}).")
    private double quietSeconds;

    @Option(names = "--kills", paramLabel = "N", defaultValue = "50",
        description = "Number of leader kills for the failover measurement (default: ${DEFAULT-VALUE}).")
    private int kills;

    @Option(names = "--default-kills", paramLabel = "N", defaultValue = "1",
        description = "Number of leader kills with Aeron's default timers (default: ${DEFAULT-VALUE}).")
    private int defaultKills;

    @Option(names = "--console", description = "Only compare the throughput with and without a console.")
    private boolean console;

    /**
     * Creates the command.
     */
    public ReplicationCommand() {
    }

    @Override
    public Integer call() throws IOException {
        OptionRange.positive(spec, "--rounds", "--seconds", "--window", "--rate");
        OptionRange.within(spec, 0, Integer.MAX_VALUE, "--warm-up", "--quiet", "--kills", "--default-kills");
        Machine.describe(report);
        FreshMemory.touch();
        final ReplicationSettings settings =
            new ReplicationSettings(rounds, warmUpSeconds, seconds, window, rate, Map.of());
        try (StallReport stalls = new StallReport()) {
            if (console) {
                new ConsoleCost(settings, report).run();
            } else {
                compare(settings);
            }
            stalls.addTo(report);
        }
        report.end();
        return ExitCode.DONE;
    }

    private void compare(final ReplicationSettings settings) throws IOException {
        new ReplicationRounds(settings, report).run();
        if (quietSeconds > 0) {
            new IdleBenchmark(report).run(quietSeconds);
        }
        new FailoverTable(report, rate, FailoverTable.STEADY_MS, Map.of(), null).measure(kills, 0, defaultKills);
    }
}
