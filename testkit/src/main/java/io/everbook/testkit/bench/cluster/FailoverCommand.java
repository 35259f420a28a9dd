package io.everbook.testkit.bench.cluster;

import io.everbook.api.EverbookException;
import io.everbook.cli.support.ExitCode;
import io.everbook.cli.support.OptionRange;
import io.everbook.cli.support.Report;
import io.everbook.testkit.bench.cluster.NetworkCluster.Network;
import io.everbook.testkit.bench.cluster.NetworkCluster.Setup;
import io.everbook.testkit.fault.network.VirtualNetwork;
import io.everbook.testkit.measure.StallReport;
import io.everbook.testkit.process.ReleasedBuild;
import io.everbook.testkit.process.RunComponents;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.stream.Stream;

/**
 * Implements {@code everbook bench failover}. It measures the failover time with a timer profile and with Aeron
 * Cluster's default timers, or checks for spurious elections under load. On a virtual network, it also measures the
 * silent loss of a host and another build.
 */
@Command(
    name = "failover",
    description = "Repeatedly kill the leader of three sites and measure the failover time.")
public final class FailoverCommand implements Callable<Integer> {
    private static final int CALM_RATE = 200;

    @Spec
    private CommandSpec spec;

    @Mixin
    private Report report;

    @Option(names = "--kills", paramLabel = "N", defaultValue = "50",
        description = "Number of leader kills (default: ${DEFAULT-VALUE}).")
    private int kills;

    @Option(names = "--default-kills", paramLabel = "N", defaultValue = "1",
        description = "Number of leader kills with Aeron's default timers (default: ${DEFAULT-VALUE}).")
    private int defaultKills;

    @Option(names = "--moves", paramLabel = "N", defaultValue = "10",
        description = "Number of planned switchovers (default: ${DEFAULT-VALUE}).")
    private int moves;

    @Option(names = "--rate", paramLabel = "N", defaultValue = "1000",
        description = "Commands per second (default: ${DEFAULT-VALUE}, or " + CALM_RATE + " with --calm on the map).")
    private int rate;

    @Option(names = "--steady", paramLabel = "MS",
        description = "Milliseconds of trading before each kill (default: ${DEFAULT-VALUE}).")
    private long steadyMs = FailoverTable.STEADY_MS;

    @Option(names = "--set", paramLabel = "KEY=VALUE",
        description = "Set a configuration property, such as timers.profile, on every site of this build.")
    private Map<String, String> settings = new HashMap<>();

    @Option(names = "--dir", paramLabel = "DIR",
        description = "Directory in which to keep the sites' files (default: a temporary directory).")
    private Path directory;

    @Option(names = "--calm", paramLabel = "MINUTES",
        description = "Instead of killing leaders, run at full load for this many minutes and fail if an election"
            + " occurs. With --network map, run at a moderate rate and pause members for up to the safe limit.")
    private double calmMinutes;

    @Option(names = "--network", paramLabel = "lan|map", split = ",",
        description = "Instead of loopback, use virtual networks: lan has no delay, and map is the realistic map. This"
            + " requires root, and omits the switchovers and Aeron's default timers.")
    private List<String> networks = List.of();

    @Option(names = "--losses", paramLabel = "N", defaultValue = "0",
        description = "With --network: number of silent losses of the leader's host (default: ${DEFAULT-VALUE}).")
    private int losses;

    @Option(names = "--against", paramLabel = "JAR",
        description = "With --network: also measure the sites and clients of another build's everbook.jar. On the map,"
            + " its sites use the fastest fixed timer profile that is safe there.")
    private Path against;

    @Option(names = "--seed", paramLabel = "SEED", defaultValue = "1",
        description = "Seed for the pauses of --calm on the map (default: ${DEFAULT-VALUE}).")
    private long seed;

    public FailoverCommand() {
    }

    @Override
    public Integer call() {
        OptionRange.positive(spec, "--rate");
        OptionRange.within(spec, 0, Integer.MAX_VALUE, "--kills", "--default-kills", "--moves", "--steady", "--calm",
            "--losses");
        final List<Network> chosen = checkedNetworks();
        final StepLog progress = new StepLog(spec.commandLine().getErr());
        int elections = 0;
        try (StallReport stalls = new StallReport(!chosen.isEmpty())) {
            if (calmMinutes > 0 && chosen.isEmpty()) {
                elections = new StabilityBenchmark(report, settings).run(calmMinutes);
            } else if (calmMinutes > 0) {
                final int calmRate = spec.commandLine().getParseResult().hasMatchedOption("--rate") ? rate : CALM_RATE;
                elections = NetworkCluster.measure(new Setup(Network.MAP, null, calmRate, settings, directory),
                    cluster -> new CalmOnMap(seed, report, progress).run(cluster, calmMinutes));
            } else if (!chosen.isEmpty()) {
                final OutageComparison comparison = new OutageComparison(kills, losses, steadyMs, report, progress);
                chosen.forEach(network -> report.field(
                    network.label(), comparison.run(new Setup(network, null, rate, settings, directory), against)));
            } else {
                new FailoverTable(report, rate, steadyMs, settings, directory).measure(kills, moves, defaultKills);
            }
            stalls.addTo(report);
        }
        report.end();
        return elections == 0 ? ExitCode.DONE : ExitCode.CHECK_FAILED;
    }

    private List<Network> checkedNetworks() {
        final List<Network> chosen =
            Stream.of(Network.values()).filter(network -> networks.contains(network.label())).toList();
        require(chosen.size() == networks.size(), "--network is " + networks + "; expected lan, map or both");
        require(losses == 0 && against == null || !chosen.isEmpty() && calmMinutes == 0,
            "--losses and --against require --network, and cannot be combined with --calm");
        require(calmMinutes == 0 || !chosen.contains(Network.LAN), "--calm runs on loopback or with --network map");
        require(against == null || ReleasedBuild.siteJava(RunComponents.siteJava(), against).isPresent(),
            "--against must be an everbook.jar, not " + against);
        if (!chosen.isEmpty() && VirtualNetwork.unavailable() != null) {
            throw new EverbookException("--network cannot run on this host: " + VirtualNetwork.unavailable());
        }
        return chosen;
    }

    private void require(final boolean holds, final String otherwise) {
        if (!holds) {
            throw new ParameterException(spec.commandLine(), otherwise);
        }
    }
}
