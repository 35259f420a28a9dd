package io.everbook.engine.reference;

import io.everbook.protocol.EndReason;
import io.everbook.protocol.InstrumentState;
import io.everbook.protocol.OrderType;
import io.everbook.protocol.Reason;
import io.everbook.protocol.TimeInForce;

import static io.everbook.engine.reference.CommandBytes.NULL;
import static io.everbook.engine.reference.CommandBytes.NULL_ENUM;
import static io.everbook.engine.reference.ReferenceChecks.first;
import static io.everbook.engine.reference.ReferenceChecks.when;

/**
 * Amends (AMD-1, AMD-2): judged on a copy of the order as it would be, then made.
 */
final class ReferenceAmends {
    private final ReferenceParts parts;
    private final ReferenceState state;

    ReferenceAmends(final ReferenceParts parts) {
        this.parts = parts;
        this.state = parts.state;
    }

    Outcome amend(final ReferenceOrder order, final CommandBytes c) {
        final ReferenceAmend amend = new ReferenceAmend(order);
        amend.name(c.clientId(72));
        amend.price(c.i64(88));
        amend.quantity(c.i64(96));
        return amend(amend);
    }

    Outcome amendSpecial(final ReferenceOrder order, final CommandBytes c) {
        final ReferenceAmend amend = new ReferenceAmend(order);
        amend.name(c.clientId(72));
        amend.type(c.u8(128) == NULL_ENUM ? null : OrderType.get((short) c.u8(128)));
        amend.timeInForce(c.u8(129) == NULL_ENUM ? null : TimeInForce.get((short) c.u8(129)));
        amend.price(c.i64(88));
        amend.quantity(c.i64(96));
        amend.stopPrice(c.i64(104));
        amend.displayQuantity(c.i64(112));
        amend.expireTimeNs(c.i64(120));
        return amend(amend);
    }

    private Outcome amend(final ReferenceAmend amend) {
        final ReferenceOrder order = amend.order;
        final ReferenceOrder next = amend.next;
        final Reason reason = reason(amend);
        if (reason != Reason.NONE) {
            return Outcome.rejected(reason);
        }
        if (next.quantity <= order.executed) {
            parts.endings.cancel(order, EndReason.AMENDED_BELOW_EXECUTED).with("terminal", true);
            return Outcome.accepted(order.id);
        }
        final boolean keeps = amend.keepsPriority();
        final ReferenceOrder partner = amend.partner();
        amend.make(++state.entries);
        parts.events.amended(order, keeps, true);
        if (partner != null) {
            amendPartner(partner, next.quantity);
        }
        if (!keeps && !order.isParked()) {
            runAgain(order);
        }
        return Outcome.accepted(order.id);
    }

    private void amendPartner(final ReferenceOrder partner, final long quantity) {
        final boolean keeps = partner.isParked() || quantity < partner.quantity
            || quantity == partner.quantity && state.logicVersion >= 3;
        partner.quantity = quantity;
        partner.tip = Math.min(partner.tip, partner.leaves());
        parts.events.amended(partner, keeps, false);
        if (!keeps) {
            parts.books.remove(partner);
            parts.books.rest(partner);
        }
    }

    private void runAgain(final ReferenceOrder order) {
        parts.books.remove(order);
        if (order.instrument.matches()) {
            parts.stops.afterRun(order.instrument, parts.matching.run(new ReferenceRun(order, NULL)));
        } else {
            parts.books.join(order);
        }
    }

    private Reason reason(final ReferenceAmend amend) {
        final ReferenceOrder order = amend.order;
        final ReferenceOrder next = amend.next;
        final ReferenceOrder holder = order.session.byClientId(next.clientId);
        final boolean taken = (holder != null ? holder != order : order.session.keptNames.containsKey(next.clientId))
            || order.session.untold.stream().anyMatch(other -> other.clientId.equals(next.clientId));
        return first(
            () -> when(!order.instrument.collects() && !order.instrument.matches() && amend.isMoreThanADecrease(),
                Reason.WRONG_STATE),
            () -> when(state.refusesOrders && amend.isMoreThanADecrease(), Reason.NO_SPACE),
            () -> when(taken, Reason.DUPLICATE_CLIENT_ORDER_ID),
            () -> when(amend.isInvalidField(state.timeNs) || ReferenceCounts.isPeakInvalid(state, next),
                Reason.INVALID_FIELD),
            () -> when(amend.isInvalidCombination(), Reason.INVALID_COMBINATION),
            () -> filterReason(amend),
            () -> parts.sizes.ofAmend(amend),
            () -> ReferenceCounts.ofAmend(state, order, next),
            () -> when(next.price != order.price && !next.isMarket()
                && ReferenceBands.refuses(next.instrument, next.price), Reason.PRICE_OUTSIDE_BAND),
            () -> parts.money.amendReason(amend),
            () -> marketReason(amend));
    }

    private static Reason filterReason(final ReferenceAmend amend) {
        final ReferenceOrder order = amend.order;
        final ReferenceOrder next = amend.next;
        final long price = changed(order.price, next.price);
        final long quantity = changed(order.quantity, next.quantity);
        return ReferenceFilters.of(order.instrument,
            new long[] {price, changed(order.stopPrice, next.stopPrice)},
            new long[] {quantity, changed(order.displayQuantity, next.displayQuantity)});
    }

    private static long changed(final long before, final long after) {
        return before == after ? NULL : after;
    }

    private static Reason marketReason(final ReferenceAmend amend) {
        final ReferenceOrder next = amend.next;
        final ReferenceInstrument instrument = next.instrument;
        final boolean mustNotTrade = next.has(ReferenceOrder.POST_ONLY)
            || instrument.state == InstrumentState.POST_ONLY;
        return first(
            () -> when(!next.pending && amend.movesTrigger() && ReferenceChecks.wouldTrigger(next),
                Reason.WOULD_TRIGGER),
            () -> when(instrument.matches() && !amend.order.isParked() && mustNotTrade && !amend.keepsPriority()
                && next.quantity > next.executed && ReferenceChecks.wouldTrade(next), Reason.POST_ONLY_WOULD_TRADE));
    }
}
