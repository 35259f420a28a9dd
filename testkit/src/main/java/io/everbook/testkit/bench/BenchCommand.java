package io.everbook.testkit.bench;

import io.everbook.testkit.bench.cluster.ClusterCommand;
import io.everbook.testkit.bench.cluster.FailoverCommand;
import io.everbook.testkit.bench.cluster.ReplicationCommand;
import io.everbook.testkit.bench.cluster.VenueBenchCommand;
import io.everbook.testkit.bench.engine.EngineBenchCommand;
import io.everbook.testkit.bench.engine.PipelineBenchCommand;
import io.everbook.testkit.bench.exchange.ExchangeBenchCommand;
import io.everbook.testkit.bench.gateway.GatewayBenchCommand;
import io.everbook.testkit.bench.history.HistoryBenchCommand;
import io.everbook.testkit.bench.journal.JournalBenchCommand;
import io.everbook.testkit.bench.journal.OpeningBenchCommand;
import io.everbook.testkit.bench.scale.ReconcileBenchCommand;
import io.everbook.testkit.bench.scale.ScaleCommand;
import io.everbook.testkit.bench.snapshot.SnapshotCommand;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** {@code everbook bench}: the benchmarks, one subcommand each. */
@Command(
    name = "bench",
    description = "Run benchmarks against their baselines.",
    subcommands = {
        ClusterCommand.class, EngineBenchCommand.class,
        ExchangeBenchCommand.class, FailoverCommand.class, GatewayBenchCommand.class,
        HistoryBenchCommand.class, JournalBenchCommand.class, OpeningBenchCommand.class, PipelineBenchCommand.class,
        ReplicationCommand.class, ReconcileBenchCommand.class, ScaleCommand.class, SnapshotCommand.class,
        VenueBenchCommand.class})
public final class BenchCommand implements Runnable {
    @Spec
    private CommandSpec spec;

    public BenchCommand() {
    }

    @Override
    public void run() {
        throw new ParameterException(spec.commandLine(), "Specify the benchmark to run.");
    }
}
