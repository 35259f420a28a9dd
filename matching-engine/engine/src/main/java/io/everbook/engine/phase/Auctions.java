package io.everbook.engine.phase;

import io.everbook.api.internal.Feature;
import io.everbook.engine.book.BookSide;
import io.everbook.engine.book.BookWalk;
import io.everbook.engine.book.Instrument;
import io.everbook.engine.book.InstrumentRules;
import io.everbook.engine.book.OrderSlab;
import io.everbook.engine.book.SpecialTerms;
import io.everbook.engine.event.MarketPublisher;
import io.everbook.engine.extension.host.ExtensionCalls;
import io.everbook.engine.match.AuctionPrice;
import io.everbook.engine.order.Activations;
import io.everbook.engine.order.EntryCheck;
import io.everbook.engine.state.EngineState;
import io.everbook.engine.table.Budget;
import io.everbook.engine.trade.AuctionTrial;
import io.everbook.engine.trade.BulkCancellations;
import io.everbook.engine.trade.OrderCloser;
import io.everbook.engine.trade.Scheduler;
import io.everbook.engine.work.Frame;
import io.everbook.engine.work.PendingWork;
import io.everbook.engine.work.RowHeap;
import io.everbook.engine.work.Step;
import io.everbook.protocol.EndReason;
import io.everbook.protocol.Side;

/**
 * Finds the price at which a call auction ends (AUC-1, AUC-3). Stops that a price triggers join, and orders that keep
 * it outside the band (AUC-5) or that an extension refuses (AUC-7) leave, until a price stands.
 */
public final class Auctions {
    /** The first of the three variables that {@link #prepare} leaves to its caller. */
    static final int FIRST_FREE_VARIABLE = 3;

    private static final long NO_PRICE = InstrumentRules.NO_PRICE;
    private static final int BUY = Side.BUY.value();
    private static final int SELL = Side.SELL.value();
    /** The variables that the end of an auction uses, also in the frame that {@link #prepare} is given. */
    private static final int PRICE = 0;
    private static final int IS_ELECTING = 1;
    private static final int ARE_ACCOUNTS_CHECKED = 2;
    private static final int TRIALS = 6;
    /** After a refusal the price changes, so the first trials end there. The later ones must make faster progress. */
    private static final int EXACT_TRIALS = 8;
    private static final int MAX_TRIALS = 16;
    /** The variables of the step that cancels the orders outside the band. */
    private static final int SIDE = 0;
    private static final int EDGE = 1;
    private static final int ENDS_MARKET_ORDERS = 2;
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
    private final Uncross uncross;
    private final OrderCloser closer;
    private final Activations activations;
    private final BulkCancellations bulkCancels;
    private final AuctionTrial trial;
    private final MarketPublisher events;

    /** Registers the steps that precede an uncross. */
    public Auctions(
        final EngineState state,
        final Scheduler scheduler,
        final Uncross uncross,
        final OrderCloser closer,
        final Activations activations,
        final BulkCancellations bulkCancels,
        final AuctionTrial trial,
        final MarketPublisher events,
        final ExtensionCalls extensions) {
        this.extensions = extensions;
        this.state = state;
        this.slab = state.slab();
        this.work = state.work();
        this.specials = state.orders().specials();
        this.uncross = uncross;
        this.closer = closer;
        this.activations = activations;
        this.bulkCancels = bulkCancels;
        this.trial = trial;
        this.events = events;
        scheduler.on(Step.CANCEL_OUTSIDE_BAND, this::cancelNextOutsideBand);
        scheduler.on(Step.CHECK_ACCOUNTS, this::checkNextAccount);
    }

