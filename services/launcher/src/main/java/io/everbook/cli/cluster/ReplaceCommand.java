package io.everbook.cli.cluster;

import io.everbook.api.EverbookException;
import io.everbook.cli.support.OwnCredentials;
import io.everbook.cli.support.Report;
import io.everbook.site.SiteConfig;
import io.everbook.site.SiteMember;
import io.everbook.standby.Replacement;
import io.everbook.standby.SiteChange;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;

/** {@code everbook replace} adds, removes and moves sites while the exchange runs. */
@Command(name = "replace",
    description = "Replace, add or remove sites while the exchange runs. Exits with 1 if a step fails; run the same"
        + " command again to resume.")
public final class ReplaceCommand implements Callable<Integer> {
    @Option(names = "--config", paramLabel = "FILE", required = true, description = "Configuration file of any site.")
    private Path config;

    @Option(names = "--site", paramLabel = "NAME", split = ",", description = "Sites to remove.")
    private List<String> leaving = List.of();

    @Option(names = "--with", paramLabel = "NAME@IP:PORT", split = ",",
        description = "Sites to add. Give an existing standby by its name only. A site that is also named in --site"
            + " moves to the new address.")
    private List<String> coming = List.of();

    @Option(names = "--keep", description = "Keep the removed sites as standbys, so that you can roll back.")
    private boolean keep;

    @Option(names = "--standby", description = "Add the new sites as standbys instead of voting members.")
    private boolean standby;

    @Option(names = "--force",
        description = "Remove the standby with the promotion right even if it does not respond. Never promote it"
            + " afterwards.")
    private boolean force;

    @Option(names = "--wait", paramLabel = "SECONDS", defaultValue = "600",
        description = "Timeout for a new site to start, and again for it to catch up (default: ${DEFAULT-VALUE}).")
    private long waitSeconds;

    @Option(names = "--reason", paramLabel = "TEXT", defaultValue = "everbook replace",
        description = "Reason for the change. It is recorded in the log and shown by 'everbook audit'.")
    private String reason;

    @Option(names = "--host", paramLabel = "IP",
        description = "Local IP address on which to receive responses (default: the address of the site in --config).")
    private String host;

    @Mixin
    private OwnCredentials credentials;

    @Mixin
    private Report report;

    public ReplaceCommand() {
    }

    @Override
    public Integer call() {
        final SiteChange change = new SiteChange(reason).keep(keep).asStandbys(standby).force(force);
        leaving.forEach(change::without);
        coming.forEach(change::with);
        final List<String> steps = new ArrayList<>();
        final Replacement replacement = replacement().progress(line -> {
            steps.add(line);
            report.line("%s", line);
        });
        report.field("steps", steps);
        return StandbyOptions.attempt(report, () -> {
            final List<String> members = replacement.run(change).stream().map(SiteMember::name).toList();
            report.field("members", members).line("done: the voting members are %s", String.join(", ", members));
        });
    }

    private Replacement replacement() {
        if (leaving.isEmpty() && coming.isEmpty()) {
            throw new EverbookException("specify sites to remove (--site) or sites to add (--with)");
        }
        final Replacement replacement =
            new Replacement(SiteConfig.load(config)).waitFor(Duration.ofSeconds(waitSeconds));
        Optional.ofNullable(host).ifPresent(replacement::host);
        return credentials.areGiven() ? replacement.person(credentials.read()) : replacement;
    }
}
