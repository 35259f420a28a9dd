package io.everbook.testkit.replay;

import io.everbook.api.AmendOrder;
import io.everbook.api.CancelOrder;
import io.everbook.api.Command;
import io.everbook.api.NewOrder;
import io.everbook.cli.support.Progress;
import io.everbook.protocol.TimeInForce;

import java.util.List;

/** Replays a flow file, order by order. */
final class FlowReplay {
    private final NewOrder newOrder = new NewOrder();
    private final CancelOrder cancelOrder = new CancelOrder();
    private final AmendOrder amendOrder = new AmendOrder();
    private final List<FlowRow> rows;
    private final FlowEvents events;

    /**
     * Prepares the replay.
     *
     * @param rows the rows to send.
     */
    FlowReplay(final List<FlowRow> rows, final FlowEvents events) {
        this.rows = rows;
        this.events = events;
    }

    /**
     * Sends all rows.
     *
     * @param exchange an exchange that delivers its trader's events to this replay's listener.
     */
    void run(final ReplayExchange exchange) {
        try (Progress progress = Progress.of("messages", rows.size())) {
            for (int message = 0; message < rows.size(); message++) {
                events.begin(message);
                exchange.send(command(rows.get(message)));
                progress.at(message);
            }
        }
    }

    private Command<?> command(final FlowRow row) {
        return switch (row.type()) {
            case N -> newOrder(row);
            case C -> cancelOrder.instrument(ReplayExchange.INSTRUMENT)
                .clientOrderId(ReplayExchange.CLIENT_ORDER_ID_HIGH, row.orderId());
            case M -> amendOrder.instrument(ReplayExchange.INSTRUMENT)
                .clientOrderId(ReplayExchange.CLIENT_ORDER_ID_HIGH, row.orderId())
                .price(row.price())
                .quantity(row.quantity() + events.executed(row.orderId()));
        };
    }

    private Command<?> newOrder(final FlowRow row) {
        return newOrder.instrument(ReplayExchange.INSTRUMENT)
            .clientOrderId(ReplayExchange.CLIENT_ORDER_ID_HIGH, row.orderId())
            .side(row.side())
            .limit(row.price())
            .quantity(row.quantity())
            .timeInForce(row.immediateOrCancel() ? TimeInForce.IOC : TimeInForce.GTC);
    }
}
