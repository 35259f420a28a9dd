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

/**
 * {@code everbook replace}: sites come, go and move while the exchange runs.
 */
@Command(name = "replace",
    description = "Replaces, adds or removes sites while the exchange runs. Run again, it goes on where it was."
        + " Exit 1: a step wasn't taken, and it says why.")
public final class ReplaceCommand implements Callable<Integer> {
    @Option(names = "--config", paramLabel = "FILE", required = true, description = "Any site's properties file.")
    private Path config;

    @Option(names = "--site", paramLabel = "NAME", split = ",", description = "The sites that leave.")
    private List<String> leaving = List.of();

    @Option(names = "--with", paramLabel = "NAME@IP:PORT", split = ",",
        description = "The sites that come; a standby by its name alone. One that leaves too moves to that address.")
    private List<String> coming = List.of();

    @Option(names = "--keep", description = "Those that leave stay as standbys: the way back.")
    private boolean keep;

    @Option(names = "--standby", description = "Those that come get no vote.")
    private boolean standby;

    @Option(names = "--wait", paramLabel = "SECONDS", defaultValue = "600",
        description = "For a new site to start, and again to catch up; default ${DEFAULT-VALUE}.")
    private long waitSeconds;

    @Option(names = "--reason", paramLabel = "TEXT", defaultValue = "everbook replace",
        description = "Why; stands in the log, for 'everbook audit'.")
    private String reason;

    @Option(names = "--host", paramLabel = "IP",
        description = "This machine's address, for the answers; default: that of the configuration's site.")
    private String host;

    @Mixin
    private OwnCredentials credentials;

    @Mixin
    private Report report;

    /**
     * Creates the command.
     */
    public ReplaceCommand() {
    }

    @Override
    public Integer call() {
        final SiteChange change = new SiteChange(reason).keep(keep).asStandbys(standby);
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
            report.field("members", members).line("done: %s vote", String.join(", ", members));
        });
    }

    private Replacement replacement() {
        if (leaving.isEmpty() && coming.isEmpty()) {
            throw new EverbookException("name the sites that leave with --site, or those that come with --with");
        }
        final Replacement replacement =
            new Replacement(SiteConfig.load(config)).waitFor(Duration.ofSeconds(waitSeconds));
        Optional.ofNullable(host).ifPresent(replacement::host);
        return credentials.areGiven() ? replacement.person(credentials.read()) : replacement;
    }
}
