package io.everbook.engine.trade;

import io.everbook.api.internal.Feature;
import io.everbook.engine.book.Instrument;
import io.everbook.engine.book.OrderSlab;
import io.everbook.engine.book.SpecialTerms;
import io.everbook.engine.book.Stops;
import io.everbook.engine.command.OrderTerms;
import io.everbook.engine.event.SpecialPublisher;
import io.everbook.engine.risk.Position;
import io.everbook.engine.state.EngineState;
import io.everbook.engine.work.Step;
import io.everbook.protocol.EndReason;
import io.everbook.protocol.OrderType;
import io.everbook.protocol.Reason;

/**
 * Applies the rules of take-profit and stop-loss orders that are tied to a position (TPS-1 to TPS-6). All their state
 * is in their special terms. During a run those terms are only marked, because readers take an amend for the end of
 * the taker's run; the events follow when orders are activated.
 */
public final class TiedOrders {
    /** The maximum number of tied orders with a quantity per position, including pending exits. */
    private static final int MOST = 20;
    private static final int NONE = OrderSlab.NONE;

    private final EngineState state;
    private final OrderSlab slab;
    private final SpecialTerms specials;
    private final OrderLists lists;
    private final OrderCloser closer;
    private final Reserves reserves;
    private final SpecialPublisher events;

    TiedOrders(
        final EngineState state, final OrderCloser closer, final Reserves reserves, final SpecialPublisher events) {
        this.state = state;
        this.closer = closer;
        this.reserves = reserves;
        this.events = events;
        slab = state.slab();
        specials = state.orders().specials();
        lists = new OrderLists(state.orders());
    }

    /** {@return the flags that a new order gets for its tie} */
    public static int flags(final OrderTerms terms) {
        if (terms.isWhole()) {
            final int kind = Stops.takesProfit(terms.type) ? SpecialTerms.TAKES_PROFIT : 0;
            return SpecialTerms.TIED | SpecialTerms.WHOLE | kind;
        }
        return !terms.isTied() ? 0 : terms.waits ? SpecialTerms.EXIT : SpecialTerms.TIED;
    }

    /** Checks a new tied order, and fills in the quantity and the predecessor of a whole one. */
    Reason fault(final Instrument instrument, final Position position, final OrderTerms terms) {
        final long closable = ReduceOnlyOrders.closable(instrument, position, terms.side);
        if (closable == 0 && !terms.waits) {
            return Reason.WOULD_NOT_REDUCE;
        }
        if (terms.isWhole()) {
            terms.quantity = closable;
            terms.replaced = terms.replaced == NONE ? predecessor(position, terms) : terms.replaced;
            return Reason.NONE;
        }
        final int earlierExits = Math.max(0, terms.ahead - 1);
        return position == null || countWithQuantity(position, terms.replaced) + earlierExits < MOST
            ? Reason.NONE : Reason.TOO_MANY_OPEN_ORDERS;
    }

    private int countWithQuantity(final Position position, final int replaced) {
        int count = 0;
        for (int place = 0; place < position.reducing(); place++) {
            final int order = position.at(place);
            if (order != replaced && isActive(order, SpecialTerms.TIED | SpecialTerms.EXIT)
                && !specials.has(order, SpecialTerms.WHOLE)) {
                count++;
            }
        }
        return count;
    }

    private int predecessor(final Position position, final OrderTerms terms) {
        for (int place = 0; place < position.reducing(); place++) {
            final int order = position.at(place);
            if (isActive(order, SpecialTerms.WHOLE)
                && specials.has(order, SpecialTerms.TAKES_PROFIT) == Stops.takesProfit(terms.type)) {
                return order;
            }
        }
        return NONE;
    }

    private boolean isActive(final int order, final int flags) {
        return specials.has(order, flags) && !slab.isAnyOf(order, OrderSlab.WITHDRAWN);
    }

    /** Cancels the whole order that an accepted one of the same kind replaces, if there is one (TPS-2). */
    public void cancelPredecessor(final Instrument instrument, final OrderTerms terms) {
        final int old = predecessor(
            state.ledger().allPositions().find(state.accounts().idOf(terms.accountKey), instrument.id()), terms);
        if (old != NONE) {
            closer.cancel(old, EndReason.REPLACED);
        }
    }

    /**
     * Applies a trade or a bust to a position. If the position closes or reverses, its tied orders are marked at once,
     * because it can open again before they are cancelled.
     */
    static void movePosition(final EngineState state, final Position position, final long quantity) {
        final SpecialTerms specials = state.orders().specials();
        final boolean ends = Long.signum(quantity) != Long.signum(position.quantity());
        for (int place = 0; ends && place < position.reducing(); place++) {
            if (specials.has(position.at(place), SpecialTerms.TIED)) {
                specials.flag(position.at(place), SpecialTerms.ORPHANED);
            }
        }
        state.ledger().allPositions().set(position, quantity);
        state.ledger().allPositions().changed(position);
    }

