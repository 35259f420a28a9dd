package io.everbook.engine.order;

import io.everbook.api.internal.Feature;
import io.everbook.engine.book.CountLimits;
import io.everbook.engine.book.Instrument;
import io.everbook.engine.book.OrderSlab;
import io.everbook.engine.book.SpecialTerms;
import io.everbook.engine.command.OrderTerms;
import io.everbook.engine.partition.EngineState;
import io.everbook.engine.session.Session;
import io.everbook.protocol.Reason;

/**
 * Checks a new or amended order against the instrument's limits on the parts of an iceberg (ICE-3) and on an account's
 * parked orders (STP-5). It changes nothing.
 */
final class CountCheck {
    private final EngineState state;
    private final OrderSlab slab;

    CountCheck(final EngineState state) {
        this.state = state;
        slab = state.slab();
    }

    /** Before ICE-3, an iceberg with more than 1,000 parts had an invalid field. */
    boolean isPeakInvalid(final long quantity, final long displayQuantity) {
        return !state.has(Feature.ORDER_COUNT_LIMITS) && CountLimits.NONE.hasTooManyParts(quantity, displayQuantity);
    }

    Reason entryFault(final Session session, final Instrument instrument, final OrderTerms terms) {
        final CountLimits limits = state.orderLimits().counts(instrument);
        if (limits.hasTooManyParts(terms.quantity, terms.displayQuantity)) {
            return Reason.TOO_MANY_ICEBERG_PARTS;
        }
        if (!terms.isStop() && !terms.waits || replacesParked(terms)) {
            return Reason.NONE;
        }
        // The first order of a list is never parked.
        final int parked = Math.max(0, terms.ahead - 1)
            + state.instruments().parkedCounts().of(session.slot(), terms.accountKey, instrument.slot());
        return parked < limits.parkedOrders() ? Reason.NONE : Reason.TOO_MANY_PARKED_ORDERS;
    }

    private boolean replacesParked(final OrderTerms terms) {
        return terms.replaced != OrderSlab.NONE && slab.isAnyOf(terms.replaced, OrderSlab.PARKED)
            && slab.account(terms.replaced) == terms.accountKey;
    }

    /** An iceberg that is older than the limit may still be repriced and reduced. */
    Reason amendFault(final Instrument instrument, final int order, final Amendment to) {
        final boolean mayAddParts = to.displayQuantity > 0
            && (to.grows || to.displayQuantity < state.orders().specials().get(order, SpecialTerms.DISPLAY));
        return mayAddParts && state.orderLimits().counts(instrument).hasTooManyParts(to.quantity, to.displayQuantity)
            ? Reason.TOO_MANY_ICEBERG_PARTS : Reason.NONE;
    }
}
