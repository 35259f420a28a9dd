package io.everbook.cli.csv;

import io.everbook.protocol.InstrumentState;
import io.everbook.protocol.Side;

import java.nio.file.Path;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;

/**
 * A row of a file of recorded orders, which describes one command.
 *
 * @param message the index of the recorded message, or -1 before the first.
 * @param time the time as written in the file.
 * @param action the type of command.
 * @param orderId the id of the new or affected order.
 * @param price the limit price.
 * @param quantity the quantity to enter or remove.
 * @param resting the resting order that an IOC is expected to match, otherwise 0.
 * @param state the target state of a STATE row, otherwise null.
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
    /** The accepted spellings of a side. */
    public static final Map<String, Side> SIDES =
        Map.of("B", Side.BUY, "BUY", Side.BUY, "S", Side.SELL, "SELL", Side.SELL);

    private static final List<String> COLUMNS =
        List.of("msg_index", "time", "action", "order_id", "side", "price", "qty", "expect_resting_id");
    private static final Map<String, Action> ACTIONS = CsvRow.byName(EnumSet.allOf(Action.class));
    private static final Map<String, InstrumentState> STATES =
        CsvRow.byName(EnumSet.complementOf(EnumSet.of(InstrumentState.NULL_VAL)));

    /** The type of command in a row. */
    public enum Action {
        /** A limit order. */
        NEW,
        /** A limit order that entered the recorded depth of the book. */
        SEED,
        /** The aggressor of a recorded execution. */
        IOC,
        /** A market order. During an auction it rests until the auction ends. */
        MARKET,
        /** Moves the instrument to the state given in the order id column. */
        STATE,
        CANCEL,
        /** Reduces an order's quantity and keeps its priority. */
        REDUCE,
        /** Removes quantity that left the recorded depth of the book. */
        PURGE,
        /** Removes quantity that the source venue executed out of priority. */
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
     * Derives the tick size as the greatest common divisor of all prices.
     *
     * @param rows the rows of a file.
     * @return the tick size in the file's price units, or 1 if no row has a price.
     */
    public static long tick(final List<OrderRow> rows) {
        return Math.max(1, rows.stream().mapToLong(OrderRow::price).reduce(0, OrderRow::greatestDivisor));
    }

    /**
     * Returns the instrument's initial state.
     *
     * @param rows the rows of a file.
     * @return the state of the first row if that is a STATE row, otherwise CONTINUOUS.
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

    /** A row that refers to an existing order may omit the side and price. */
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
