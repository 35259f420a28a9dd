package io.everbook.cli.daily;

import io.everbook.api.DefineChannel;
import io.everbook.api.EverbookException;
import io.everbook.cli.admin.AdminCommandRunner;
import io.everbook.site.query.StateClient;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code everbook channel} lists, suspends and restores the channels of wallet services. */
@Command(name = "channel", synopsisSubcommandLabel = "COMMAND",
    description = "List, suspend or restore the channels of wallet services.")
public final class ChannelCommand {
    public ChannelCommand() {
    }

    @Command(name = "list", description = "List the channels with their states.")
    int list(@Mixin final QueryOptions query) {
        return query.run((lookup, report) -> {
            final ResultTable table = new ResultTable(">channel", ">session", "state", ">lastEntry");
            lookup.rows("channels", "").forEach(row ->
                table.row(row.integer("id"), row.integer("session"), row.text("state"), row.number("lastEntry")));
            table.print(report, "channels");
        });
    }

    @Command(name = "suspend", description = "Stop a channel's new withdrawals, so that no other channel waits for it.")
    int suspend(
        @Parameters(paramLabel = "CHANNEL", description = "Id of the channel.") final int channel,
        @Mixin final AdminCommandRunner runner) {
        return runner.step("suspend channel " + channel, definition(runner, channel).suspended(true)).run();
    }

    @Command(name = "restore", description = "Return a suspended channel to service.")
    int restore(
        @Parameters(paramLabel = "CHANNEL", description = "Id of the channel.") final int channel,
        @Mixin final AdminCommandRunner runner) {
        return runner.step("restore channel " + channel, definition(runner, channel).suspended(false)).run();
    }

    private static DefineChannel definition(final AdminCommandRunner runner, final int channel) {
        try (StateClient state = runner.state()) {
            return state.rows("channels", "").stream().filter(row -> row.integer("id") == channel).findFirst()
                .map(row -> new DefineChannel().channel(channel).custodySession(row.integer("session"))).orElseThrow(
                    () -> new EverbookException("there is no channel " + channel + "; see 'everbook channel list'"));
        }
    }
}
