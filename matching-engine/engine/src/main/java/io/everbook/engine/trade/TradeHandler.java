package io.everbook.engine.trade;

import io.everbook.engine.book.BookSide;
import io.everbook.engine.book.Instrument;
import io.everbook.engine.book.InstrumentRules;
import io.everbook.engine.book.OrderSlab;
import io.everbook.engine.book.Orders;
import io.everbook.engine.book.SpecialTerms;
import io.everbook.engine.event.SpecialPublisher;
import io.everbook.engine.match.Executions;
import io.everbook.engine.state.EngineState;

/**
 * Applies the consequences of each trade. It publishes the events, updates the prices for bands, circuit breaker and
 * stops, replenishes icebergs, and updates the other legs of order lists.
 */
public final class TradeHandler implements Executions {
    private final EngineState state;
    private final Orders orders;
    private final OrderSlab slab;
    private final SpecialTerms specials;
    private final Clearing clearing;
    private final SpecialPublisher specialEvents;
    private final OrderCloser closer;
    private final QuoteProtection protection;

    /** Creates the handler, which passes each trade to clearing, stop triggering, quote protection and lists. */
    public TradeHandler(
        final EngineState state,
        final Clearing clearing,
        final SpecialPublisher specialEvents,
        final OrderCloser closer,
        final QuoteProtection protection) {
        this.state = state;
        this.orders = state.orders();
        this.slab = orders.slab();
        this.specials = orders.specials();
        this.clearing = clearing;
        this.specialEvents = specialEvents;
        this.closer = closer;
        this.protection = protection;
    }

    @Override
    public void executed(
        final Instrument instrument,
        final long tradeId,
        final int aggressor,
        final int maker,
        final long price,
        final long quantity) {
        clearing.traded(instrument, tradeId, aggressor, maker, price, quantity);
        note(instrument, price);
    }

    /** Notes a price at which there was a trade. */
    public void note(final Instrument instrument, final long price) {
        if (!instrument.stops().isEmpty()) {
            state.work().task().elections().traded(instrument.triggerPrice(0), price);
        }
        instrument.lastPrice(price);
        final InstrumentRules rules = instrument.rules();
        if (rules.breakerBand() > 0) {
            instrument.breaker().traded(rules, state.taskTimeNs(), price);
        }
    }

    @Override
    public boolean followed(
        final Instrument instrument,
        final int aggressor,
        final int maker,
        final long quantity,
        final boolean showsNext) {
        reducePeak(maker, quantity);
        if (showsNext) {
            showNext(instrument, maker);
        }
        follow(instrument, aggressor, maker, quantity);
        return slab.isLive(aggressor);
    }

    /** {@return the market-maker protection, so that an auction can defer it} */
    public QuoteProtection protection() {
        return protection;
    }

    /** Applies the consequences of a trade: first market-maker protection, then lists. */
    public void follow(final Instrument instrument, final int one, final int other, final long quantity) {
        protection.traded(instrument, one, quantity);
        protection.traded(instrument, other, quantity);
        closer.traded(one);
        closer.traded(other);
    }

    @Override
    public void filled(final int order) {
        closer.free(order);
    }

    @Override
    public void showNext(final Instrument instrument, final int order) {
        if (isIceberg(order) && specials.get(order, SpecialTerms.PEAK) == 0 && slab.leaves(order) > 0) {
            refreshPeak(order);
            instrument.book().requeue(order);
            endTop(instrument.book().side(slab.side(order)), order);
            specialEvents.displayed(order, state.takeDisplayId());
        }
    }

    /** Makes an order that is about to rest TOP if its price is better than that of every displayed order (ALC-3). */
    void rank(final BookSide side, final int order) {
        final int best = side.bestShown();
        if (!slab.isAnyOf(order, OrderSlab.HIDDEN | OrderSlab.MARKET)
            && (best == BookSide.NONE || side.key(slab.price(order)) > side.key(side.price(best)))) {
            side.top(state.orderId(order));
        } else {
            endTop(side, order);
        }
    }

    private void endTop(final BookSide side, final int order) {
        if (side.top() == state.orderId(order)) {
            side.top(0);
        }
    }

    /** Reduces the total quantity of an order that keeps its priority. An iceberg loses undisplayed quantity first. */
    public void lower(final Instrument instrument, final int order, final long quantity) {
        instrument.book().lower(order, quantity);
        if (isIceberg(order)) {
            specials.set(order, SpecialTerms.PEAK,
                Math.min(specials.get(order, SpecialTerms.PEAK), slab.leaves(order)));
        }
    }

    /** Deducts a quantity from an iceberg's peak. */
    void reducePeak(final int order, final long quantity) {
        if (isIceberg(order)) {
            specials.set(order, SpecialTerms.PEAK, specials.get(order, SpecialTerms.PEAK) - quantity);
        }
    }

    /** Refreshes an iceberg's peak. */
    void refreshPeak(final int order) {
        specials.set(order, SpecialTerms.PEAK, Math.min(specials.get(order, SpecialTerms.DISPLAY), slab.leaves(order)));
    }

    /** Whether an order shows only a part of its quantity at a time. */
    public boolean isIceberg(final int order) {
        return slab.isAnyOf(order, OrderSlab.SPECIAL) && specials.get(order, SpecialTerms.DISPLAY) > 0;
    }
}
