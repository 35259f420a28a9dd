package io.everbook.cli.cluster;

import io.everbook.cli.support.ExitCode;
import io.everbook.cli.support.Report;
import io.everbook.cli.support.Table;
import io.everbook.cli.support.Table.Tone;
import io.everbook.site.Difference;
import io.everbook.site.SiteConfig;
import io.everbook.site.SiteStatuses;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;

/** {@code everbook config check} predicts the effect of restarting a site with a configuration file. */
@Command(name = "config", description = "Check a configuration file against the running cluster.")
public final class ConfigCommand {
    private static final long TIMEOUT_NS = TimeUnit.SECONDS.toNanos(3);

    public ConfigCommand() {
    }

    @Command(description = "Compare a configuration file with the running sites before you restart a site with it."
        + " Exits with 1 if the site would be refused or the exchange would stop.")
    int check(
        @Option(names = "--config", paramLabel = "FILE", required = true,
            description = "The site's new configuration file.") final Path file,
        @Option(names = "--host", paramLabel = "IP",
            description =
                "Local IP address on which to receive responses (default: the address of the site in"
                + " --config).") final String host,
        @Mixin final Report report) {
        final SiteConfig config = SiteConfig.load(file);
        final RestartPreview restart =
            new RestartPreview(config, SiteStatuses.ask(config, host == null ? config.host() : host, TIMEOUT_NS));
        print(restart.differences(), report);
        restart.notes().forEach(note -> report.line("%s", note));
        restart.obstacles().forEach(obstacle -> report.line("NO: %s", obstacle));
        final boolean isSafe = restart.obstacles().isEmpty();
        report.line(isSafe ? "%s can be restarted with this file" : "do not restart %s with this file", config.name());
        report.field("site", config.name()).field("notes", restart.notes()).field("obstacles", restart.obstacles())
            .field("safe", isSafe).end();
        return isSafe ? ExitCode.DONE : ExitCode.CHECK_FAILED;
    }

    private static void print(final List<Difference> differences, final Report report) {
        report.field("differences", differences);
        if (!differences.isEmpty()) {
            final Table table = new Table("key", "in the file", "site", "running value", "may differ");
            differences.forEach(each -> table.row(each.isAllowed() ? Tone.GOOD : Tone.BAD, each.key(),
                Objects.toString(each.here(), "-"), each.site(), Objects.toString(each.there(), "-"),
                each.isAllowed() ? "during a rolling restart" : "no"));
            table.print(report);
        }
    }
}
