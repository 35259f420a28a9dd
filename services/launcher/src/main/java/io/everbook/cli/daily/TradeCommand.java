package io.everbook.cli.daily;

import io.everbook.api.BustTrade;
import io.everbook.cli.admin.AdminCommandRunner;
import io.everbook.client.query.Row;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code everbook trade} busts a trade or corrects its price. */
@Command(name = "trade", synopsisSubcommandLabel = "COMMAND",
    description = "Bust a recent trade, or correct its price.")
public final class TradeCommand {
    private static final String TRADE = "Id of the trade within the instrument.";

    public TradeCommand() {
    }

    @Command(name = "bust", description = "Cancel a trade, and return its money and fees. The orders are not restored.")
    int bust(
        @Parameters(paramLabel = "INSTRUMENT", description = Lookup.INSTRUMENT) final String instrument,
        @Parameters(paramLabel = "TRADE", description = TRADE) final long trade,
        @Mixin final AdminCommandRunner runner) {
        final Row found = find(runner, instrument);
        return runner.step("bust trade " + trade + " of " + Lookup.label(found),
            new BustTrade().instrument(found.integer("id")).bust(trade)).run();
    }

    @Command(name = "correct", description = "Change the price of a trade, and move the difference in money and fees.")
    int correct(
        @Parameters(paramLabel = "INSTRUMENT", description = Lookup.INSTRUMENT) final String instrument,
        @Parameters(paramLabel = "TRADE", description = TRADE) final long trade,
        @Parameters(paramLabel = "PRICE", description = "Correct price, such as 100.05.") final String price,
        @Mixin final AdminCommandRunner runner) {
        final Row found = find(runner, instrument);
        final long units = DecimalText.parse("PRICE", price, found.integer("priceDecimals"));
        return runner.step("correct trade " + trade + " of " + Lookup.label(found) + " to " + price,
            new BustTrade().instrument(found.integer("id")).correct(trade, units)).run();
    }

    private static Row find(final AdminCommandRunner runner, final String instrument) {
        try (Lookup lookup = new Lookup(runner.state())) {
            return lookup.find("instrument", instrument);
        }
    }
}
