package io.everbook.engine.phase;

import io.everbook.api.extension.TradeView;
import io.everbook.api.extension.Verdict;
import io.everbook.api.internal.Feature;
import io.everbook.engine.book.AuctionPairs;
import io.everbook.engine.book.Instrument;
import io.everbook.engine.book.InstrumentRules;
import io.everbook.engine.book.OrderSlab;
import io.everbook.engine.book.SpecialTerms;
import io.everbook.engine.match.AuctionPrice;
import io.everbook.engine.state.EngineState;
import io.everbook.engine.trade.Clearing;
import io.everbook.engine.trade.ExtensionClearing;
import io.everbook.engine.trade.OrderCloser;
import io.everbook.engine.trade.Scheduler;
import io.everbook.engine.trade.TradeHandler;
import io.everbook.engine.work.Frame;
import io.everbook.engine.work.PendingWork;
import io.everbook.engine.work.Step;
import io.everbook.protocol.EndReason;
import io.everbook.protocol.Liquidity;
import io.everbook.protocol.Side;

/**
 * Makes the trades of an auction whose price is known (AUC-2). Where an extension clears, it checks each of them, and a
 * refusal changes the price of the following ones (AUC-7). Every step trades or cancels an order, until none cross.
 */
public final class Uncross {
    private static final long NO_PRICE = InstrumentRules.NO_PRICE;
    private static final int BUY = Side.BUY.value();
    private static final int SELL = Side.SELL.value();
    /** A search reads the whole crossed book, so one per refusal would make the work quadratic. */
    private static final int MAX_SEARCHES = 8;
    /** The variables of the step. All but the first are used only if the trades are checked. */
    private static final int PRICE = 0;
    private static final int IS_CHECKED = 1;
    private static final int LOWEST = 2;
    private static final int HIGHEST = 3;
    private static final int REFUSALS = 4;
    private static final int IS_SEARCHING = 5;
    private static final int HAS_TRADED = 6;

    private final EngineState state;
    private final OrderSlab slab;
    private final SpecialTerms specials;
    private final PendingWork work;
    private final TradeHandler tradeHandler;
    private final OrderCloser closer;
    private final Clearing clearing;
    private final ExtensionClearing extension;

    /** Creates the component. Auction trades are cleared like others, and both sides pay the taker fee. */
    public Uncross(
        final EngineState state,
        final Scheduler scheduler,
        final TradeHandler tradeHandler,
        final OrderCloser closer,
        final Clearing clearing,
        final ExtensionClearing extension) {
        this.state = state;
        this.slab = state.slab();
        this.specials = state.orders().specials();
        this.work = state.work();
        this.tradeHandler = tradeHandler;
        this.closer = closer;
        this.clearing = clearing;
        this.extension = extension;
        scheduler.on(Step.UNCROSS, this::advance);
    }

    /** Whether an extension checks the trades of an instrument's auctions. */
    boolean isChecked(final Instrument instrument) {
        return instrument.isCleared() && state.has(Feature.CHECKED_AUCTIONS);
    }

    /** Pushes the step. The band is fixed now, because the trades may move the reference price. */
    void push(final Instrument instrument, final long price, final int band) {
        final Frame frame = work.task().push(Step.UNCROSS).set(PRICE, price);
        if (isChecked(instrument)) {
            final long reference = instrument.reference();
            final boolean hasBand = band > 0 && reference != NO_PRICE;
            frame.set(IS_CHECKED, true)
                .set(LOWEST, hasBand ? InstrumentRules.lower(reference, band) : -Long.MAX_VALUE)
                .set(HIGHEST, hasBand ? InstrumentRules.upper(reference, band) : Long.MAX_VALUE);
        } else {
            tradeHandler.note(instrument, price);
        }
    }

