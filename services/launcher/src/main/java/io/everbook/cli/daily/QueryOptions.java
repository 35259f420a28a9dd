package io.everbook.cli.daily;

import io.everbook.cli.admin.SiteOptions;
import io.everbook.cli.support.ExitCode;
import io.everbook.cli.support.OwnCredentials;
import io.everbook.cli.support.Report;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

import java.util.function.BiConsumer;

/** A mixin for commands that only read the leader's state. */
final class QueryOptions {
    @Mixin
    private SiteOptions sites;

    @Mixin
    private OwnCredentials credentials;

    @Mixin
    private Report report;

    @Option(names = "--as-session", paramLabel = "ID", description = "Ignored, because a lookup needs no session.")
    private Integer session;

    int run(final BiConsumer<Lookup, Report> query) {
        try (Lookup lookup = new Lookup(sites.state(credentials))) {
            query.accept(lookup, report);
            report.field("sequence", lookup.state().sequence()).end();
        }
        return ExitCode.DONE;
    }
}
