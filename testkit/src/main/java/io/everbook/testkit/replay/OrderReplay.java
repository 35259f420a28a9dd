package io.everbook.testkit.replay;

import io.everbook.api.AmendOrder;
import io.everbook.api.CancelOrder;
import io.everbook.api.Command;
import io.everbook.api.NewOrder;
import io.everbook.cli.csv.OrderRow;
import io.everbook.cli.support.Progress;
import io.everbook.engine.BookView;
import io.everbook.protocol.TimeInForce;
import io.everbook.protocol.UncrossedDecoder;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Replays an orders file. It sends each row as a command, compares the book with the book file after the last row of
 * each message, and records the result of each auction.
 */
final class OrderReplay extends TradeListener {
    private final NewOrder newOrder = new NewOrder();
    private final CancelOrder cancelOrder = new CancelOrder();
    private final AmendOrder amendOrder = new AmendOrder();
    private final List<OrderRow> rows;
    private final BookRows recorded;
    private final TradeFile trades;
    private final Sweeps sweeps;
    private final List<Map<String, Object>> auctions = new ArrayList<>();
    private int message;
    private int rowsCompared;
    private int rowsEqual;

    /**
     * Prepares a replay.
     *
     * @param rows the rows to send.
     * @param recorded the book after each message, or null.
     */
    OrderReplay(
        final List<OrderRow> rows, final BookRows recorded, final TradeFile trades, final Differences differences) {
        super(differences);
        this.rows = rows;
        this.recorded = recorded;
        this.trades = trades;
        this.sweeps = new Sweeps(differences);
    }

    /**
     * Sends all rows and compares the results.
     *
     * @param exchange an exchange that delivers its trader's events to this object.
     */
    void run(final ReplayExchange exchange) {
        final BookView book = exchange.book();
        try (Progress progress = Progress.of("orders", rows.size())) {
            for (int i = 0; i < rows.size(); i++) {
                compareUpTo(rows.get(i).message(), book);
                send(rows.get(i), exchange);
                progress.at(i);
            }
        }
        sweeps.end();
        compareUpTo(recorded == null ? 0 : recorded.size(), book);
    }

    int rowsCompared() {
        return rowsCompared;
    }

    int rowsEqual() {
        return rowsEqual;
    }

    Sweeps sweeps() {
        return sweeps;
    }

    @Override
    void onTrade(final long price, final long quantity, final long resting, final long aggressor) {
        sweeps.onTrade(resting, quantity, aggressor);
        trades.add(message, price, quantity, resting, aggressor);
    }

    @Override
    void onAuctionTrade(final long price, final long quantity, final long buyer, final long seller) {
        trades.addAuction(message, price, quantity, buyer, seller);
    }

    @Override
    public void onUncrossed(final UncrossedDecoder event) {
        final Map<String, Object> auction = new LinkedHashMap<>();
        auction.put("message", message);
        auction.put("price", event.price() == UncrossedDecoder.priceNullValue() ? null : event.price());
        auction.put("quantity", event.quantity());
        auction.put("imbalance", event.imbalance());
        auctions.add(auction);
    }

    /** Returns the message, price (absent if nothing traded), quantity and imbalance of each auction, in order. */
    List<Map<String, Object>> auctions() {
        return auctions;
    }

    private void send(final OrderRow row, final ReplayExchange exchange) {
        message = row.message();
        sweeps.onRow(row);
        if (row.action() == OrderRow.Action.STATE) {
            exchange.enter(row.state());
        } else {
            exchange.send(command(row));
        }
    }

    private Command<?> command(final OrderRow row) {
        return switch (row.action()) {
            case NEW, SEED -> limit(row, TimeInForce.GTC);
            case IOC -> limit(row, TimeInForce.IOC);
            case MARKET -> limit(row, TimeInForce.GTC).market();
            case CANCEL -> cancel(row.orderId());
            case REDUCE, PURGE, XEXEC -> reduce(row);
            case STATE -> throw new IllegalStateException("not a trader's command: " + row);
        };
    }

    private NewOrder limit(final OrderRow row, final TimeInForce timeInForce) {
        return newOrder.instrument(ReplayExchange.INSTRUMENT)
            .clientOrderId(ReplayExchange.CLIENT_ORDER_ID_HIGH, row.orderId())
            .side(row.side())
            .limit(row.price())
            .quantity(row.quantity())
            .timeInForce(timeInForce);
    }

    private Command<?> reduce(final OrderRow row) {
        if (row.quantity() >= orders().open(row.orderId())) {
            return cancel(row.orderId());
        }
        return amendOrder.instrument(ReplayExchange.INSTRUMENT)
            .clientOrderId(ReplayExchange.CLIENT_ORDER_ID_HIGH, row.orderId())
            .quantity(orders().total(row.orderId()) - row.quantity());
    }

    private Command<?> cancel(final long orderId) {
        return cancelOrder.instrument(ReplayExchange.INSTRUMENT)
            .clientOrderId(ReplayExchange.CLIENT_ORDER_ID_HIGH, orderId);
    }

    private void compareUpTo(final int end, final BookView book) {
        while (recorded != null && rowsCompared < Math.min(end, recorded.size())) {
            recorded.difference(rowsCompared, book).ifPresentOrElse(differences()::add, () -> rowsEqual++);
            rowsCompared++;
        }
    }
}
