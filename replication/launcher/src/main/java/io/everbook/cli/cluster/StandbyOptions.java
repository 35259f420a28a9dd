package io.everbook.cli.cluster;

import io.everbook.api.EverbookException;
import io.everbook.cli.support.ExitCode;
import io.everbook.cli.support.OwnCredentials;
import io.everbook.cli.support.Report;
import io.everbook.site.SiteConfig;
import io.everbook.standby.Drill;
import io.everbook.standby.Standby;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

import java.nio.file.Path;
import java.util.Optional;

/**
 * A mixin of orders to a standby: which, from where, by whom and why.
 */
final class StandbyOptions {
    @Option(names = "--config", paramLabel = "FILE", required = true,
        description = "The properties file of the site that is meant; a member's means the standby with the right.")
    private Path config;

    @Option(names = "--site", paramLabel = "NAME", description = "The site that is meant, whoever's the file is.")
    private String site;

    @Option(names = "--host", paramLabel = "IP",
        description = "This machine's address, for the answer; default: that of the configuration's site.")
    private String host;

    @Option(names = "--reason", paramLabel = "TEXT", description = "Why; stands in the log, for 'everbook audit'.")
    private String reason;

    @Mixin
    private OwnCredentials credentials;

    String reason() {
        if (reason == null || reason.isBlank()) {
            throw new EverbookException("why? Give a --reason, which stands in the log");
        }
        return reason;
    }

    Standby standby() {
        final Standby standby = new Standby(SiteConfig.load(config));
        Optional.ofNullable(site).ifPresent(standby::site);
        Optional.ofNullable(host).ifPresent(standby::host);
        return credentials.areGiven() ? standby.person(credentials.read()) : standby;
    }

    Drill drill(final int session) {
        if (site != null) {
            throw new EverbookException("a drill runs where the standby is, with its file: leave --site out");
        }
        final Drill drill = new Drill(SiteConfig.load(config));
        return credentials.areGiven() ? drill.operator(credentials.text().split(":", 2)[1], session) : drill;
    }

    /** A site's refusal is a check that failed, and no wrong use. */
    static int attempt(final Report report, final Runnable order) {
        try {
            order.run();
            report.field("done", true).end();
            return ExitCode.DONE;
        } catch (final EverbookException refused) {
            report.line("not done: %s", refused.getMessage());
            report.field("done", false).field("refused", refused.getMessage()).end();
            return ExitCode.CHECK_FAILED;
        }
    }
}
