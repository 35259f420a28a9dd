package io.everbook.jmh.engine;

import exchange.core2.collections.objpool.ObjectsPool;
import exchange.core2.core.common.CoreSymbolSpecification;
import exchange.core2.core.common.MatcherEventType;
import exchange.core2.core.common.MatcherTradeEvent;
import exchange.core2.core.common.OrderAction;
import exchange.core2.core.common.OrderType;
import exchange.core2.core.common.SymbolType;
import exchange.core2.core.common.cmd.CommandResultCode;
import exchange.core2.core.common.cmd.OrderCommand;
import exchange.core2.core.common.cmd.OrderCommandType;
import exchange.core2.core.common.config.LoggingConfiguration;
import exchange.core2.core.orderbook.OrderBookDirectImpl;
import exchange.core2.core.orderbook.OrderBookEventsHelper;

import java.util.Arrays;

/**
 * The "direct" order book of exchange-core, called as in that project's own benchmarks. It cannot increase an order's
 * quantity, so a modification is a cancel followed by a new order.
 */
final class ExchangeCoreBook extends BareBook {
    private static final int SYMBOL = 1;

    private final OrderCommand command = new OrderCommand();
    private final OrderBookDirectImpl[] books;
    private OrderBookDirectImpl book;

    ExchangeCoreBook(final Flow flow, final Events events) {
        super(flow, events);
        command.symbol = SYMBOL;
        command.uid = 1;
        books = new OrderBookDirectImpl[flow.instruments()];
    }

    private static OrderBookDirectImpl newBook(final ObjectsPool pool) {
        final CoreSymbolSpecification symbol = CoreSymbolSpecification.builder()
            .symbolId(SYMBOL).type(SymbolType.CURRENCY_EXCHANGE_PAIR).baseCurrency(1).quoteCurrency(2)
            .baseScaleK(1).quoteScaleK(1).build();
        return new OrderBookDirectImpl(symbol, pool,
            OrderBookEventsHelper.NON_POOLED_EVENTS_HELPER, LoggingConfiguration.DEFAULT);
    }

    @Override
    void begin() {
        final ObjectsPool pool = ObjectsPool.createDefaultTestPool();
        Arrays.setAll(books, place -> newBook(pool));
        turnTo(0);
    }

    @Override
    void turnTo(final int instrument) {
        book = books[instrument];
    }

    @Override
    void enter(final int message) {
        events.accepted(message);
        place(message);
    }

    private void place(final int message) {
        command.command = OrderCommandType.PLACE_ORDER;
        command.orderId = flow.ids[message];
        command.price = flow.prices[message];
        command.reserveBidPrice = flow.prices[message];
        command.size = flow.quantities[message];
        command.action = flow.buys[message] ? OrderAction.BID : OrderAction.ASK;
        command.orderType = flow.immediate[message] ? OrderType.IOC : OrderType.GTC;
        command.timestamp = message;
        command.matcherEvent = null;
        book.newOrder(command);
        for (MatcherTradeEvent event = command.matcherEvent; event != null; event = event.nextEvent) {
            if (event.eventType == MatcherEventType.TRADE) {
                events.traded(message, event.price, event.size, event.matchedOrderId);
            } else {
                events.cancelled(message, flow.buys[message], flow.prices[message]);
            }
        }
    }

    private boolean take(final int message) {
        command.command = OrderCommandType.CANCEL_ORDER;
        command.orderId = flow.ids[message];
        command.matcherEvent = null;
        return book.cancelOrder(command) == CommandResultCode.SUCCESS;
    }

    @Override
    void cancel(final int message) {
        if (take(message)) {
            events.cancelled(message, command.action == OrderAction.BID, command.matcherEvent.price);
        } else {
            events.rejected(message);
        }
    }

    @Override
    void modify(final int message) {
        if (take(message)) {
            events.modified(message);
            place(message);
        } else {
            events.rejected(message);
        }
    }

    @Override
    void reduce(final int message) {
        command.command = OrderCommandType.REDUCE_ORDER;
        command.orderId = flow.ids[message];
        command.size = flow.reductions[message];
        command.matcherEvent = null;
        if (book.reduceOrder(command) == CommandResultCode.SUCCESS) {
            events.modified(message);
        } else {
            events.rejected(message);
        }
    }
}
