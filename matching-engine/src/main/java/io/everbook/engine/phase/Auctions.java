package io.everbook.engine.phase;

import io.everbook.api.extension.TradeView;
import io.everbook.api.internal.Feature;
import io.everbook.engine.book.Book;
import io.everbook.engine.book.BookSide;
import io.everbook.engine.book.BookWalk;
import io.everbook.engine.book.Instrument;
import io.everbook.engine.book.InstrumentRules;
import io.everbook.engine.book.OrderSlab;
import io.everbook.engine.book.SpecialTerms;
import io.everbook.engine.event.MarketPublisher;
import io.everbook.engine.host.ExtensionCalls;
import io.everbook.engine.match.AuctionPrice;
import io.everbook.engine.order.Activations;
import io.everbook.engine.order.EntryCheck;
import io.everbook.engine.partition.EngineState;
import io.everbook.engine.state.Budget;
import io.everbook.engine.trade.BulkCancellations;
import io.everbook.engine.trade.Clearing;
import io.everbook.engine.trade.OrderCloser;
import io.everbook.engine.trade.Scheduler;
import io.everbook.engine.trade.TradeHandler;
import io.everbook.engine.work.Frame;
import io.everbook.engine.work.LongQueue;
import io.everbook.engine.work.PendingWork;
import io.everbook.engine.work.RowHeap;
import io.everbook.engine.work.Step;
import io.everbook.protocol.EndReason;
import io.everbook.protocol.Liquidity;
import io.everbook.protocol.Side;

/**
 * Uncrosses call auctions (AUC-1 to AUC-3). Stops that the auction price triggers join first. Both sides then trade at
 * one price: market orders first, then limit orders in price-time priority.
 */
public final class Auctions {
    /** The first variable that {@link #prepare} leaves to its caller. */
    static final int FIRST_FREE_VARIABLE = 3;

    private static final long NO_PRICE = InstrumentRules.NO_PRICE;
    private static final int BUY = Side.BUY.value();
    private static final int SELL = Side.SELL.value();
    /** The variables that the end of an auction uses, also in the frame that {@link #prepare} is given. */
    private static final int PRICE = 0;
    private static final int IS_ELECTING = 1;
    private static final int ARE_ACCOUNTS_CHECKED = 2;
    /** The variable of the step that checks the accounts. */
    private static final int NEXT_ORDER = 0;
    /** The columns of the joining stops. */
    private static final int ENTRY = 0;
    private static final int ORDER_ID = 1;

    private final EngineState state;
    private final ExtensionCalls extensions;
    private final OrderSlab slab;
    private final SpecialTerms specials;
    private final PendingWork work;
    private final TradeHandler tradeHandler;
    private final OrderCloser closer;
    private final Activations activations;
    private final BulkCancellations bulkCancels;
    private final Clearing clearing;
    private final MarketPublisher events;

    /** Creates the component. Auction trades are cleared like others, and both sides pay the taker fee. */
    public Auctions(
        final EngineState state,
        final Scheduler scheduler,
        final TradeHandler tradeHandler,
        final OrderCloser closer,
        final Activations activations,
        final BulkCancellations bulkCancels,
        final Clearing clearing,
        final MarketPublisher events,
        final ExtensionCalls extensions) {
        this.extensions = extensions;
        this.state = state;
        this.slab = state.slab();
        this.work = state.work();
        this.specials = state.orders().specials();
        this.tradeHandler = tradeHandler;
        this.closer = closer;
        this.activations = activations;
        this.bulkCancels = bulkCancels;
        this.clearing = clearing;
        this.events = events;
        scheduler.on(Step.UNCROSS, this::advanceUncross);
        scheduler.on(Step.CHECK_ACCOUNTS, this::checkNextAccount);
    }

    /**
     * Advances the search for the price, and lets the stops join that a price triggers. Returns true once a price
     * triggers no more. The caller must then use {@link #price} at once, because a snapshot does not hold it.
     */
    boolean prepare(final Instrument instrument, final Frame frame) {
        final RowHeap joining = work.task().joiningStops();
        if (instrument.isCleared() && !frame.is(ARE_ACCOUNTS_CHECKED)) {
            return !pushAccountChecks(instrument, frame);
        }
        if (frame.is(IS_ELECTING)) {
            electOne(instrument, frame);
        } else if (!joining.isEmpty()) {
            join(instrument, state.findOrder(joining.take(ORDER_ID)), frame.get(PRICE));
        } else if (find(instrument)) {
            frame.set(PRICE, price().price());
            return frame.get(PRICE) == NO_PRICE || !electOne(instrument, frame);
        }
        return false;
    }

