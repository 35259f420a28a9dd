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

/** A mixin with the target site, local address, credentials and reason of an admin request. */
final class StandbyOptions {
    @Option(names = "--config", paramLabel = "FILE", required = true,
        description = "Configuration file of the target site. A member's file selects the standby that has the"
            + " promotion right.")
    private Path config;

    @Option(names = "--site", paramLabel = "NAME",
        description = "Target site, instead of the one that --config selects.")
    private String site;

    @Option(names = "--host", paramLabel = "IP",
        description = "Local IP address on which to receive responses (default: the address of the site in --config).")
    private String host;

    @Option(names = "--reason", paramLabel = "TEXT",
        description = "Reason for the change, required except in a drill. It is recorded in the log and shown by"
            + " 'everbook audit'.")
    private String reason;

    @Mixin
    private OwnCredentials credentials;

    String reason() {
        if (reason == null || reason.isBlank()) {
            throw new EverbookException("--reason is required; it is recorded in the log");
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
            throw new EverbookException("--drill cannot be combined with --site; run the drill on the standby's host"
                + " with the standby's configuration file");
        }
        final Drill drill = new Drill(SiteConfig.load(config));
        return credentials.areGiven() ? drill.operator(credentials.text().split(":", 2)[1], session) : drill;
    }

    /** Runs a request, and reports a site's refusal as a failed check instead of a usage error. */
    static int attempt(final Report report, final Runnable request) {
        try {
            request.run();
            report.field("done", true).end();
            return ExitCode.DONE;
        } catch (final EverbookException refused) {
            report.line("not done: %s", refused.getMessage());
            report.field("done", false).field("refused", refused.getMessage()).end();
            return ExitCode.CHECK_FAILED;
        }
    }
}