    /** Cancels the orders that were tied to a position when it closed or reversed, in order of entry (TPS-4). */
    void cancelOrphans(final Position position) {
        for (int order = oldestOrphan(position); order != NONE; order = oldestOrphan(position)) {
            closer.cancel(order, EndReason.POSITION_CLOSED);
        }
    }

    private int oldestOrphan(final Position position) {
        int oldest = NONE;
        for (int place = 0; place < position.reducing(); place++) {
            final int order = position.at(place);
            if (isActive(order, SpecialTerms.ORPHANED) && (oldest == NONE || specials.isEnteredBefore(order, oldest))) {
                oldest = order;
            }
        }
        return oldest;
    }

    /** Gives a parked order that the engine sizes its current quantity, and returns whether that has changed. */
    public boolean resize(final Instrument instrument, final int order) {
        long open = isExit(order) ? specials.get(order, SpecialTerms.FILLED) : 0;
        if (specials.has(order, SpecialTerms.WHOLE)) {
            open = Math.min(ReduceOnlyOrders.closable(instrument, reserves.position(order), slab.side(order)),
                ReduceOnlyOrders.lots(instrument, Long.MAX_VALUE - slab.executed(order)));
        }
        if (open == 0 || open == slab.leaves(order)) {
            return false;
        }
        instrument.book().change(order, slab.price(order), slab.executed(order) + open);
        events.restated(order, true);
        return true;
    }

    /** Marks a stop that is about to be converted, if it protects a position (TPS-6). */
    public void triggered(final int order) {
        final int type = (int) specials.get(order, SpecialTerms.TYPE);
        if (OrderTerms.isStop(type) && specials.has(order, SpecialTerms.REDUCES) && state.has(Feature.WAITING_STOPS)) {
            specials.unflag(order, SpecialTerms.TAKES_PROFIT);
            specials.flag(order, SpecialTerms.TRIGGERED | (Stops.takesProfit(type) ? SpecialTerms.TAKES_PROFIT : 0));
        }
    }

    /** An order with a limit of its own is parked again only for a state that passes. */
    private boolean outlasts(final int order, final EndReason reason) {
        return slab.isMarket(order)
            ? isActive(order, SpecialTerms.WHOLE | SpecialTerms.TRIGGERED) && reason != EndReason.PROTECTION
            : isActive(order, SpecialTerms.TRIGGERED)
                && (reason == EndReason.WRONG_STATE || reason == EndReason.NO_REFERENCE);
    }

    private OrderType stopType(final int order) {
        final boolean isMarket = slab.isMarket(order);
        if (specials.get(order, SpecialTerms.TRAILING) > 0) {
            return isMarket ? OrderType.TRAILING_STOP : OrderType.TRAILING_STOP_LIMIT;
        }
        if (specials.has(order, SpecialTerms.TAKES_PROFIT)) {
            return isMarket ? OrderType.MARKET_IF_TOUCHED : OrderType.LIMIT_IF_TOUCHED;
        }
        return isMarket ? OrderType.STOP : OrderType.STOP_LIMIT;
    }

    /** Parks an order that cannot trade any further if it outlasts the reason, and returns whether it does. */
    boolean parkAgain(final int order, final EndReason reason) {
        if (!outlasts(order, reason)) {
            return false;
        }
        closer.takeOut(order);
        specials.unflag(order, SpecialTerms.TRIGGERED);
        specials.flag(order, state.has(Feature.WAITING_STOPS) ? SpecialTerms.WAITS : 0);
        specials.set(order, SpecialTerms.TYPE, stopType(order).value());
        specials.set(order, SpecialTerms.ENTRY, state.takeEntryNumber());
        state.instrumentOf(order).book().park(order);
        reserves.reprice(order);
        events.restated(order, false);
        state.work().task().elections().parkedAgain(state.orderId(order));
        state.work().task().append(Step.ACTIVATE);
        return true;
    }

    boolean isExit(final int order) {
        return specials.has(order, SpecialTerms.EXIT);
    }

    /**
     * Applies a fill of a bracket's working order to its exits (TPS-5). They stay pending while the fills only reduce
     * an opposite position.
     */
    void filled(final int working) {
        for (int exit = lists.after(working); exit != working; exit = lists.after(exit)) {
            if (specials.has(exit, SpecialTerms.TIED)
                || ReduceOnlyOrders.held(reserves.position(exit), slab.side(exit)) > 0) {
                specials.flag(exit, SpecialTerms.TIED);
                specials.set(exit, SpecialTerms.FILLED, slab.executed(working));
                state.work().task().elections().release(state.orderId(exit));
            }
        }
    }

    /** Takes a triggered exit out of its bracket, and cancels the other exit. The working order stays. */
    void leaveBracket(final int exit) {
        specials.unflag(exit, SpecialTerms.EXIT);
        final int next = lists.leave(exit);
        final int other = next == NONE || isExit(next) ? next : lists.after(next);
        if (other != NONE) {
            closer.cancel(other, EndReason.CONTINGENCY);
        }
    }
}