    /** Returns false if the extension does not let the auction end. */
    private boolean pushAccountChecks(final Instrument instrument, final Frame frame) {
        if (extensions.mayOpen(instrument)) {
            frame.set(ARE_ACCOUNTS_CHECKED, true);
            work.task().push(Step.NOTIFY);
            work.task().push(Step.CHECK_ACCOUNTS).set(NEXT_ORDER, BookWalk.first(instrument.book()));
        }
        return frame.is(ARE_ACCOUNTS_CHECKED);
    }

    /** The walk continues at an order of another account, which the cancellation leaves in place (EXT-6). */
    private void checkNextAccount(final Instrument instrument, final Frame frame) {
        int order = frame.getInt(NEXT_ORDER);
        if (order == OrderSlab.NONE) {
            work.task().pop();
            return;
        }
        final int account = slab.account(order);
        while (order != OrderSlab.NONE && slab.account(order) == account) {
            order = BookWalk.after(instrument.book(), slab, order);
            state.budget().spend(Budget.EVENT);
        }
        frame.set(NEXT_ORDER, order);
        if (!extensions.mayJoinUncross(instrument, state.accounts().idOf(account))) {
            bulkCancels.sweepAccount(account, instrument, EndReason.INSUFFICIENT_BALANCE, SpecialTerms.REDUCES);
        }
    }

    /** Whether the auction that {@link #prepare} has just finished with may trade. */
    boolean mayUncross(final Instrument instrument, final Frame frame) {
        return (!instrument.isCleared() || frame.is(ARE_ACCOUNTS_CHECKED) && extensions.mayOpen(instrument))
            && isWithin(instrument, instrument.rules().entryBand());
    }

    private boolean electOne(final Instrument instrument, final Frame frame) {
        final int order = instrument.stops().takeFixed(frame.get(PRICE));
        frame.set(IS_ELECTING, order != OrderSlab.NONE);
        if (order != OrderSlab.NONE) {
            state.budget().spend(Budget.EVENT);
            work.task().joiningStops()
                .with(ENTRY, specials.get(order, SpecialTerms.ENTRY)).with(ORDER_ID, state.orderId(order)).add();
        }
        return order != OrderSlab.NONE;
    }

    private void join(final Instrument instrument, final int order, final long price) {
        state.budget().spend(Budget.EVENT);
        if (order != OrderSlab.NONE) {
            activations.join(instrument, order, price);
        }
    }

    /** Advances the search for the price without stops, and returns whether it is finished. */
    boolean find(final Instrument instrument) {
        return price().find(instrument, state.has(Feature.EXACT_AUCTIONS), state.budget());
    }

    /** The result of the search that has just finished. */
    AuctionPrice price() {
        return work.task().price();
    }

    /** Whether that price is within so many basis points of the reference, or nothing would trade. */
    boolean isWithin(final Instrument instrument, final int band) {
        return EntryCheck.isWithin(instrument, price().price(), band);
    }

    /** Publishes that price, and pushes the steps that trade at it and end the orders that may not stay. */
    void pushUncross(final Instrument instrument) {
        final long price = price().price();
        events.uncrossed(instrument, price());
        instrument.breaker().clear();
        work.task().push(Step.NOTIFY);
        bulkCancels.pushSweep(EndReason.AUCTION_REMAINDER);
        if (price != NO_PRICE) {
            tradeHandler.note(instrument, price);
            work.task().push(Step.UNCROSS).set(PRICE, price);
        }
    }

    private void advanceUncross(final Instrument instrument, final Frame frame) {
        final int buy = head(instrument.book(), BUY, frame.get(PRICE));
        final int sell = head(instrument.book(), SELL, frame.get(PRICE));
        final LongQueue triggered = work.task().protectedSessions();
        if (buy != OrderSlab.NONE && sell != OrderSlab.NONE && clearing.prepare(instrument, TradeView.Kind.AUCTION,
            buy, sell, frame.get(PRICE), Math.min(slab.leaves(buy), slab.leaves(sell)))) {
            tradeHandler.protection().hold(true);
            trade(instrument, buy, sell, frame.get(PRICE));
            tradeHandler.protection().hold(false);
        } else if (triggered.isEmpty()) {
            work.task().pop();
        } else {
            state.budget().spend(1);
            tradeHandler.protection().cancel(
                state.quotes().find((int) triggered.take(), instrument.slot()), EndReason.MARKET_MAKER_PROTECTION);
        }
    }

    /** Returns the order of a side that trades next, if its limit allows the price. */
    private int head(final Book book, final int side, final long price) {
        if (book.market(side).count() > 0) {
            return book.market(side).first();
        }
        final BookSide levels = book.side(side);
        return levels.isReachedBy(levels.key(price)) ? levels.bestOrder() : OrderSlab.NONE;
    }

    private void trade(final Instrument instrument, final int buy, final int sell, final long price) {
        final long quantity = Math.min(slab.leaves(buy), slab.leaves(sell));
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
