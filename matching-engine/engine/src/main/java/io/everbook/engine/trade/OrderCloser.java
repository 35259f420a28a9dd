package io.everbook.engine.trade;

import io.everbook.api.internal.NotInlined;
import io.everbook.engine.book.Instrument;
import io.everbook.engine.book.OrderRow;
import io.everbook.engine.book.OrderSelection;
import io.everbook.engine.book.OrderSlab;
import io.everbook.engine.book.Orders;
import io.everbook.engine.book.SpecialTerms;
import io.everbook.engine.command.IncomingCommand;
import io.everbook.engine.event.EventPublisher;
import io.everbook.engine.event.SpecialPublisher;
import io.everbook.engine.state.EngineState;
import io.everbook.engine.work.PendingWork;
import io.everbook.protocol.EndReason;

import java.util.function.IntPredicate;

/**
 * Closes orders: it publishes the event, removes the order from its book, frees its slot, and then closes the dependent
 * legs of its list (OCO-1, OTO-1).
 */
public final class OrderCloser {
    private final EngineState state;
    private final Orders orders;
    private final OrderSlab slab;
    private final IncomingCommand command;
    private final EventPublisher publisher;
    private final SpecialPublisher specialEvents;
    private final OrderLists lists;
    private final TiedOrders ties;
    private final PendingWork work;
    private final Reserves reserves;
    private final ClientIds clientIds;
    private final OrderReporter reporter;

    /** Creates the component. Its events carry the command number if the order's owner sent the command. */
    public OrderCloser(
        final EngineState state,
        final IncomingCommand command,
        final EventPublisher publisher,
        final SpecialPublisher specialEvents,
        final Reserves reserves,
        final ClientIds clientIds) {
        this.state = state;
        this.orders = state.orders();
        this.slab = orders.slab();
        this.command = command;
        this.publisher = publisher;
        this.specialEvents = specialEvents;
        this.lists = new OrderLists(orders);
        this.work = state.work();
        this.reserves = reserves;
        this.clientIds = clientIds;
        this.reporter = new OrderReporter(state);
        this.ties = new TiedOrders(state, this, reserves, specialEvents);
    }

    /** Notifies the owner, removes the order, and cancels the orders that depend on it. */
    public void cancel(final int order, final EndReason reason) {
        publisher.cancelled(command, order, reason);
        leave(order, reason);
    }

    /**
     * Cancels selected orders of a session in an instrument, oldest first, and returns whether none is left. The
     * orders that stay are charged to the budget last, so that they cannot keep the work from advancing.
     */
    boolean cancelWithinBudget(
        final int session, final Instrument instrument, final IntPredicate isSelected, final EndReason reason) {
        final OrderSelection selection =
            orders.select(session, OrderSelection.ANY, instrument.slot(), OrderSelection.ANY);
        for (int order = selection.next(); order != OrderSlab.NONE; order = selection.next()) {
            if (isSelected.test(order)) {
                cancel(order, reason);
                if (state.budget().isSpent()) {
                    return false;
                }
            }
        }
        state.budget().spend(selection.count());
        return true;
    }

    /** Cancels an order, with the event as the command's terminal response. */
    public void respond(final int order, final EndReason reason) {
        command.orderId(state.orderId(order));
        publisher.cancelledInResponse(command, order, reason);
        leave(order, reason);
    }

    /** Cancels a live order that may not trade now, unless it is a protective stop, which waits again (TPS-6). */
    public void refuse(final int order, final EndReason reason) {
        if (!ties.parkAgain(order, reason)) {
            cancel(order, reason);
        }
    }

    void expire(final int order, final EndReason reason) {
        if (!ties.parkAgain(order, reason)) {
            publisher.expired(order, reason);
            leave(order, reason);
        }
    }

    /** Closes an order that has no open quantity and whose owner has been notified. */
    void leave(final int order, final EndReason reason) {
        clientIds.keep(order, reason);
        reporter.closed(order, reason);
        takeOut(order);
        if (slab.isAnyOf(order, OrderSlab.SPECIAL)) {
            leaveList(order);
        } else {
            vacate(order);
        }
    }

    /** Frees a filled order that is neither in the book nor parked. */
    public void free(final int order) {
        clientIds.keep(order, EndReason.NULL_VAL);
        reporter.closed(order, EndReason.NULL_VAL);
        vacate(order);
    }

