package io.everbook.testkit.bench;

import io.everbook.cli.support.ExitCode;
import io.everbook.cli.support.OptionRange;
import io.everbook.cli.support.Report;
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
 * {@code everbook bench replication}: three sites with matching and journal beside a bare Aeron Cluster echo with the
 * same settings and as many payload bytes both ways, in alternating rounds.
 *
 * <p>The load is the same on both sides: one bare connection of Aeron's cluster client, which sends what was encoded
 * beforehand. Throughput is counted with a fixed number of commands in flight, round trips are timed at a steady rate
 * from the instant each command was due to its last event.
 *
 * <p>One thing differs, since it is the exchange's own: commands that may be sent at the same instant share a message,
 * as those of its client do with {@link io.everbook.client.ClientConfig#batching(boolean)}, and the events of several
 * commands do on the way back. The echo has one message a command both ways, as a user of Aeron Cluster has who builds
 * nothing of the kind. {@code throughputRatioOneByOne} is the ratio with one message a command to the exchange too.
 *
 * <p>The readers of the last figure are a process beside each site that reads and verifies its journal as it grows.
 * Then the sites rest, which shows what they cost for nothing, and how soon the first command after is answered. At
 * last the leader is killed again and again, as {@code bench failover} does.
 */
@Command(
    name = "replication",
    description = "Compares three sites with a bare Aeron Cluster echo of the same settings and payload.")
public final class ReplicationCommand implements Callable<Integer> {
    @Spec
    private CommandSpec spec;

    @Mixin
    private Report report;

    @Option(names = "--rounds", defaultValue = "5", description = "Rounds of both sides (${DEFAULT-VALUE}).")
    private int rounds;

    @Option(names = "--warm-up", defaultValue = "30",
        description = "Seconds of load before a measurement (${DEFAULT-VALUE}).")
    private double warmUpSeconds;

    @Option(names = "--seconds", defaultValue = "6",
        description = "Seconds of each measurement, four times as many for round trips (${DEFAULT-VALUE}).")
    private double seconds;

    @Option(names = "--window", defaultValue = "256",
        description = "Commands in flight, for the throughput (${DEFAULT-VALUE}).")
    private int window;

    @Option(names = "--rate", defaultValue = "1000",
        description = "Commands a second, for the round trips (${DEFAULT-VALUE}).")
    private int rate;

    @Option(names = "--quiet", defaultValue = "60",
        description = "Seconds without a command, to see what sites at rest cost (${DEFAULT-VALUE}).")
    private double quietSeconds;

    @Option(names = "--kills", defaultValue = "50",
        description = "Kills of the leader, for the failover table (${DEFAULT-VALUE}).")
    private int kills;

    @Option(names = "--default-kills", defaultValue = "1",
        description = "The same with Aeron's default timers (${DEFAULT-VALUE}).")
    private int defaultKills;

    @Option(names = "--console", description = "In place of all that: the throughput with a console beside without.")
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
