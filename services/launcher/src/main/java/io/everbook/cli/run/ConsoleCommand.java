package io.everbook.cli.run;

import io.everbook.cli.support.ExitCode;
import io.everbook.cli.support.ListenAddress;
import io.everbook.cli.support.Report;
import io.everbook.console.Console;
import io.everbook.console.ConsoleConfig;
import io.everbook.console.PerpetualsDetail;
import io.everbook.site.SiteConfig;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;

/** {@code everbook console} runs the monitoring server until the process is stopped. */
@Command(name = "console", description = "Serve Prometheus metrics, health checks and a status page for the cluster.")
public final class ConsoleCommand implements Callable<Integer> {
    @Option(names = "--config", paramLabel = "FILE", required = true,
        description = "Configuration file of the site on this host. Repeat the option if the host has several sites.")
    private List<Path> configs;

    @Option(names = "--listen", paramLabel = "[IP:]PORT", defaultValue = "127.0.0.1:" + ConsoleConfig.PORT,
        converter = ListenAddress.class,
            description = "HTTP address to listen on. There is no authentication (default: ${DEFAULT-VALUE}).")
    private InetSocketAddress listen;

    @Option(names = "--host", paramLabel = "IP",
        description = "Local IP address on which to receive responses (default: the address of the site in --config).")
    private String host;

    @Option(names = "--gateway", paramLabel = "[IP:]PORT", converter = ListenAddress.class,
        description = "The --metrics address of a gateway to show on the page. Repeat the option for each gateway.")
    private List<InetSocketAddress> gateways = new ArrayList<>();

    @Option(names = "--history", paramLabel = "[IP:]PORT", converter = ListenAddress.class,
        description = "The --metrics address of the history writer, whose lag the page then shows.")
    private List<InetSocketAddress> historyWriters = new ArrayList<>();

    @Option(names = "--perpetuals", paramLabel = "DETAIL", defaultValue = "MARKETS",
        description = "What to show of perpetual futures: OFF, MARKETS, or POSITIONS to add any account's positions"
            + " (default: ${DEFAULT-VALUE}).")
    private PerpetualsDetail perpetuals;

    @Mixin
    private Report report;

    /** Creates an instance for the command-line parser. */
    public ConsoleCommand() {
    }

    @Override
    public Integer call() throws InterruptedException {
        final ConsoleConfig config = new ConsoleConfig().listen(listen).host(host).perpetuals(perpetuals);
        configs.forEach(file -> config.site(SiteConfig.load(file)));
        gateways.forEach(config::gateway);
        historyWriters.forEach(config::historyWriter);
        try (Console console = Console.launch(config)) {
            Runtime.getRuntime().addShutdownHook(new Thread(console::close, "console-close"));
            report.line("READY http://%s:%d/", listen.getHostString(), console.port());
            report.field("port", console.port()).end();
            new CountDownLatch(1).await();
            return ExitCode.DONE;
        }
    }
}