    @NotInlined
    private void vacate(final int order) {
        if (work.hasDeferred() && work.isCancelPending(state.orderId(order))) {
            specialEvents.cancelFailed(order);
        }
        final long row = slab.editRow(order);
        if (OrderRow.isAnyOf(row, OrderSlab.SPECIAL)) {
            vacateSpecial(order);
        }
        reserves.release(order, row);
        orders.end(order);
    }

    private void vacateSpecial(final int order) {
        if (orders.specials().get(order, SpecialTerms.EXPIRE_TIME) != 0) {
            state.expiries().remove(state.orderId(order));
        }
        if (orders.specials().has(order, SpecialTerms.FOLLOWS)) {
            state.instrumentOf(order).followers().remove(order);
        }
    }

    /** Ends an order's client order id alone: it continues under another. */
    public void rename(final int order, final long high, final long low) {
        if (high != slab.clientIdHigh(order) || low != slab.clientIdLow(order)) {
            clientIds.keep(order, EndReason.NULL_VAL);
            orders.rename(order, high, low);
        }
    }

    /** Removes an order from the book or from the parked orders. A running taker is in neither. */
    public void takeOut(final int order) {
        final Instrument instrument = state.instruments().at(slab.instrument(order));
        if (slab.isAnyOf(order, OrderSlab.RESTING)) {
            instrument.book().remove(order);
            work.moved(instrument);
        } else if (slab.isAnyOf(order, OrderSlab.PARKED)) {
            instrument.stops().remove(order);
            instrument.book().unpark(order);
        }
    }

    /** Whether the end of an order may end others. */
    public boolean hasDependants(final int order) {
        return slab.isAnyOf(order, OrderSlab.SPECIAL) && lists.isInList(order);
    }

    private void leaveList(final int order) {
        final int role = lists.role(order);
        final boolean isExit = ties.isExit(order);
        final int rest = lists.leave(order);
        vacate(order);
        if (rest != OrderSlab.NONE && role != OrderLists.NO_ROLE && !isExit) {
            endUnlessTied(rest, role);
        }
    }

    /** The exits of a bracket outlive their working order once they are tied to the position. */
    private void endUnlessTied(final int first, final int role) {
        if (!orders.specials().has(first, SpecialTerms.TIED)) {
            endDependants(first, role);
        }
    }

    /** Those left in the ring, in the order of their legs; a working order does not depend on its pending ones. */
    private void endDependants(final int first, final int role) {
        int order = first;
        while (order != OrderSlab.NONE) {
            final boolean working = role == OrderLists.PENDING && lists.role(order) == OrderLists.WORKING;
            final int next = lists.leave(order);
            if (!working) {
                cancel(order, EndReason.CONTINGENCY);
            }
            order = next;
        }
    }

    /** Applies a trade to the order's list: cancels the other OCO leg, or activates the pending legs. */
    void traded(final int order) {
        if (hasDependants(order)) {
            final int role = lists.role(order);
            if (role == OrderLists.OCO) {
                endPartner(order);
            } else if (role == OrderLists.WORKING && ties.isExit(lists.after(order))) {
                ties.filled(order);
                if (slab.leaves(order) == 0) {
                    endUnlessTied(lists.leave(order), role);
                }
            } else if (role == OrderLists.WORKING && slab.leaves(order) == 0) {
                release(lists.leave(order));
            }
        }
    }

    /** Cancels the other order of a pair, or the other exit of a bracket. */
    public void endPartner(final int order) {
        if (ties.isExit(order)) {
            ties.leaveBracket(order);
        } else if (lists.isInList(order) && lists.role(order) == OrderLists.OCO) {
            endDependants(lists.leave(order), OrderLists.OCO);
        }
    }

    private void release(final int first) {
        int order = first;
        do {
            work.task().elections().release(state.orderId(order));
            order = lists.after(order);
        } while (order != first && order != OrderSlab.NONE);
    }

    /** {@return the rules of orders that are tied to a position} */
    public TiedOrders ties() {
        return ties;
    }

    /** {@return the rings of orders that depend on each other} */
    public OrderLists lists() {
        return lists;
    }
}
