package io.everbook.jmh.engine;

import io.everbook.engine.EngineConfig;
import io.everbook.engine.book.Book;
import io.everbook.engine.book.BookSide;
import io.everbook.engine.book.Instrument;
import io.everbook.engine.book.Instruments;
import io.everbook.engine.book.OrderId;
import io.everbook.engine.book.OrderSlab;
import io.everbook.engine.book.Orders;
import io.everbook.engine.match.Executions;
import io.everbook.engine.match.Guard;
import io.everbook.engine.match.Matcher;
import io.everbook.protocol.InstrumentState;
import io.everbook.protocol.Side;
import io.everbook.protocol.TimeInForce;

/**
 * Everbook's order books and matcher without sessions, checks or the client order id index. Messages refer to orders by
 * their exchange ids.
 */
final class CoreBook extends BareBook implements Executions, Guard {
    private static final int GTC = TimeInForce.GTC.value();
    private static final int BUY = Side.BUY.value();
    private static final int SELL = Side.SELL.value();

    private final long[] named;
    private final long[] idsOfOrders;
    private OrderSlab slab;
    private Matcher matcher;
    private Instruments instruments;
    private Instrument instrument;
    private Book book;
    private long entered;
    private int message;

    CoreBook(final Flow flow, final Events events) {
        super(flow, events);
        named = new long[flow.size()];
        idsOfOrders = new long[flow.idBound()];
    }

    @Override
    void begin() {
        final Orders orders = new Orders(EngineConfig.ORDERS_LIMIT, OrderId.MAX_GENERATION);
        slab = orders.slab();
        slab.numberFrom(1, 1);
        instruments = new Instruments(flow.instruments(), orders);
        for (int id = 1; id <= flow.instruments(); id++) {
            instruments.add(id, new Instrument.Filters(1, 1, Long.MIN_VALUE, Long.MAX_VALUE, 1, Long.MAX_VALUE),
                InstrumentState.CONTINUOUS);
        }
        turnTo(0);
        matcher = new Matcher(orders, this, this, null);
    }

    @Override
    void beginAgain() {
        for (int id = 0; id < idsOfOrders.length; id++) {
            final int order = slab.find(idsOfOrders[id]);
            if (order != OrderSlab.NONE) {
                turnTo(id % flow.instruments());
                book.remove(order);
                slab.free(order);
            }
        }
    }

    @Override
    void turnTo(final int place) {
        instrument = instruments.at(place);
        book = instrument.book();
    }

    @Override
    void learn(final int place) {
        final int id = (int) flow.ids[place];
        named[place] = idsOfOrders[id];
        apply(place);
        if (flow.types[place] == Flow.NEW) {
            idsOfOrders[id] = entered;
        }
    }

    @Override
    void enter(final int place) {
        message = place;
        final int order = slab.allocate();
        final long quantity = flow.quantities[place];
        slab.owner(order, 0, 0, 0);
        slab.clientId(order, 0, flow.ids[place]);
        slab.terms(order, flow.prices[place], quantity, quantity);
        slab.traits(order, flow.buys[place] ? BUY : SELL, GTC, 0);
        entered = slab.number(order);
        events.accepted(place);
        run(order, flow.immediate[place]);
    }

    private void run(final int order, final boolean immediate) {
        final BookSide opposite = book.opposite(slab.side(order));
        final long limitKey = opposite.key(slab.price(order));
        if (opposite.isReachedBy(limitKey)) {
            matcher.match(instrument, order, limitKey, false);
        }
        if (slab.leaves(order) == 0) {
            slab.free(order);
        } else if (immediate) {
            events.cancelled(message, flow.buys[message], flow.prices[message]);
            slab.free(order);
        } else {
            book.rest(order);
        }
    }

    @Override
    void cancel(final int place) {
        final int order = slab.find(named[place]);
        if (order != OrderSlab.NONE) {
            book.remove(order);
            events.cancelled(place, slab.side(order) == BUY, slab.price(order));
            slab.free(order);
        } else {
            events.rejected(place);
        }
    }

    @Override
    void modify(final int place) {
        message = place;
        final int order = slab.find(named[place]);
        if (order != OrderSlab.NONE) {
            final long quantity = flow.quantities[place];
            book.remove(order);
            slab.terms(order, flow.prices[place], slab.executed(order) + quantity, quantity);
            events.modified(place);
            run(order, false);
        } else {
            events.rejected(place);
        }
    }

    @Override
    void reduce(final int place) {
        final int order = slab.find(named[place]);
        if (order != OrderSlab.NONE) {
            book.lower(order, slab.quantity(order) - flow.reductions[place]);
            events.modified(place);
        } else {
            events.rejected(place);
        }
    }

    @Override
    public void executed(
        final Instrument traded, final long tradeId, final int aggressor, final int maker, final long price,
        final long quantity) {
        events.traded(message, price, quantity, slab.clientIdLow(maker));
    }

    @Override
    public void filled(final int order) {
        slab.free(order);
    }

    @Override
    public boolean followed(
        final Instrument traded, final int aggressor, final int maker, final long quantity, final boolean showsNext) {
        throw new IllegalStateException("a flow has only plain orders");
    }

    @Override
    public void showNext(final Instrument traded, final int maker) {
        throw new IllegalStateException("a flow has only plain orders");
    }

    @Override
    public boolean isPrevented(final int aggressor, final int maker) {
        return false;
    }

    @Override
    public Verdict check(final Instrument traded, final int aggressor, final int maker) {
        return Verdict.TRADE;
    }
}
