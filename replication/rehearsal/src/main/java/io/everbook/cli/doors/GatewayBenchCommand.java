package io.everbook.cli.doors;

import io.everbook.cli.ExitCode;
import io.everbook.cli.OptionRange;
import io.everbook.cli.Report;
import io.everbook.cli.trial.Cleanup;
import io.everbook.cli.trial.StallReport;
import io.everbook.cli.trial.TrialParts;
import io.everbook.cli.trial.Workspace;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

import java.util.concurrent.Callable;

/**
 * {@code everbook bench gateway}: what the doors cost.
 */
@Command(
    name = "gateway",
    description =
        "Round trips through both doors beside the client library's, with three sites. Then one gateway of an "
        + "embedded exchange: its rates, and its memory with a thousand connections and during a long resend.")
public final class GatewayBenchCommand implements Callable<Integer> {
    private enum Part { SITES, EMBEDDED }

    @Spec
    private CommandSpec spec;

    @Mixin
    private Report report;

    @Option(names = "--only", paramLabel = "PART", description = "${COMPLETION-CANDIDATES}; both if not given.")
    private Part only;

    @Option(names = "--rounds", defaultValue = "5", description = "Of round trips, by turns (${DEFAULT-VALUE}).")
    private int rounds;

    @Option(names = "--orders", defaultValue = "500000",
        description = "Through each door; they bring twice as many reports (${DEFAULT-VALUE}).")
    private int orders;

    /**
     * For picocli.
     */
    public GatewayBenchCommand() {
    }

    @Override
    public Integer call() {
        OptionRange.positive(spec, "--rounds", "--orders");
        final Workspace workspace = new Workspace("bench-gateway", null);
        try (Cleanup cleanup = new Cleanup(workspace); StallReport stalls = new StallReport()) {
            if (only != Part.EMBEDDED) {
                try (Providers providers = new Providers(workspace, TrialParts.measuredSiteJava())) {
                    cleanup.alsoClose(providers);
                    RoundTrips.measure(providers, rounds, report);
                }
            }
            if (only != Part.SITES) {
                DoorLoad.measure(workspace.disk(), orders, report);
            }
            stalls.addTo(report);
        }
        workspace.removeTemporary();
        report.end();
        return ExitCode.DONE;
    }
}