    private void advance(final Instrument instrument, final Frame frame) {
        if (frame.is(IS_SEARCHING)) {
            search(instrument, frame);
            return;
        }
        final int buy = AuctionPairs.first(instrument.book(), BUY);
        final int sell = AuctionPairs.first(instrument.book(), SELL);
        final long price = AuctionPairs.price(slab, buy, sell, frame.get(PRICE));
        final boolean continues = frame.is(IS_CHECKED)
            ? price != NO_PRICE && tradeOrCancel(instrument, frame, buy, sell, price)
            : price == frame.get(PRICE) && tryTrade(instrument, frame, buy, sell, price);
        if (!continues && !tradeHandler.protection().cancelNext(instrument)) {
            work.task().pop();
        }
    }

    /** Returns false if the extension has failed. */
    private boolean tradeOrCancel(
        final Instrument instrument, final Frame frame, final int buy, final int sell, final long price) {
        if (!isInBand(frame, price)) {
            closer.refuse(price > frame.get(HIGHEST) ? buy : sell, EndReason.OUTSIDE_BAND);
            return true;
        }
        final Verdict verdict = extension.checkAuction(instrument, buy, sell, price, quantity(buy, sell), 0, 0, 0);
        if (verdict == Verdict.TRADE) {
            return tryTrade(instrument, frame, buy, sell, price);
        }
        if (extension.hasFailed(instrument)) {
            return false;
        }
        closer.refuse(verdict.cancelsMaker() ? sell : buy, verdict.reason());
        frame.set(REFUSALS, frame.get(REFUSALS) + 1).set(IS_SEARCHING, frame.get(REFUSALS) <= MAX_SEARCHES);
        if (instrument.reference() != NO_PRICE) {
            frame.set(PRICE, instrument.passiveInRange(SELL, instrument.reference()));
        }
        return true;
    }

    /** The reference price stays the target unless the search finds a price within the band. */
    private void search(final Instrument instrument, final Frame frame) {
        final AuctionPrice found = work.task().price();
        if (found.find(instrument, true, state.budget())) {
            frame.set(IS_SEARCHING, false);
            frame.set(PRICE, isInBand(frame, found.price()) ? found.price() : frame.get(PRICE));
        }
    }

    private static boolean isInBand(final Frame frame, final long price) {
        return price >= frame.get(LOWEST) && price <= frame.get(HIGHEST);
    }

    private long quantity(final int buy, final int sell) {
        return Math.min(slab.leaves(buy), slab.leaves(sell));
    }

    private boolean tryTrade(
        final Instrument instrument, final Frame frame, final int buy, final int sell, final long price) {
        if (!clearing.prepare(instrument, TradeView.Kind.AUCTION, buy, sell, price, quantity(buy, sell))) {
            return false;
        }
        if (frame.is(IS_CHECKED) && (!frame.is(HAS_TRADED) || price != instrument.lastPrice())) {
            frame.set(HAS_TRADED, true);
            tradeHandler.note(instrument, price);
        }
        tradeHandler.protection().hold(true);
        trade(instrument, buy, sell, price);
        tradeHandler.protection().hold(false);
        return true;
    }

    private void trade(final Instrument instrument, final int buy, final int sell, final long price) {
        final long quantity = quantity(buy, sell);
        instrument.book().fill(buy, quantity);
        instrument.book().fill(sell, quantity);
        clearing.crossed(instrument, Liquidity.AUCTION, buy, sell, price, quantity);
        settle(buy);
        settle(sell);
        tradeHandler.follow(instrument, buy, sell, quantity);
        free(buy);
        free(sell);
    }

    /**
     * An iceberg trades with its whole quantity. Its remainder keeps its priority, and the peak is capped at that
     * remainder.
     */
    private void settle(final int order) {
        if (slab.leaves(order) == 0) {
            closer.takeOut(order);
        } else if (tradeHandler.isIceberg(order)) {
            specials.set(order, SpecialTerms.PEAK,
                Math.min(specials.get(order, SpecialTerms.PEAK), slab.leaves(order)));
        }
    }

    private void free(final int order) {
        if (slab.leaves(order) == 0) {
            closer.free(order);
        }
    }
}
