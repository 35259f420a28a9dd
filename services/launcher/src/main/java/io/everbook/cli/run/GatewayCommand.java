package io.everbook.cli.run;

import io.everbook.cli.support.ExitCode;
import io.everbook.cli.support.MetricsOptions;
import io.everbook.cli.support.Report;
import io.everbook.console.MetricsServer;
import io.everbook.gateway.Gateway;
import io.everbook.gateway.GatewayConfig;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

import java.nio.file.Path;
import java.util.concurrent.Callable;

/** {@code everbook gateway} runs a FIX and JSON gateway until the process is stopped. */
@Command(name = "gateway", description = "Run a FIX and JSON gateway that connects to the cluster.")
public final class GatewayCommand implements Callable<Integer> {
    @Option(names = "--config", paramLabel = "FILE", required = true,
        description = "Configuration file of the gateway.")
    private Path config;

    @Mixin
    private MetricsOptions metrics;

    @Mixin
    private Report report;

    public GatewayCommand() {
    }

    @Override
    public Integer call() {
        try (Gateway gateway = Gateway.launch(GatewayConfig.load(config));
            MetricsServer server = metrics.serve(address -> GatewayMetrics.serve(address, gateway::status,
                gateway::limitsUsed, gateway.requests(), gateway.certificateExpiry().orElse(null)))) {
            Runtime.getRuntime().addShutdownHook(new Thread(gateway::drain, "gateway-drain"));
            if (server != null) {
                report.line("METRICS port=%d", server.port());
            }
            gateway.awaitReady();
            report.line("READY fix=%d json=%d sequence=%d", gateway.fixPort(), gateway.jsonPort(),
                gateway.status().sequence());
            gateway.awaitEnd();
            report.field("config", config.toString()).field("sequence", gateway.status().sequence()).end();
            return ExitCode.DONE;
        }
    }
}
