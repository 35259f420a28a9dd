package io.everbook.testkit.bench.cluster;

import io.everbook.cli.support.ExitCode;
import io.everbook.cli.support.OptionRange;
import io.everbook.cli.support.Report;
import io.everbook.testkit.measure.StallReport;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.Callable;

/**
 * Implements {@code everbook bench failover}. It measures the failover time with a timer profile and with Aeron
 * Cluster's default timers, or checks for spurious elections under load.
 */
@Command(
    name = "failover",
    description = "Repeatedly kill the leader of three sites and measure the failover time.")
public final class FailoverCommand implements Callable<Integer> {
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
        description = "Commands per second (default: ${DEFAULT-VALUE}).")
    private int rate;

    @Option(names = "--steady", paramLabel = "MS",
        description = "Milliseconds of trading before each kill (default: ${DEFAULT-VALUE}).")
    private long steadyMs = FailoverTable.STEADY_MS;

    @Option(names = "--set", paramLabel = "KEY=VALUE",
        description = "Set a configuration property, such as timers.profile, on every site.")
    private Map<String, String> settings = new HashMap<>();

    @Option(names = "--dir", paramLabel = "DIR",
        description = "Directory in which to keep the sites' files (default: a temporary directory).")
    private Path directory;

    @Option(names = "--calm", paramLabel = "MINUTES",
        description = "Instead of killing leaders, run at full load for this many minutes and fail if an election"
            + " occurs.")
    private double calmMinutes;

    /**
     * Creates the command.
     */
    public FailoverCommand() {
    }

    @Override
    public Integer call() {
        OptionRange.positive(spec, "--rate");
        OptionRange.within(spec, 0, Integer.MAX_VALUE, "--kills", "--default-kills", "--moves", "--steady", "--calm");
        int elections = 0;
        try (StallReport stalls = new StallReport()) {
            if (calmMinutes > 0) {
                elections = new StabilityBenchmark(report, settings).run(calmMinutes);
            } else {
                new FailoverTable(report, rate, steadyMs, settings, directory).measure(kills, moves, defaultKills);
            }
            stalls.addTo(report);
        }
        report.end();
        return elections == 0 ? ExitCode.DONE : ExitCode.CHECK_FAILED;
    }
}
