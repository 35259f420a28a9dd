package io.everbook.cli.csv;

import io.everbook.protocol.InstrumentState;
import io.everbook.protocol.Side;

import java.nio.file.Path;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;

/**
 * A row of an orders file: one command, and for an immediate-or-cancel the resting order it is to hit.
 *
 * @param message  the number of the recorded message it belongs to; -1 before the first.
 * @param time     as written.
 * @param action   what is asked.
 * @param orderId  of the new order, or of the order named.
 * @param side     of that order.
 * @param price    its limit.
 * @param quantity to enter, or to take off.
 * @param resting  the order that an IOC is to hit; 0 on the others.
 * @param state    that the instrument is to enter; null but on STATE.
 */
public record OrderRow(
    int message,
    String time,
    Action action,
    long orderId,
    Side side,
    long price,
    long quantity,
    long resting,
    InstrumentState state) {
    /**
     * The accepted spellings of a side.
     */
    public static final Map<String, Side> SIDES =
        Map.of("B", Side.BUY, "BUY", Side.BUY, "S", Side.SELL, "SELL", Side.SELL);

    private static final List<String> COLUMNS =
        List.of("msg_index", "time", "action", "order_id", "side", "price", "qty", "expect_resting_id");
    private static final Map<String, Action> ACTIONS = CsvRow.byName(EnumSet.allOf(Action.class));
    private static final Map<String, InstrumentState> STATES =
        CsvRow.byName(EnumSet.complementOf(EnumSet.of(InstrumentState.NULL_VAL)));

    /**
     * What a row asks.
     */
    public enum Action {
        /** A limit order. */
        NEW,
        /** A limit order that came into the window of the recording. */
        SEED,
        /** The aggressor of a recorded execution. */
        IOC,
        /** A market order; a call keeps it until it ends. */
        MARKET,
        /** Has the instrument enter the state that stands in place of the order's id. */
        STATE,
        /** Ends an order. */
        CANCEL,
        /** Takes quantity off, priority kept. */
        REDUCE,
        /** Takes off quantity that left the window of the recording. */
        PURGE,
        /** Takes off what was executed out of priority at the source. */
        XEXEC
    }

    /**
     * Reads an orders file.
     *
     * @param file CSV, gzipped or not.
     * @return its rows in order.
     * @throws io.everbook.api.EverbookException naming the line that is wrong.
     */
    public static List<OrderRow> read(final Path file) {
        return CsvFile.read(file, COLUMNS, COLUMNS.size() - 1, OrderRow::of);
    }

    /**
     * The largest tick that every price is a whole number of.
     *
     * @param rows of a file.
     * @return the tick, in the file's price unit; 1 where no row has a price.
     */
    public static long tick(final List<OrderRow> rows) {
        return Math.max(1, rows.stream().mapToLong(OrderRow::price).reduce(0, OrderRow::greatestDivisor));
    }

    /**
     * The state that the instrument begins in.
     *
     * @param rows of a file.
     * @return that of the first row if it is a STATE, else CONTINUOUS.
     */
    public static InstrumentState firstState(final List<OrderRow> rows) {
        return rows.isEmpty() || rows.get(0).action != Action.STATE ? InstrumentState.CONTINUOUS : rows.get(0).state;
    }

    /**
     * Checks whether two rows are executions of the same aggressive order.
     *
     * @param next the following row.
     * @return true if both are IOC rows with the same side and time.
     */
    public boolean sameSweep(final OrderRow next) {
        return action == Action.IOC && next.action == Action.IOC && side == next.side && time.equals(next.time);
    }

    /** What names an order that is there may leave its side and price out. */
    private static OrderRow of(final CsvRow row) {
        final int message = row.index("msg_index");
        final Action action = row.choice("action", ACTIONS);
        if (action == Action.STATE) {
            return new OrderRow(message, row.text("time"), action, 0, null, 0, 0, 0, row.choice("order_id", STATES));
        }
        final boolean enters = action.compareTo(Action.MARKET) <= 0;
        return new OrderRow(
            message,
            row.text("time"),
            action,
            row.number("order_id"),
            enters || !row.text("side").isEmpty() ? row.choice("side", SIDES) : null,
            action == Action.MARKET ? 0 : enters ? row.number("price") : row.numberOrZero("price"),
            action == Action.CANCEL ? row.numberOrZero("qty") : row.number("qty"),
            action == Action.IOC ? row.numberOrZero("expect_resting_id") : 0,
            null);
    }

    private static long greatestDivisor(final long a, final long b) {
        return b == 0 ? a : greatestDivisor(b, a % b);
    }
}
