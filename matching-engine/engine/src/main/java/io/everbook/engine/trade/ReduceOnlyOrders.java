package io.everbook.engine.trade;

import io.everbook.api.internal.Feature;
import io.everbook.engine.book.Instrument;
import io.everbook.engine.book.OrderSlab;
import io.everbook.engine.book.SpecialTerms;
import io.everbook.engine.command.OrderTerms;
import io.everbook.engine.event.SpecialPublisher;
import io.everbook.engine.risk.Position;
import io.everbook.engine.risk.Positions;
import io.everbook.engine.state.EngineState;
import io.everbook.engine.table.Budget;
import io.everbook.engine.work.RowHeap;
import io.everbook.engine.work.Step;
import io.everbook.engine.work.Task;
import io.everbook.protocol.EndReason;
import io.everbook.protocol.Reason;
import io.everbook.protocol.Side;
import io.everbook.protocol.TimeInForce;

import java.util.Arrays;

/**
 * Keeps reduce-only orders within their positions (RED-1). Before such an order can trade, it is reduced to the
 * position that would remain if all of the account's orders with higher priority filled. The book therefore displays
 * only tradable quantity, and matching, liquidity checks and auctions can ignore positions.
 */
public final class ReduceOnlyOrders {
    /** The maximum number of reduce-only orders per account and instrument. */
    private static final int MOST = 100;
    private static final int BUY = Side.BUY.value();

    private final EngineState state;
    private final OrderSlab slab;
    private final SpecialTerms specials;
    private final Positions positions;
    private final Reserves reserves;
    private final TradeHandler tradeHandler;
    private final OrderCloser closer;
    private final SpecialPublisher events;
    /** The legs of a list are checked before any of them counts. */
    private final int[] sorted = new int[MOST + 2];
    /** For each sorted order, the quantity of the ordinary orders between it and the one before. */
    private final long[] between = new long[sorted.length + 1];

    public ReduceOnlyOrders(
        final EngineState state,
        final Reserves reserves,
        final TradeHandler tradeHandler,
        final OrderCloser closer,
        final SpecialPublisher events) {
        this.state = state;
        this.slab = state.slab();
        this.specials = state.orders().specials();
        this.positions = state.ledger().allPositions();
        this.reserves = reserves;
        this.tradeHandler = tradeHandler;
        this.closer = closer;
        this.events = events;
    }

    /** Checks a new order; one that waits off the book may wait for its position too. */
    public Reason fault(final Instrument instrument, final OrderTerms terms) {
        if (!hasPositions(instrument)) {
            return Reason.WOULD_NOT_REDUCE;
        }
        final Position position = positions.find(state.accounts().idOf(terms.accountKey), instrument.id());
        if (position != null && position.reducing() >= MOST) {
            return Reason.TOO_MANY_OPEN_ORDERS;
        }
        if (terms.isTied()) {
            return closer.ties().fault(instrument, position, terms);
        }
        final long least = terms.timeInForce == TimeInForce.FOK.value() ? terms.quantity : terms.minQuantity;
        return terms.waits || terms.isStop()
            || closable(instrument, position, terms.side) >= Math.max(1, least)
            ? Reason.NONE : Reason.WOULD_NOT_REDUCE;
    }

    /** Whether a new order would exceed the number that trimming or a liquidation may have to read (WRK-3). */
    public boolean isCrowded(final Instrument instrument, final OrderTerms terms) {
        final Position position = !hasPositions(instrument) || !state.has(Feature.BOUNDED_WORK)
            ? null : positions.find(state.accounts().idOf(terms.accountKey), instrument.id());
        return position != null && position.count() >= Positions.MAX_ORDERS
            && (position.reducing() > 0 || terms.isReduceOnly() || instrument.isCleared());
    }

    /** Cuts an order that is about to run, if it is one of these; returns whether it is still there. */
    boolean admit(final int order) {
        return !specials.has(order, SpecialTerms.REDUCES)
            || cut(order, held(reserves.position(order), slab.side(order))) > 0;
    }

    /** Trims the resting orders of all changed positions, after a step that has changed only a few. */
    public void trim() {
        for (Position next = positions.takeChanged(); next != null; next = positions.takeChanged()) {
            trim(next);
        }
    }

    /** Trims the resting orders of the changed position with the lowest account. Returns false if there is none. */
    public boolean trimNext(final Instrument instrument) {
        if (!hasPositions(instrument)) {
            return false;
        }
        final RowHeap saved = state.work().task().changedAccounts();
        if (saved.isEmpty()) {
            return trim(positions.takeChanged());
        }
        save(instrument);
        state.budget().spend(Budget.EVENT);
        trim(positions.find((int) saved.take(0), instrument.id()));
        return true;
    }

