package io.everbook.testkit.replay;

import io.everbook.cli.csv.CsvFile;
import io.everbook.cli.csv.CsvRow;
import io.everbook.cli.csv.OrderRow;
import io.everbook.protocol.Side;

import java.nio.file.Path;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;

/**
 * A row of a flow file. Its zero-based index is its sequence in the report.
 *
 * @param type the type of request.
 * @param orderId the sender's order id.
 * @param price the limit price, or the new price of a modification.
 * @param quantity the order quantity, or the new open quantity of a modification.
 * @param immediateOrCancel whether a new order is immediate-or-cancel.
 */
public record FlowRow(Type type, long orderId, Side side, long price, long quantity, boolean immediateOrCancel) {
    private static final List<String> COLUMNS = List.of("type", "order_id", "side", "price", "qty", "ioc");
    private static final Map<String, Type> TYPES = CsvRow.byName(EnumSet.allOf(Type.class));
    private static final Map<String, Boolean> FLAGS = Map.of("1", true, "1.0", true, "TRUE", true, "YES", true,
        "0", false, "0.0", false, "FALSE", false, "NO", false);

    /** The request types, named by their letters in the file. */
    public enum Type {
        /** A new limit order. */
        N,
        /** A cancel. */
        C,
        /** A modify to a price and quantity. */
        M
    }

    /**
     * Reads a flow file.
     *
     * @param file as the benchmark's README describes it, gzipped or not.
     * @return its rows in order.
     * @throws io.everbook.api.EverbookException naming the line that is wrong.
     */
    public static List<FlowRow> read(final Path file) {
        return CsvFile.read(file, COLUMNS, COLUMNS.size(), FlowRow::of);
    }

    private static FlowRow of(final CsvRow row) {
        return new FlowRow(
            row.choice("type", TYPES),
            row.number("order_id"),
            row.choice("side", OrderRow.SIDES),
            row.number("price"),
            row.number("qty"),
            !row.text("ioc").isEmpty() && row.choice("ioc", FLAGS));
    }
}
