package io.everbook.cli.cluster;

import io.everbook.cli.support.Report;
import io.everbook.site.generation.PromotionBlocker;
import io.everbook.standby.Standby;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

import java.util.List;

/**
 * {@code everbook standby}: the two decisions about standbys that promote none.
 */
@Command(name = "standby", description = "Passes the right to be promoted on, or starts members without standbys.")
public final class StandbyCommand {
    /**
     * Creates the command.
     */
    public StandbyCommand() {
    }

    @Command(description = "Has the standby with the right to be promoted pass it on.")
    int pass(
        @Mixin final StandbyOptions options,
        @Option(names = "--to", paramLabel = "NAME", required = true, description = "That gets it.") final String to,
        @Option(names = "--force",
            description = "The one that has it is gone for good; else " + PromotionBlocker.RISK + ".")
        final boolean force,
        @Mixin final Report report) {
        final String reason = options.reason();
        final Standby standby = options.standby();
        return StandbyOptions.attempt(report, () -> {
            standby.passRight(to, reason, force);
            report.field("heir", to).line("%s has the right to be promoted", to);
        });
    }

    @Command(description = "Lets members that started cold go on, though a standby hasn't said that it wasn't"
        + " promoted. If it was, there are two exchanges.")
    int override(@Mixin final StandbyOptions options, @Mixin final Report report) {
        final String reason = options.reason();
        final Standby standby = options.standby();
        return StandbyOptions.attempt(report, () -> {
            final List<String> members = standby.override(reason);
            report.field("members", members).line("%s go on", String.join(", ", members));
        });
    }
}
