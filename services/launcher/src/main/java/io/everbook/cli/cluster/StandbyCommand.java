package io.everbook.cli.cluster;

import io.everbook.cli.support.Report;
import io.everbook.site.generation.PromotionBlocker;
import io.everbook.standby.Standby;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

import java.util.List;

/** {@code everbook standby} transfers the promotion right, or overrides the members' wait for a standby. */
@Command(name = "standby",
    description = "Transfer the promotion right, or let members start while a standby is unreachable.")
public final class StandbyCommand {
    public StandbyCommand() {
    }

    @Command(description = "Transfer the promotion right from the designated standby to another standby.")
    int pass(
        @Mixin final StandbyOptions options,
        @Option(names = "--to", paramLabel = "NAME", required = true,
            description = "Standby that receives the promotion right.") final String to,
        @Option(names = "--force",
            description = "Transfer without the current holder. Use this only if the holder is permanently lost."
                + " Warning: " + PromotionBlocker.RISK + ".")
        final boolean force,
        @Mixin final Report report) {
        final String reason = options.reason();
        final Standby standby = options.standby();
        return StandbyOptions.attempt(report, () -> {
            standby.passRight(to, reason, force);
            report.field("heir", to).line("%s now has the promotion right", to);
        });
    }

    @Command(description = "Let members resume after a cold start without a standby's confirmation that it was not"
        + " promoted. If it was promoted, this causes a split brain. Also lets a new exchange elect a leader without"
        + " one of its members; above logic version 1, clients still wait for that member. The request goes to every"
        + " waiting member, whichever site --config or --site selects.")
    int override(@Mixin final StandbyOptions options, @Mixin final Report report) {
        final String reason = options.reason();
        final Standby standby = options.standby();
        return StandbyOptions.attempt(report, () -> {
            final List<String> members = standby.override(reason);
            report.field("members", members).line("override accepted by %s", String.join(", ", members));
        });
    }
}
