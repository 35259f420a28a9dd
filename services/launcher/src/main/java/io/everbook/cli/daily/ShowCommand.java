package io.everbook.cli.daily;

import io.everbook.api.EverbookException;
import io.everbook.client.query.Row;
import io.everbook.engine.OperatorView;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/** {@code everbook show} looks up the leader's live state. */
@Command(name = "show", synopsisSubcommandLabel = "COMMAND",
    description = "Look up an order, an account, a balance or a book in the running exchange.")
public final class ShowCommand {
    public ShowCommand() {
    }

    @Command(name = "order", description = "Show an order. One that has ended needs a site with the outcomes reader.")
    int order(
        @Parameters(paramLabel = "ORDER", description = "The exchange's order id.") final String id,
        @Option(names = "--session", paramLabel = "ID",
            description = "Treat ORDER as a client order id of this session.") final Integer session,
        @Mixin final QueryOptions query) {
        return query.run((lookup, report) -> OrderTables.find(lookup, id, session).printOne(report));
    }

    @Command(name = "orders", description = "List the open orders of a participant, a session or an account.")
    int orders(@Mixin final OrderFilter filter, @Mixin final QueryOptions query) {
        return query.run((lookup, report) ->
            OrderTables.open(lookup, lookup.rows("orders", filter.argument(lookup))).print(report, "orders"));
    }

    @Command(name = "account", description = "Show an account's participant, kill switch, balances and positions.")
    int account(
        @Parameters(paramLabel = "ACCOUNT", description = Lookup.ACCOUNT) final String account,
        @Mixin final QueryOptions query) {
        return query.run((lookup, report) -> {
            final Row found = lookup.find("account", account);
            new ResultTable("account", "name", "participant", "killSwitch", "closingOnly").row(
                found.integer("id"), found.text("name"),
                Lookup.label(lookup.find("participant", found.text("participant"))),
                Boolean.parseBoolean(found.text("enabled")) ? "off" : "on", ClosingOnlyCommand.stateOf(found))
                .printOne(report);
            report.line("");
            balances(lookup, lookup.rows("balances", found.text("id"))).print(report, "balances");
            final ResultTable positions = new ResultTable("instrument", ">position");
            for (final Row row : lookup.rows("positions", found.text("id"))) {
                final Row instrument = lookup.find("instrument", Lookup.id(row.text("instrument")));
                positions.row(Lookup.label(instrument), DecimalText.quantity(instrument, row.number("quantity")));
            }
            report.line("");
            positions.print(report, "positions");
        });
    }

    @Command(name = "balance", description = "Show the balances of an account, or of 'fees' or 'suspense'.")
    int balance(
        @Parameters(paramLabel = "ACCOUNT", description = Lookup.ACCOUNT) final String account,
        @Parameters(paramLabel = "ASSET", arity = "0..1", description = "Only this asset.") final String asset,
        @Mixin final QueryOptions query) {
        return query.run((lookup, report) -> {
            final List<Row> all = lookup.rows("balances", lookup.anyAccount(account).text("id"));
            final Row only = asset == null ? null : lookup.find("asset", asset);
            balances(lookup, only == null ? all
                : List.of(all.stream().filter(row -> row.integer("id") == only.integer("id")).findFirst().orElse(only)))
                .print(report, "balances");
        });
    }

    /** The row of an asset that the account has never held has no amounts. */
    private static ResultTable balances(final Lookup lookup, final List<Row> rows) {
        final ResultTable table = new ResultTable("asset", ">balance", ">available", ">reserved", ">held");
        for (final Row row : rows) {
            final int decimals = lookup.decimals(row).orElse(0);
            table.row(Stream.concat(Stream.of(Lookup.label(row)), Stream.of("balance", "available", "reserved", "held")
                .map(part -> DecimalText.format(row.text(part) == null ? 0 : row.number(part), decimals))).toArray());
        }
        return table;
    }

    @Command(name = "book", description = "Show the best price levels of a book, including hidden quantities.")
    int book(
        @Parameters(paramLabel = "INSTRUMENT", description = Lookup.INSTRUMENT) final String instrument,
        @Option(names = "--depth", paramLabel = "N", defaultValue = "10",
            description = "Levels per side, up to 200 (default: ${DEFAULT-VALUE}).") final int depth,
        @Mixin final QueryOptions query) {
        if (depth < 1 || depth > OperatorView.MAX_DEPTH) {
            throw new EverbookException("--depth is " + depth + "; expected 1 to " + OperatorView.MAX_DEPTH);
        }
        return query.run((lookup, report) -> {
            final Row found = lookup.find("instrument", instrument);
            report.field("instrument", Lookup.label(found)).field("state", found.text("state"))
                .line("%s is %s", Lookup.label(found), found.text("state"));
            final ResultTable table = new ResultTable("side", ">price", ">quantity", ">orders");
            lookup.rows("book", found.text("id") + " " + depth).stream()
                .sorted(Comparator.comparingLong((Row level) -> level.number("price")).reversed())
                .forEach(level -> table.row(level.text("side"), DecimalText.price(found, level.number("price")),
                    DecimalText.quantity(found, level.number("quantity")), level.integer("orders")));
            table.print(report, "levels");
        });
    }

    @Command(name = "instruments", description = "List the instruments with their states.")
    int instruments(@Mixin final QueryOptions query) {
        return query.run((lookup, report) -> {
            final ResultTable table = new ResultTable(">id", "symbol", "state", ">tick", ">lot", "closingOnly");
            lookup.rows("instruments", "").forEach(row -> table.row(row.integer("id"), row.text("name"),
                row.text("state"), DecimalText.price(row, row.number("tick")),
                DecimalText.quantity(row, row.number("lot")), ClosingOnlyCommand.stateOf(row)));
            table.print(report, "instruments");
        });
    }
}
