package io.everbook.engine.reference;

import io.everbook.protocol.Reason;

import java.util.List;

import static io.everbook.engine.reference.ReferenceChecks.first;
import static io.everbook.engine.reference.ReferenceChecks.when;

/**
 * The limits on the parts of an iceberg (ICE-3) and on parked orders (STP-5), counted from the orders each time.
 */
final class ReferenceCounts {
    static final int MOST_PARTS = 1_000;

    private static final int NO_PARTS_LIMIT = 0xFFFF;

    private ReferenceCounts() {
    }

    private static boolean areInForce(final ReferenceState state) {
        return state.logicVersion >= 8;
    }

    static void begin(final ReferenceState state, final ReferenceInstrument instrument) {
        if (areInForce(state)) {
            instrument.mostParts = 100;
            instrument.mostParked = 200;
        }
    }

    static boolean isInvalid(final ReferenceState state, final CommandBytes c) {
        return areInForce(state) && (c.u16(50) > MOST_PARTS && c.u16(50) != NO_PARTS_LIMIT || c.i32(52) < 0);
    }

    static void set(final ReferenceState state, final ReferenceInstrument instrument, final CommandBytes c) {
        if (areInForce(state) && c.u16(50) != 0) {
            instrument.mostParts = Math.min(c.u16(50), MOST_PARTS);
        }
        if (areInForce(state) && c.i32(52) != 0) {
            instrument.mostParked = c.i32(52);
        }
    }

    /** The field check of the older versions. */
    static boolean isPeakInvalid(final ReferenceState state, final ReferenceOrder order) {
        return !areInForce(state) && hasMoreParts(order, MOST_PARTS);
    }

    private static boolean hasMoreParts(final ReferenceOrder o, final int most) {
        return o.displayQuantity > 0 && Sums.notional(o.displayQuantity, most).compareTo(Sums.big(o.quantity)) < 0;
    }

    /** The list holds the orders of the command up to the one that is checked, which is its last. */
    static Reason ofNew(final ReferenceState state, final List<ReferenceOrder> orders) {
        final ReferenceOrder order = orders.get(orders.size() - 1);
        final List<ReferenceOrder> held = order.instrument.parked.stream()
            .filter(other -> other.account == order.account && (order.account != 0 || other.session == order.session))
            .toList();
        final long added = orders.stream().filter(ReferenceCounts::parks).count();
        return first(
            () -> when(hasMoreParts(order, order.instrument.mostParts), Reason.TOO_MANY_ICEBERG_PARTS),
            () -> when(parks(order) && held.stream().noneMatch(other -> other == order.replaced)
                && held.size() + added
                > ReferenceSettings.of(state, order, ReferenceSettings.PARKED, order.instrument.mostParked),
                Reason.TOO_MANY_PARKED_ORDERS));
    }

    private static boolean parks(final ReferenceOrder order) {
        return order.pending || Kinds.isParked(order.type);
    }

    static Reason ofAmend(final ReferenceState state, final ReferenceOrder order, final ReferenceOrder next) {
        return when(state.meets("ICE-3 in an amend", hasMoreParts(next, order.instrument.mostParts)
                && (next.quantity > order.quantity || next.displayQuantity < order.displayQuantity)),
            Reason.TOO_MANY_ICEBERG_PARTS);
    }
}
