package io.everbook.history.sql;

import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** The documented tables, with the columns in the order in which rows give their values. */
public enum Table {
    GAPS("first_sequence, last_sequence, from_ns, until_ns, missing"),
    ORDERS("sequence, ordinal, time_ns, order_id, participant, session, account, instrument, side,"
        + " quote_order_quantity, trailing_delta, self_trade_prevention, list_id, list_client_order_id, contingency,"
        + " peg, peg_offset, attributes, origin, is_reduce_only, stop_trigger, position_tie", "order_id",
        "updated_ns, " + Table.ORDER_STATE),
    EXECUTIONS("sequence, ordinal, time_ns, order_id, execution_id, kind, trade_id, previous_client_order_id, "
        + Table.ORDER_STATE),
    TRADES("sequence, ordinal, time_ns, instrument, trade_id, price, quantity, quote_quantity, status, original_price,"
        + " is_buyer_maker, buy_order_id, sell_order_id, is_off_book"),
    FILLS("sequence, ordinal, time_ns, instrument, trade_id, price, quantity, quote_quantity, status, order_id,"
        + " list_id, participant, session, account, side, liquidity, fee, fee_asset, profit"),
    TRADE_CORRECTIONS("sequence, time_ns, instrument, trade_id, status, price"),
    PREVENTED_MATCHES("sequence, ordinal, time_ns, instrument, match_id, session, order_id, other_order_id, liquidity,"
        + " mode, price, quantity"),
    POSTINGS("sequence, ordinal, time_ns, book, account, asset, amount_units, balance_units, kind, instrument, number,"
        + " counterparty, request_id, external_reference"),
    CANDLES("instrument, length_ms, open_ms", "instrument, length_ms, open_ms", "open, high, low, close, volume,"
        + " quote_volume, taker_buy_volume, taker_buy_quote_volume, trades, first_trade_id, last_trade_id"),
    NAME_CHANGES("sequence, time_ns, kind, id, name, decimals, base_asset, quote_asset"),
    POSITION_CHANGES("sequence, ordinal, time_ns, execution_id, participant, account, instrument, cause, trade_id,"
        + " price, quantity, profit, fee, size, cost, entry_price, mark_price, margin_mode, wallet"),
    FUNDING_PAYMENTS("sequence, ordinal, time_ns, execution_id, participant, account, instrument, amount, size, rate,"
        + " mark_price, wallet"),
    FUNDING_RATES("sequence, ordinal, time_ns, instrument, funding_ns, rate, interval_ms, rate_period_ms, mark_price,"
        + " index_price"),
    LIQUIDATIONS("sequence, ordinal, time_ns, execution_id, participant, account, instrument, kind, trade_id, price,"
        + " quantity, amount, equity, maintenance_margin");

    /** The columns of an order that change. Each execution has them too, so that a change can be undone. */
    public static final String ORDER_STATE = "client_order_id, type, time_in_force, price, stop_price,"
        + " display_quantity, quantity, executed_quantity, executed_quote_quantity, status, end_reason, is_working";

    /** The condition for an open order. */
    public static final String IS_OPEN = "status IN ('PENDING_NEW', 'NEW', 'PARTIALLY_FILLED')";
    /** The views over a mutable table and appended rows. */
    public static final List<Table> APPENDED = List.of(ORDERS, EXECUTIONS, TRADES, FILLS, POSTINGS);

    /** The number of postings in a full row of {@code balance_events}. */
    public static final int POSTINGS_PER_ROW = 4;

    final String columns;
    final String onConflict;

    Table(final String columns) {
        this.columns = columns;
        onConflict = "";
    }

    Table(final String fixed, final String key, final String changing) {
        columns = fixed + ", " + changing;
        onConflict = " ON CONFLICT (" + key + ") DO UPDATE SET " + changing.replaceAll("\\w+", "$0 = excluded.$0");
    }

    /** Returns the names of the columns, separated by commas. */
    public String columns() {
        return columns;
    }

    /** Returns the table whose rows can be changed. */
    public String mutable() {
        return APPENDED.contains(this) ? "mutable_" + this : toString();
    }

    /** Repeats a text for each posting of a row, with its place instead of #. */
    public static List<String> perPosting(final String text) {
        return IntStream.range(0, POSTINGS_PER_ROW).mapToObj(place -> text.replace("#", "" + place)).toList();
    }

    /** Returns the views that together have the appended rows. */
    public List<String> appendedViews() {
        return this == POSTINGS ? perPosting(appended() + "_#") : List.of(appended());
    }

    /** Returns the only such view of any table but postings. Only its rows that have an ordinal count. */
    public String appended() {
        return "appended_" + this;
    }

    /** Returns the column of that view that selects a partition. */
    public String partitionKey() {
        return this == ORDERS ? "closing_sequence" : "sequence";
    }

    /** Returns a statement that copies some appended rows to the mutable table. */
    public String copyToMutable(final String condition) {
        final String where = " WHERE " + (this == POSTINGS ? "kind" : "ordinal") + " IS NOT NULL AND " + condition;
        return appendedViews().stream().map(view -> "SELECT " + columns + " FROM " + view + where)
            .collect(Collectors.joining(" UNION ALL ", "INSERT INTO " + mutable() + " (" + columns + ") ", ""));
    }

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}