    /**
     * Advances the search for the price, and lets the stops join that a price triggers. Returns true once a price
     * stands. The caller must then use {@link #price} at once, because a snapshot does not hold it.
     */
    boolean prepare(final Instrument instrument, final Frame frame, final int band) {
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
            return frame.get(PRICE) == NO_PRICE || stands(instrument, frame, band);
        }
        return false;
    }

    /** Returns false after starting a change of the book, which calls for another search. */
    private boolean stands(final Instrument instrument, final Frame frame, final int band) {
        if (!state.has(Feature.BOUNDED_AUCTIONS) || isWithin(instrument, band)) {
            return !electOne(instrument, frame) && !cancelRefused(instrument, frame);
        }
        if (!isOverdue(instrument)) {
            return true;
        }
        final long reference = instrument.reference();
        final int side = frame.get(PRICE) > reference ? BUY : SELL;
        final long edge = side == BUY ? InstrumentRules.upper(reference, band) : InstrumentRules.lower(reference, band);
        work.task().push(Step.CANCEL_OUTSIDE_BAND).set(SIDE, side).set(EDGE, edge)
            .set(ENDS_MARKET_ORDERS, bestBeyond(instrument.book().side(side), edge) == OrderSlab.NONE);
        return false;
    }

    /** Whether an auction may no longer be extended for the band. */
    boolean isOverdue(final Instrument instrument) {
        return instrument.auctionBounds().isOverdue(state.taskTimeNs());
    }

    private void cancelNextOutsideBand(final Instrument instrument, final Frame frame) {
        final int side = frame.getInt(SIDE);
        final int order = frame.is(ENDS_MARKET_ORDERS)
            ? instrument.book().market(side).first() : bestBeyond(instrument.book().side(side), frame.get(EDGE));
        if (order == OrderSlab.NONE) {
            work.task().pop();
        } else {
            closer.refuse(order, EndReason.OUTSIDE_BAND);
        }
    }

    private static int bestBeyond(final BookSide side, final long edge) {
        return side.depth() > 0 && side.key(side.bestPrice()) > side.key(edge) ? side.bestOrder() : OrderSlab.NONE;
    }

    private boolean cancelRefused(final Instrument instrument, final Frame frame) {
        final long trials = frame.get(TRIALS);
        if (!uncross.isChecked(instrument) || trials == MAX_TRIALS) {
            return false;
        }
        frame.set(TRIALS, trials + 1);
        return trial.cancelRefused(instrument, frame.get(PRICE), trials >= EXACT_TRIALS);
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
    boolean mayUncross(final Instrument instrument, final Frame frame, final int band) {
        return (!instrument.isCleared() || frame.is(ARE_ACCOUNTS_CHECKED) && extensions.mayOpen(instrument))
            && checkBand(instrument, band);
    }

    /** Returns whether the price just found is within the band. If it is not, that counts as an extension. */
    boolean checkBand(final Instrument instrument, final int band) {
        final boolean isWithin = isWithin(instrument, band);
        if (!isWithin && state.has(Feature.BOUNDED_AUCTIONS)) {
            instrument.auctionBounds().extended(instrument.rules(), state.timeNs());
        }
        return isWithin;
    }

    private boolean electOne(final Instrument instrument, final Frame frame) {
        final int waiting = instrument.stops().oldestWaiting(true, true);
        if (waiting != OrderSlab.NONE) {
            state.budget().spend(Budget.EVENT);
            instrument.stops().endWait(waiting, NO_PRICE);
            frame.set(IS_ELECTING, true);
            return true;
        }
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
    private boolean isWithin(final Instrument instrument, final int band) {
        return EntryCheck.isWithin(instrument, price().price(), band);
    }

    /** Publishes that price, and pushes the steps that trade at it and end the orders that may not stay. */
    void pushUncross(final Instrument instrument, final int band) {
        final long price = price().price();
        events.uncrossed(instrument, price());
        instrument.breaker().clear();
        work.task().push(Step.NOTIFY);
        bulkCancels.pushSweep(EndReason.AUCTION_REMAINDER);
        if (price != NO_PRICE) {
            uncross.push(instrument, price, band);
        }
    }
}
