package io.everbook.testkit.demo;

import io.everbook.api.EverbookException;
import io.everbook.cli.csv.OrderRow;
import io.everbook.protocol.Side;

import java.nio.file.Path;
import java.util.List;

/**
 * The rows of a file of recorded orders: {@code msg_index,time,action,order_id,side,price,qty,expect_resting_id}, with
 * a header line, gzipped or plain.
 */
final class RecordedOrders {
    private RecordedOrders() {
    }

    /**
     * One recorded request.
     *
     * @param action NEW and SEED enter a limit order, IOC enters an immediate-or-cancel order, CANCEL cancels an order,
     *     and any other action reduces one.
     * @param price the price in the file's unit.
     * @param quantity the number of shares.
     */
    record Row(Action action, long order, boolean buy, long price, long quantity) {
    }

    enum Action {
        ENTER, IOC, CANCEL, REDUCE
    }

    static List<Row> read(final Path file) {
        return OrderRow.read(file).stream()
            .map(row -> new Row(action(row), row.orderId(), row.side() == Side.BUY, row.price(), row.quantity()))
            .toList();
    }

    private static Action action(final OrderRow row) {
        return switch (row.action()) {
            case NEW, SEED -> Action.ENTER;
            case IOC -> Action.IOC;
            case CANCEL -> Action.CANCEL;
            case REDUCE, PURGE, XEXEC -> Action.REDUCE;
            case MARKET, STATE -> throw new EverbookException(
                "message " + row.message() + " is " + row.action() + ", which 'replay' supports but 'demo' does not");
        };
    }
}
