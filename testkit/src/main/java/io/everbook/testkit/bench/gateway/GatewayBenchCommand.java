package io.everbook.testkit.bench.gateway;

import io.everbook.cli.support.ExitCode;
import io.everbook.cli.support.OptionRange;
import io.everbook.cli.support.Report;
import io.everbook.testkit.measure.StallReport;
import io.everbook.testkit.process.Cleanup;
import io.everbook.testkit.process.RunComponents;
import io.everbook.testkit.process.Workspace;
import io.everbook.testkit.verify.gateway.Providers;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

import java.util.concurrent.Callable;

/** {@code everbook bench gateway}: the latency, throughput, memory and start time of a gateway. */
@Command(
    name = "gateway",
    description =
        "Compare FIX, WebSocket and binary round-trip times with those of the Java client on three sites, and the"
        + " gateway's CPU time per order. Then measure one"
        + " gateway on an embedded exchange: its throughput, and its memory with 1,000 connections and during a long"
        + " resend. With '--only start', measure its start time with a short and a long journal. With '--only logons',"
        + " measure 1,000 simultaneous FIX logons. With '--only retail', compare its throughput with and without many"
        + " customers, idle user streams and market data subscribers. With '--only streams', do so with the subscribers"
        + " alone, and compare their delays with those of a bare Netty broadcast.")
public final class GatewayBenchCommand implements Callable<Integer> {
    private enum Part { SITES, EMBEDDED, START, LOGONS, RETAIL, STREAMS }

    @Spec
    private CommandSpec spec;

    @Mixin
    private Report report;

    @Option(names = "--only", paramLabel = "PART",
        description = "Run only one part: ${COMPLETION-CANDIDATES} (default: SITES and EMBEDDED).")
    private Part only;

    @Option(names = "--rounds", paramLabel = "N", defaultValue = "5",
        description = "Number of measurements or restarts (default: ${DEFAULT-VALUE}).")
    private int rounds;

    @Option(names = "--orders", paramLabel = "N", defaultValue = "500000",
        description = "Orders per protocol; each causes two reports (default: ${DEFAULT-VALUE}).")
    private int orders;

    @Option(names = "--records", paramLabel = "N", defaultValue = "1000000",
        description = "With '--only start': records in the short journal; the long journal has ten times as many"
            + " (default: ${DEFAULT-VALUE}).")
    private int records;

    @Option(names = "--customers", paramLabel = "N", defaultValue = "100000",
        description = "With '--only retail': customers. There are a tenth as many user streams, and a hundredth as"
            + " many subscribers, also with '--only streams' (default: ${DEFAULT-VALUE}).")
    private int customers;

    @Option(names = "--trades", paramLabel = "N", defaultValue = "2",
        description = "With '--only retail' or '--only streams': trades per 100 requests, up to 50"
            + " (default: ${DEFAULT-VALUE}).")
    private int trades;

    /** For picocli. */
    public GatewayBenchCommand() {
    }

    @Override
    public Integer call() {
        OptionRange.positive(spec, "--rounds", "--orders", "--records");
        OptionRange.within(spec, 100, 1_000_000, "--customers");
        OptionRange.within(spec, 0, RetailGateway.BURST / 2, "--trades");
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
                GatewayStartBench.measure(workspace, records, rounds, report);
            }
            if (only == Part.LOGONS) {
                LogonBenchmark.measure(workspace.disk(), report);
            }
            if (only == Part.RETAIL) {
                new RetailBenchmark(report, customers, rounds, orders, trades).measure(workspace);
            }
            if (only == Part.STREAMS) {
                passes = new RetailBenchmark(report, customers, rounds, orders, trades).measureStreams(workspace);
            }
            stalls.addTo(report);
        }
        workspace.removeTemporary();
        report.end();
        return passes ? ExitCode.DONE : ExitCode.CHECK_FAILED;
    }
}
