package io.everbook.testkit.verify.gateway;

import io.everbook.cli.support.ExitCode;
import io.everbook.cli.support.OptionRange;
import io.everbook.cli.support.Report;
import io.everbook.testkit.measure.StallReport;
import io.everbook.testkit.process.Cleanup;
import io.everbook.testkit.process.RunComponents;
import io.everbook.testkit.process.Workspace;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

import java.util.concurrent.Callable;

/**
 * {@code everbook bench gateway}: the latency, throughput, memory and start time of a gateway.
 */
@Command(
    name = "gateway",
    description =
        "Round trips through both doors beside the client library's, with three sites. Then one gateway of an "
        + "embedded exchange: its rates, and its memory with a thousand connections and during a long resend. "
        + "With --only start: the start time of a gateway with a short and a long journal. "
        + "With --only logons: the time for 1,000 FIX sessions to log on at once.")
public final class GatewayBenchCommand implements Callable<Integer> {
    private enum Part { SITES, EMBEDDED, START, LOGONS }

    @Spec
    private CommandSpec spec;

    @Mixin
    private Report report;

    @Option(names = "--only", paramLabel = "PART",
        description = "${COMPLETION-CANDIDATES}; by default SITES and EMBEDDED.")
    private Part only;

    @Option(names = "--rounds", defaultValue = "5", description = "Of round trips or restarts (${DEFAULT-VALUE}).")
    private int rounds;

    @Option(names = "--orders", defaultValue = "500000",
        description = "Through each door; they bring twice as many reports (${DEFAULT-VALUE}).")
    private int orders;

    @Option(names = "--records", defaultValue = "1000000",
        description = "With --only start: the length of the short journal; the long one has ten times as many "
            + "(${DEFAULT-VALUE}).")
    private int records;

    /**
     * For picocli.
     */
    public GatewayBenchCommand() {
    }

    @Override
    public Integer call() {
        OptionRange.positive(spec, "--rounds", "--orders", "--records");
        boolean passes = true;
        final Workspace workspace = new Workspace("bench-gateway", null);
        try (Cleanup cleanup = new Cleanup(workspace); StallReport stalls = new StallReport()) {
            if (only == null || only == Part.SITES) {
                try (Providers providers = new Providers(workspace, RunComponents.measuredSiteJava())) {
                    cleanup.alsoClose(providers);
                    RoundTrips.measure(providers, rounds, report);
                }
            }
            if (only == null || only == Part.EMBEDDED) {
                GatewayLoad.measure(workspace.disk(), orders, report);
            }
            if (only == Part.START) {
                passes = GatewayStartBench.measure(workspace, records, rounds, report);
            }
            if (only == Part.LOGONS) {
                LogonBenchmark.measure(workspace.disk(), report);
            }
            stalls.addTo(report);
        }
        workspace.removeTemporary();
        report.end();
        return passes ? ExitCode.DONE : ExitCode.CHECK_FAILED;
    }
}