    /** Whether the engine keeps positions in an instrument. */
    public boolean hasPositions(final Instrument instrument) {
        return state.ledger().positions() != null || instrument.isCleared();
    }

    /** Moves the changed positions into the current task, if it will cut them. Those of others need no cut. */
    void save(final Instrument instrument) {
        final Task task = state.work().task();
        for (Position next = positions.takeChanged(); next != null; next = positions.takeChanged()) {
            if (next.instrument() == instrument.id() && task.has(Step.ACTIVATE)) {
                task.changedAccounts().with(0, next.account()).add();
            }
        }
    }

    /** Ends a record. Positions that are still noted have only lost orders, and a snapshot does not hold the note. */
    public void forgetChanged() {
        Position next = state.has(Feature.BOUNDED_WORK) ? positions.takeChanged() : null;
        while (next != null) {
            next = positions.takeChanged();
        }
    }

    private boolean trim(final Position position) {
        if (position != null && !state.instruments().ofId(position.instrument()).isFrozen()) {
            state.budget().spend(position.count());
            closer.ties().cancelOrphans(position);
            trim(position, BUY);
            trim(position, Side.SELL.value());
        }
        return position != null;
    }

    private void trim(final Position position, final int side) {
        final int count = sort(position, side);
        if (count > 0) {
            sumOthers(position, side, count);
        }
        long left = held(position, side);
        for (int i = 0; i < count; i++) {
            left -= Math.min(left, between[i]);
            left -= cut(sorted[i], left);
        }
    }

    /** Sorts the resting reduce-only orders of a side by price and then by entry, and returns their number. */
    private int sort(final Position position, final int side) {
        int count = 0;
        for (int place = 0; place < position.reducing(); place++) {
            final int order = position.at(place);
            if (rests(order, side)) {
                int at = count++;
                for (; at > 0 && isBefore(order, sorted[at - 1]); at--) {
                    sorted[at] = sorted[at - 1];
                }
                sorted[at] = order;
            }
        }
        return count;
    }

    private boolean isBefore(final int order, final int other) {
        return rank(order) == rank(other) ? specials.isEnteredBefore(order, other) : rank(order) > rank(other);
    }

    /** Ordinary orders at the same price count as trading first, which pro rata shares and icebergs can cause. */
    private void sumOthers(final Position position, final int side, final int count) {
        Arrays.fill(between, 0, count + 1, 0);
        for (int place = 0; place < position.count(); place++) {
            final int other = position.at(place);
            if (rests(other, side) && !specials.has(other, SpecialTerms.REDUCES)) {
                final int at = firstBehind(rank(other), count);
                between[at] = OrderTerms.sum(between[at], slab.leaves(other));
            }
        }
    }

    private int firstBehind(final long rank, final int count) {
        int low = 0;
        int high = count;
        while (low < high) {
            final int middle = low + high >>> 1;
            if (rank(sorted[middle]) > rank) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return low;
    }

    private boolean rests(final int order, final int side) {
        return slab.side(order) == side && slab.isAnyOf(order, OrderSlab.RESTING);
    }

    private long rank(final int order) {
        return slab.isMarket(order) ? Long.MAX_VALUE : slab.side(order) == BUY ? slab.price(order) : -slab.price(order);
    }

    /** Trims an order and returns its remaining open quantity. */
    private long cut(final int order, final long room) {
        final long open = Math.min(slab.leaves(order), lots(state.instrumentOf(order), room));
        if (open == 0) {
            closer.cancel(order, EndReason.WOULD_NOT_REDUCE);
        } else if (open < slab.leaves(order)) {
            lower(order, open);
            reserves.update(order);
            events.restated(order, true);
        }
        return open;
    }

    private void lower(final int order, final long open) {
        if (slab.isAnyOf(order, OrderSlab.RESTING)) {
            tradeHandler.lower(state.instrumentOf(order), order, slab.executed(order) + open);
        } else {
            slab.terms(order, slab.price(order), slab.executed(order) + open, open);
        }
    }

    /** Returns the quantity in whole lots by which orders of a side can reduce a position, which may be null. */
    static long closable(final Instrument instrument, final Position position, final int side) {
        return position == null ? 0 : lots(instrument, held(position, side));
    }

    /** Returns the quantity by which orders of a side can reduce a position. */
    static long held(final Position position, final int side) {
        return Math.max(0, side == BUY ? -position.quantity() : position.quantity());
    }

    static long lots(final Instrument instrument, final long quantity) {
        return quantity - quantity % instrument.filters().lotSize();
    }
}
