package io.everbook.cli.daily;

import io.everbook.api.EverbookException;
import io.everbook.cli.admin.AdminCommandRunner;
import io.everbook.client.query.Row;
import io.everbook.perpetuals.PerpetualCommands;
import io.everbook.perpetuals.Perpetuals;
import io.everbook.perpetuals.PriceEntry;
import io.everbook.protocol.Reason;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

import java.util.Set;
import java.util.concurrent.TimeUnit;

/** {@code everbook perpetual} does the work on perpetual futures that the venue file does not cover. */
@Command(name = "perpetual", synopsisSubcommandLabel = "COMMAND",
    description = "Show, fund, price or settle perpetual futures. The venue file lists them.")
public final class PerpetualCommand {
    public PerpetualCommand() {
    }

    @Command(name = "show", description = "Show the perpetuals and the insurance funds, or an account's positions.")
    int show(
        @Option(names = "--account", paramLabel = "ACCOUNT", description = Lookup.ACCOUNT) final String account,
        @Mixin final QueryOptions query) {
        return query.run((lookup, report) -> {
            final PerpetualTables tables = new PerpetualTables(lookup);
            if (account == null) {
                tables.markets().print(report, "perpetuals");
                report.line("");
                tables.funds().print(report, "funds");
            } else {
                tables.positions(lookup.find("account", account).integer("id")).print(report, "positions");
            }
        });
    }

    @Command(name = "fund", description = "Transfer money to the insurance fund.")
    int fund(
        @Parameters(index = "0", paramLabel = "AMOUNT", description = TransferOptions.AMOUNT) final String amount,
        @Parameters(index = "1", paramLabel = "ASSET", description = TransferOptions.ASSET) final String asset,
        @Option(names = "--from", paramLabel = "ACCOUNT", required = true,
            description = "Account to debit, which may be 'fees' or 'corrections'.") final String from,
        @Mixin final TransferOptions transfer) {
        return transfer.send(from, Integer.toString(Perpetuals.FUND_ACCOUNT), amount, asset);
    }

    @Command(name = "price",
        description = "Send one price, through a session with the role PRICES. It is fresh for max-age only.")
    int price(
        @Parameters(index = "0", paramLabel = "INSTRUMENT", description = Lookup.INSTRUMENT) final String symbol,
        @Parameters(index = "1", paramLabel = "INDEX", description = "Decimal index price.") final String index,
        @Option(names = "--mark", paramLabel = "PRICE", description = "Mark price, for mark-mode 'given'.")
        final String mark,
        @Option(names = "--sources", paramLabel = "N", split = ",", required = true,
            description = "The sources to send it as, from 0 to 7.") final Set<Integer> sources,
        @Mixin final AdminCommandRunner runner) {
        final Row instrument = find(runner, symbol);
        final long indexUnits = parsePrice("INDEX", index, instrument);
        final long markUnits = mark == null ? 0 : parsePrice("--mark", mark, instrument);
        for (final int source : sources) {
            if (source < 0 || source >= PerpetualCommands.MAX_SOURCES) {
                throw new EverbookException("--sources has " + source + "; expected numbers from 0 to 7");
            }
            runner.lateStep("send " + index + " for " + Lookup.label(instrument) + " as source " + source,
                () -> PerpetualCommands.setPrices(source, new PriceEntry(instrument.integer("id"), indexUnits,
                    markUnits, TimeUnit.MILLISECONDS.toNanos(System.currentTimeMillis()))));
        }
        return runner.explain(Reason.NOT_AUTHORISED, "--as-session must have the role PRICES").run();
    }

    @Command(name = "end-pause", description = "Let liquidations resume before the grace after an outage has ended.")
    int endPause(
        @Parameters(paramLabel = "INSTRUMENT", description = Lookup.INSTRUMENT) final String symbol,
        @Mixin final AdminCommandRunner runner) {
        final Row instrument = find(runner, symbol);
        return runner.step("end the pause of " + Lookup.label(instrument),
            PerpetualCommands.endPause(instrument.integer("id"))).run();
    }

    @Command(name = "allow-withdrawals",
        description = "Allow withdrawals of an asset even while a loss may be uncovered.")
    int allowWithdrawals(
        @Parameters(paramLabel = "ASSET", description = TransferOptions.ASSET) final String asset,
        @Option(names = "--end", description = "End the override, which otherwise stays in force.") final boolean ends,
        @Mixin final AdminCommandRunner runner) {
        try (Lookup lookup = new Lookup(runner.state())) {
            runner.step((ends ? "end the override of" : "allow") + " withdrawals of " + asset,
                PerpetualCommands.overrideWithdrawals(lookup.find("asset", asset).integer("id"), !ends));
        }
        return runner.run();
    }

    @Command(name = "settle", description = "Close all positions of a halted perpetual at one price. This is final.")
    int settle(
        @Parameters(index = "0", paramLabel = "INSTRUMENT", description = Lookup.INSTRUMENT) final String symbol,
        @Parameters(index = "1", paramLabel = "PRICE", description = "Decimal settlement price.") final String price,
        @Mixin final AdminCommandRunner runner) {
        final Row instrument = find(runner, symbol);
        return runner.step("start settling " + Lookup.label(instrument) + " at " + price,
            PerpetualCommands.settleFinally(instrument.integer("id"), parsePrice("PRICE", price, instrument)))
            .explain(Reason.WRONG_STATE, "it must be halted first, and can be settled only once").run();
    }

    private static Row find(final AdminCommandRunner runner, final String symbol) {
        try (Lookup lookup = new Lookup(runner.state())) {
            final Row instrument = lookup.find("instrument", symbol);
            if (!PerpetualTables.isPerpetual(instrument)) {
                throw new EverbookException(symbol + " is not a perpetual; see 'everbook perpetual show'");
            }
            return instrument;
        }
    }

    private static long parsePrice(final String what, final String text, final Row instrument) {
        final long price = DecimalText.parse(what, text, instrument.integer("priceDecimals"));
        if (price < 1 || price > instrument.number("maxPrice")) {
            throw new EverbookException(what + " is " + text + "; expected more than 0 and at most "
                + DecimalText.price(instrument, instrument.number("maxPrice")));
        }
        return price;
    }
}
