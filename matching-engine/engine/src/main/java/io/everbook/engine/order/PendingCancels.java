package io.everbook.engine.order;

import io.everbook.api.internal.Feature;
import io.everbook.engine.book.Instrument;
import io.everbook.engine.book.OrderSlab;
import io.everbook.engine.book.SpecialTerms;
import io.everbook.engine.state.EngineState;
import io.everbook.engine.trade.BulkCancellations;
import io.everbook.engine.trade.OrderCloser;
import io.everbook.engine.work.Frame;
import io.everbook.engine.work.PendingWork;
import io.everbook.engine.work.Step;
import io.everbook.engine.work.Task;
import io.everbook.protocol.EndReason;

/**
 * Decides when a cancel takes effect while work is pending (WRK-2): at once, unless the work depends on the order, and
 * otherwise when the work ends.
 */
public final class PendingCancels {
    /** The steps that keep no position in the book, and nothing that they have computed from it. */
    static final long INDEPENDENT_STEPS = Task.setOf(Step.MATCH, Step.ACTIVATE, Step.APPLY_PRICES,
        Step.SWEEP_DEFERRED, Step.NOTIFY, Step.HALT_FOR_OUTAGE, Step.HALT_FOR_POLICY);

    private final EngineState state;
    private final OrderSlab slab;
    private final PendingWork work;
    private final OrderCloser closer;
    private final BulkCancellations bulkCancels;

    public PendingCancels(final EngineState state, final OrderCloser closer, final BulkCancellations bulkCancels) {
        this.state = state;
        this.slab = state.slab();
        this.work = state.work();
        this.closer = closer;
        this.bulkCancels = bulkCancels;
    }

    /**
     * Returns false if the caller may close the order now. Otherwise the order ends with its instrument's work, for the
     * given reason. Before logic version 8, it just stays.
     */
    boolean defers(final int order, final EndReason reason) {
        return work.isPending() && (state.has(Feature.PENDING_CANCELS) ? defer(order, reason) : work.isFrozen(order));
    }

    /** Ends all orders of a frozen instrument that match a filter with its work, without visiting them now. */
    void deferAll(final Instrument instrument, final int session, final int account, final int side) {
        bulkCancels.deferMassCancel(instrument, session, account, side);
    }

    private boolean defer(final int order, final EndReason reason) {
        final long orderId = state.orderId(order);
        if (work.isCancelPending(orderId) || work.isFrozen(order) && isNeeded(state.instrumentOf(order), order)) {
            state.expiries().remove(orderId);
            work.defer(state.instrumentOf(order), orderId, reason.value());
            return true;
        }
        bulkCancels.stepPast(order);
        return false;
    }

    /**
     * A fill-or-kill order and a minimum quantity have counted the orders within their reach, and so have the cost and
     * the quantity of a market order. A leg of a list could end one of those orders.
     */
    private boolean isNeeded(final Instrument instrument, final int order) {
        final Task task = work.taskOf(instrument);
        if (!task.hasOnly(INDEPENDENT_STEPS)) {
            return true;
        }
        final int taker = task.taker() == 0 ? OrderSlab.NONE : state.findOrder(task.taker());
        return taker != OrderSlab.NONE && !slab.isAnyOf(taker, OrderSlab.WITHDRAWN)
            && (work.mustFill(taker) || slab.isMarket(taker) && isComputed(instrument, taker))
            && (order == taker || closer.hasDependants(order) || isInReach(instrument, order, taker, task.top()));
    }

    /** An extension reserves no cost, and checks each match. */
    private boolean isComputed(final Instrument instrument, final int taker) {
        return !instrument.isCleared() || !state.has(Feature.EARLY_CANCELS) || slab.isAnyOf(taker, OrderSlab.SPECIAL)
            && state.orders().specials().get(taker, SpecialTerms.QUOTE_AMOUNT) != SpecialTerms.NONE;
    }

    private boolean isInReach(final Instrument instrument, final int order, final int taker, final Frame run) {
        return slab.isAnyOf(order, OrderSlab.RESTING) && slab.side(order) != slab.side(taker)
            && instrument.book().side(slab.side(order)).key(slab.price(order)) >= run.get(Task.LIMIT_KEY);
    }
}
