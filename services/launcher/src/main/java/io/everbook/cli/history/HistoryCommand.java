package io.everbook.cli.history;

import io.everbook.cli.support.ExitCode;
import io.everbook.cli.support.MetricsOptions;
import io.everbook.cli.support.Report;
import io.everbook.console.MetricsServer;
import io.everbook.history.HistoryConfig;
import io.everbook.history.HistoryWriter;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

import java.nio.file.Path;
import java.util.concurrent.Callable;

/** {@code everbook history} writes a cluster's history to a database until the process is stopped. */
@Command(name = "history", description = "Write orders, trades, postings and candles to PostgreSQL or SQLite.",
    subcommands = ExportCommand.class)
public final class HistoryCommand implements Callable<Integer> {
    @Spec
    private CommandSpec spec;

    @Option(names = "--config", paramLabel = "FILE", description = "Configuration file of the history writer.")
    private Path config;

    @Mixin
    private MetricsOptions metrics;

    @Mixin
    private Report report;

    public HistoryCommand() {
    }

    @Override
    public Integer call() {
        if (config == null) {
            throw new ParameterException(spec.commandLine(), "Missing required option: '--config=FILE'");
        }
        try (HistoryWriter writer = HistoryWriter.launch(HistoryConfig.load(config));
            MetricsServer server = metrics.serve(
                address -> HistoryMetrics.serve(address, writer::status, writer::isRetentionFailing))) {
            Runtime.getRuntime().addShutdownHook(new Thread(writer::close, "history-close"));
            if (server != null) {
                report.line("METRICS port=%d", server.port());
            }
            if (writer.awaitReady()) {
                report.line("READY sequence=%d", writer.status().sequence());
            }
            writer.awaitEnd();
            report.field("config", config.toString()).field("rows", writer.status().rows()).end();
            return ExitCode.DONE;
        }
    }
}
