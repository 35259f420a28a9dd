package io.everbook.engine.trade;

import io.everbook.api.extension.Verdict;
import io.everbook.engine.book.AuctionPairs;
import io.everbook.engine.book.Book;
import io.everbook.engine.book.Instrument;
import io.everbook.engine.book.InstrumentRules;
import io.everbook.engine.book.OrderSlab;
import io.everbook.engine.command.OrderTerms;
import io.everbook.engine.state.EngineState;
import io.everbook.engine.table.Budget;
import io.everbook.engine.work.LongQueue;
import io.everbook.protocol.EndReason;
import io.everbook.protocol.Side;

/**
 * Finds the orders that an extension would refuse in an uncross, so that they do not set its price (AUC-7). Each check
 * depends on the fills before it, so the trial settles the trades in their real order and then rolls them back.
 */
public final class AuctionTrial {
    private static final int MAX_PAIRS = 1_000;
    private static final long MAX_COST = (long) Budget.EVENTS_PER_RECORD * Budget.EVENT;

    private final EngineState state;
    private final OrderSlab slab;
    private final ExtensionClearing clearing;
    private final OrderCloser closer;
    private final Cursor buyer = new Cursor();
    private final Cursor seller = new Cursor();
    /** The id and the end reason of each refused order. */
    private final LongQueue refused = new LongQueue();
    private long trades;

    public AuctionTrial(final EngineState state, final ExtensionClearing clearing, final OrderCloser closer) {
        this.state = state;
        this.clearing = clearing;
        this.closer = closer;
        slab = state.slab();
    }

    /** Cancels the first refused order or all of them, and returns whether there was any. A fault cancels none. */
    public boolean cancelRefused(final Instrument instrument, final long price, final boolean findsAll) {
        final long leftAtEnd = state.budget().left() - MAX_COST;
        buyer.moveTo(AuctionPairs.first(instrument.book(), Side.BUY.value()));
        seller.moveTo(AuctionPairs.first(instrument.book(), Side.SELL.value()));
        trades = 0;
        clearing.transaction().begin();
        int pairs = 0;
        while (pairs < MAX_PAIRS && state.budget().left() > leftAtEnd && (findsAll || refused.isEmpty())
            && tryPair(instrument, price)) {
            pairs++;
        }
        clearing.transaction().rollBack();
        if (clearing.hasFailed(instrument)) {
            refused.clear();
        }
        final boolean isAnyRefused = !refused.isEmpty();
        while (!refused.isEmpty()) {
            final int order = state.findOrder(refused.take());
            final EndReason reason = EndReason.get((short) refused.take());
            if (order != OrderSlab.NONE) {
                closer.refuse(order, reason);
            }
        }
        return isAnyRefused;
    }

    /** Returns whether the trial continues. */
    private boolean tryPair(final Instrument instrument, final long target) {
        final long price = AuctionPairs.price(slab, buyer.order, seller.order, target);
        if (price == InstrumentRules.NO_PRICE) {
            return false;
        }
        final long quantity = Math.min(buyer.left, seller.left);
        final Verdict verdict = clearing.checkAuction(
            instrument, buyer.order, seller.order, price, quantity, trades, buyer.notional, seller.notional);
        if (verdict != Verdict.TRADE) {
            final Cursor side = verdict.cancelsMaker() ? seller : buyer;
            refused.add(state.orderId(side.order));
            refused.add(verdict.reason().value());
            side.fill(instrument.book(), side.left, 0);
        } else if (clearing.post(instrument)) {
            clearing.transaction().events().discard();
            trades++;
            final long value = instrument.terms().quote().units(price, quantity);
            buyer.fill(instrument.book(), quantity, value);
            seller.fill(instrument.book(), quantity, value);
        }
        return !clearing.hasFailed(instrument);
    }

    /** The current order of one side, and what the trial has done to it. */
    private final class Cursor {
        private int order;
        private long left;
        private long notional;

        void moveTo(final int next) {
            order = next;
            left = next == OrderSlab.NONE ? 0 : slab.leaves(next);
            notional = 0;
        }

        void fill(final Book book, final long quantity, final long value) {
            left -= quantity;
            notional = OrderTerms.sum(notional, value);
            if (left == 0) {
                moveTo(AuctionPairs.after(book, slab, order));
            }
        }
    }
}
