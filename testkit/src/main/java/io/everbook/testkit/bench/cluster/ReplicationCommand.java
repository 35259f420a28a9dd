package io.everbook.testkit.bench.cluster;

import io.everbook.cli.support.ExitCode;
import io.everbook.cli.support.OptionRange;
import io.everbook.cli.support.Report;
import io.everbook.client.connection.Mtu;
import io.everbook.testkit.bench.cluster.NetworkCluster.Network;
import io.everbook.testkit.bench.cluster.NetworkCluster.Setup;
import io.everbook.testkit.bench.support.FreshMemory;
import io.everbook.testkit.bench.support.Machine;
import io.everbook.testkit.measure.StallReport;
import io.everbook.testkit.process.JavaCommand;
import io.everbook.testkit.process.ReleasedBuild;
import io.everbook.testkit.process.RunComponents;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

import java.io.IOException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.Callable;

/**
 * Implements {@code everbook bench replication}. In alternating rounds, it compares three sites with a bare Aeron
 * Cluster echo service that has the same settings, and optionally with three sites of another build. Further
 * measurements cover idle sites, the failover time, and the latency on the realistic map.
 * {@code docs/internals/benchmarks.md} describes the method.
 */
@Command(
    name = "replication",
    description = "Compare three sites with a bare Aeron Cluster that echoes batches, and with another build.")
public final class ReplicationCommand implements Callable<Integer> {
    @Spec
    private CommandSpec spec;

    @Mixin
    private Report report;

    @Option(names = "--rounds", paramLabel = "N", defaultValue = "2",
        description = "Number of rounds; each measures every side once (default: ${DEFAULT-VALUE}).")
    private int rounds;

    @Option(names = "--warm-up", paramLabel = "SECONDS", defaultValue = "20",
        description = "Seconds of warm-up load before a measurement (default: ${DEFAULT-VALUE}).")
    private double warmUpSeconds;

    @Option(names = "--seconds", paramLabel = "SECONDS", defaultValue = "3",
        description = "Seconds per throughput measurement (default: ${DEFAULT-VALUE}).")
    private double seconds;

    @Option(names = "--latency-seconds", paramLabel = "SECONDS", defaultValue = "4",
        description = "Seconds per measurement of round trips; 0 omits it (default: ${DEFAULT-VALUE}).")
    private double latencySeconds;

    @Option(names = "--window", paramLabel = "N", defaultValue = "2048",
        description = "Commands in flight while throughput is measured (default: ${DEFAULT-VALUE}).")
    private int window;

    @Option(names = "--rate", paramLabel = "N", defaultValue = "1000",
        description = "Commands per second while round trips are measured (default: ${DEFAULT-VALUE}).")
    private int rate;

    @Option(names = "--quiet", paramLabel = "SECONDS", defaultValue = "5",
        description = "Seconds for which to measure the CPU usage of idle sites (default: ${DEFAULT-VALUE}).")
    private double quietSeconds;

    @Option(names = "--kills", paramLabel = "N", defaultValue = "3",
        description = "Number of leader kills for the failover measurement (default: ${DEFAULT-VALUE}).")
    private int kills;

    @Option(names = "--default-kills", paramLabel = "N", defaultValue = "1",
        description = "Number of leader kills with Aeron's default timers (default: ${DEFAULT-VALUE}).")
    private int defaultKills;

    @Option(names = "--against", paramLabel = "JAR",
        description = "Also measure three sites of another build's everbook.jar, at its default MTU.")
    private Path against;

    @Option(names = "--mtu", paramLabel = "N",
        description = "MTU in bytes of the log and the clients, for this build and the echo (default: " + Mtu.DEFAULT
            + ").")
    private Integer mtu;

    @Option(names = "--set", paramLabel = "KEY=VALUE",
        description = "Set a configuration property, such as durability, on every side in the rounds.")
    private Map<String, String> sites = new LinkedHashMap<>();

    @Option(names = "--brief",
        description = "Omit the measurements without batching, with readers, of idle sites, of failovers and on the"
            + " map.")
    private boolean brief;

    @Option(names = "--no-echo", description = "Omit the echo.")
    private boolean noEcho;

    @Option(names = "--console", description = "Only compare the throughput with and without a console.")
    private boolean console;

    @Option(names = "--map-seconds", paramLabel = "SECONDS", defaultValue = "15",
        description = "Seconds for which to time orders and the safe mark on the realistic map, which requires root; 0"
            + " omits it (default: ${DEFAULT-VALUE}).")
    private double mapSeconds;

    @Option(names = "--map", description = "Only measure on the realistic map.")
    private boolean onlyMap;

    public ReplicationCommand() {
    }

    @Override
    public Integer call() throws IOException {
        OptionRange.positive(spec, "--rounds", "--seconds", "--window", "--rate");
        OptionRange.within(spec, 0, Integer.MAX_VALUE, "--warm-up", "--quiet", "--kills", "--default-kills",
            "--latency-seconds", "--map-seconds");
        if (onlyMap) {
            OptionRange.positive(spec, "--map-seconds");
        }
        if (mtu != null) {
            OptionRange.within(spec, Mtu.MIN, Mtu.MAX, "--mtu");
            sites.put(ReplicationSettings.LOG_MTU, mtu.toString());
            sites.put(ReplicationSettings.CLIENT_MTU, mtu.toString());
        }
        final JavaCommand other = against == null ? null
            : ReleasedBuild.siteJava(RunComponents.measuredSiteJava(), against).orElseThrow(() ->
                new ParameterException(spec.commandLine(), "--against must be an everbook.jar, not " + against));
        Machine.describe(report);
        final StepLog progress = new StepLog(spec.commandLine().getErr());
        if (!onlyMap) {
            progress.accept("touching free memory");
            FreshMemory.touch();
        }
        boolean hasRun = true;
        final ReplicationSettings settings =
            new ReplicationSettings(rounds, warmUpSeconds, seconds, window, rate, sites, latencySeconds, !brief);
        try (StallReport stalls = new StallReport(onlyMap)) {
            if (onlyMap) {
                hasRun = measureMap(progress);
            } else if (console) {
                new ConsoleCost(settings, report).run();
            } else {
                compare(settings, other, progress);
            }
            stalls.addTo(report);
        }
        if (!onlyMap && !console && !brief && mapSeconds > 0) {
            measureMap(progress);
        }
        report.end();
        return hasRun ? ExitCode.DONE : ExitCode.NOT_ABLE;
    }

    private boolean measureMap(final StepLog progress) {
        progress.accept("the realistic map");
        return new MapLatency(warmUpSeconds, mapSeconds, report)
            .run(new Setup(Network.MAP, null, rate, sites, null), against);
    }

    private void compare(final ReplicationSettings settings, final JavaCommand other, final StepLog progress) {
        new ReplicationRounds(settings, !noEcho, other, report, progress).run();
        if (!brief && quietSeconds > 0) {
            progress.accept("idle sites");
            new IdleBenchmark(report).run(quietSeconds);
        }
        if (!brief && (kills > 0 || defaultKills > 0)) {
            progress.accept("failovers");
            new FailoverTable(report, rate, FailoverTable.STEADY_MS, Map.of(), null).measure(kills, 0, defaultKills);
        }
    }
}
