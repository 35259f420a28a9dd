package io.everbook.cli.daily;

import io.everbook.client.query.Row;
import io.everbook.perpetuals.MarginMode;
import io.everbook.perpetuals.PerpetualSettings;
import io.everbook.perpetuals.Perpetuals;

import java.util.HashSet;
import java.util.Set;
import java.util.function.BiConsumer;

/** Builds the tables of {@code everbook perpetual show} from the leader's state. */
record PerpetualTables(Lookup lookup) {
    private static final int PERCENT_DECIMALS = 4;

    static boolean isPerpetual(final Row instrument) {
        return Integer.toString(Perpetuals.ID).equals(instrument.text("extension"));
    }

    ResultTable markets() {
        final ResultTable table = new ResultTable("symbol", "state", "status", ">index", ">mark", ">fundingRate",
            ">openInterest", ">positions", ">paidThisHour", ">fundLimit");
        forEach(0, (instrument, market) -> table.row(Lookup.label(instrument), instrument.text("state"), status(market),
            price(instrument, market.number("index")), price(instrument, market.number("mark")),
            DecimalText.format(market.number("runningRate"), PERCENT_DECIMALS) + "%",
            DecimalText.quantity(instrument, market.number("openInterest")), market.integer("positions"),
            fundAmount(instrument, market.text("fundPaid")), fundAmount(instrument, market.text("fundLimit"))));
        return table;
    }

    ResultTable funds() {
        final ResultTable table = new ResultTable("asset", ">insuranceFund", ">negativeEquity", "withdrawals");
        final Set<String> assets = new HashSet<>();
        forEach(0, (instrument, market) -> {
            if (assets.add(instrument.text("quote"))) {
                table.row(Lookup.label(lookup.find("asset", Lookup.id(instrument.text("quote")))),
                    money(instrument, market.number("fund")), money(instrument, market.number("negativeEquity")),
                    market.number("suspended") == 0 ? "ALLOWED" : "SUSPENDED");
            }
        });
        return table;
    }

    ResultTable positions(final int account) {
        final ResultTable table = new ResultTable("symbol", ">size", ">entryPrice", ">liquidationPrice", ">unrealised",
            "mode", ">leverage", ">equity", ">maintenanceMargin");
        forEach(account, (instrument, position) -> {
            if (position.number("size") != 0) {
                table.row(Lookup.label(instrument), DecimalText.quantity(instrument, position.number("size")),
                    price(instrument, position.number("entryPrice")),
                    price(instrument, position.number("liquidationPrice")),
                    money(instrument, position.number("unrealised")), MarginMode.values()[position.integer("mode")],
                    position.integer("leverage"), money(instrument, position.number("equity")),
                    money(instrument, position.number("maintenanceMargin")));
            }
        });
        return table;
    }

    private void forEach(final int account, final BiConsumer<Row, Row> action) {
        lookup.rows("instruments", "").stream().filter(PerpetualTables::isPerpetual).forEach(instrument ->
            lookup.rows("extension-status", instrument.text("id") + " " + account)
                .forEach(status -> action.accept(instrument, status)));
    }

    private String status(final Row market) {
        if (lookup.rows("extensions", "").stream()
            .anyMatch(row -> row.integer("id") == Perpetuals.ID && "FAILED".equals(row.text("state")))) {
            return "FAILED";
        }
        if (market.number("settlementPrice") != 0) {
            return market.number("settled") == 0 ? "SETTLING" : "SETTLED";
        }
        if (market.number("priced") == 0) {
            return "UNPRICED";
        }
        return market.number("paused") == 0 ? "PRICED" : "PAUSED";
    }

    private static String price(final Row instrument, final long units) {
        return units == 0 ? null : DecimalText.price(instrument, units);
    }

    /** Returns null for no limit, and if the leader runs a release before 0.3.0, which does not report the amount. */
    private static String fundAmount(final Row instrument, final String units) {
        return units == null || Long.parseLong(units) == PerpetualSettings.NO_LIMIT
            ? null : money(instrument, Long.parseLong(units));
    }

    private static String money(final Row instrument, final long units) {
        return DecimalText.format(units, instrument.integer("quoteDecimals"));
    }
}
