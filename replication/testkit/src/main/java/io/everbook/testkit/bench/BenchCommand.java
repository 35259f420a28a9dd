package io.everbook.testkit.bench;

import io.everbook.testkit.verify.gateway.GatewayBenchCommand;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/**
 * {@code everbook bench}: the benchmarks, one subcommand each.
 */
@Command(
    name = "bench",
    description = "Run benchmarks against their baselines.",
    subcommands = {
        EngineBenchCommand.class, FailoverCommand.class, GatewayBenchCommand.class, JournalBenchCommand.class,
        OpeningBenchCommand.class, ReplicationCommand.class, ScaleCommand.class, SnapshotCommand.class})
public final class BenchCommand implements Runnable {
    @Spec
    private CommandSpec spec;

    /**
     * Creates the command.
     */
    public BenchCommand() {
    }

    @Override
    public void run() {
        throw new ParameterException(spec.commandLine(), "Specify the benchmark to run.");
    }
}
