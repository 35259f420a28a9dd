package io.everbook.cli.run;

import io.everbook.api.EverbookException;
import io.everbook.cli.support.ListenAddress;
import io.everbook.cli.support.Report;
import io.everbook.console.MetricsServer;
import io.everbook.logging.Log;
import io.everbook.site.Site;
import io.everbook.site.SiteBeginning;
import io.everbook.site.SiteConfig;
import io.everbook.site.SiteSeed;
import io.everbook.site.aeron.driver.DriverSpace;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.concurrent.Callable;

/** {@code everbook site} runs one site until the process is stopped, and prints a line at each state change. */
@Command(
    name = "site",
    description = "Run a site: a voting member or a standby.")
public final class SiteCommand implements Callable<Integer> {
    private final SiteHealth health = new SiteHealth();

    @Option(names = "--config", paramLabel = "FILE", required = true, description = "Configuration file of the site.")
    private Path config;

    @Option(names = "--seed-from", paramLabel = "PEER",
        description = "Copy the state from this ready site first, after a disk loss or when this site is superseded."
            + " The data directory must be empty or belong to an earlier generation, whose files are kept as evidence.")
    private String peer;

    @Option(names = "--begin-with", paramLabel = "DIR",
        description = "At the cluster's first start, import the embedded exchange in this directory, such as that of"
            + " 'everbook serve'. Give every member a copy of the same directory.")
    private Path beginning;

    @Option(names = "--health", paramLabel = "[IP:]PORT", converter = ListenAddress.class,
        defaultValue = "${env:EVERBOOK_HEALTH}",
        description = "Serve /health/live and /health/ready at this address. The default IP is 127.0.0.1 (default: the"
            + " environment variable EVERBOOK_HEALTH, or no server).")
    private InetSocketAddress healthAddress;

    @Mixin
    private Report report;

    public SiteCommand() {
    }

    @Override
    public Integer call() {
        final MetricsServer server =
            healthAddress == null ? null : health.serve(healthAddress, System.getenv("EVERBOOK_HEALTH_FILE"));
        try (server) {
            return prepareAndRun();
        }
    }

    private int prepareAndRun() {
        if (beginning != null) {
            final SiteConfig site = SiteConfig.load(config);
            DriverSpace.require(site);
            SiteBeginning.prepare(site, beginning);
        }
        if (peer != null) {
            SiteSeed.prepare(SiteConfig.load(config), peer);
        }
        int exitCode = run();
        while (peer != null) {
            seedAfterFork();
            exitCode = run();
        }
        report.field("config", config.toString()).field("exitCode", exitCode).end();
        return exitCode;
    }

    /** Sets {@link #peer} if the site has ended because an operator has chosen another branch of the history. */
    private int run() {
        peer = null;
        return Site.runUntilAbandoned(config, health::follow, chosen -> peer = chosen);
    }

    private void seedAfterFork() {
        try {
            SiteSeed.prepare(SiteConfig.load(config), peer);
        } catch (final EverbookException ex) {
            Log.of(Site.class).warn("the site stays superseded: " + ex.getMessage());
        }
    }
}
