package io.everbook.engine.reference;

import io.everbook.protocol.Reason;

import java.math.BigInteger;
import java.util.stream.Stream;

import static io.everbook.engine.reference.ReferenceChecks.first;
import static io.everbook.engine.reference.ReferenceChecks.when;

/**
 * Limits on the size of orders (SIZ-1 to SIZ-5), and the room that a position must have for one (AST-3).
 */
final class ReferenceSizes {
    private static final long NULL = CommandBytes.NULL;
    private static final int ON_MARKET = 1;
    private static final int ON_AMEND = 2;
    private static final int CLOSING = 4;
    private static final int FEE_WITHIN = 8;
    private static final long MILLION = 1_000_000;

    private final ReferenceParts parts;

    ReferenceSizes(final ReferenceParts parts) {
        this.parts = parts;
    }

    Outcome set(final CommandBytes c) {
        final ReferenceState state = parts.state;
        final Reason reason = first(() -> state.instrumentReason(c),
            () -> when(c.u8(48) > 31 || ReferenceCounts.isInvalid(state, c), Reason.INVALID_FIELD));
        return state.carryOut(c, reason, () -> {
            state.instruments.get(c.instrument()).limitOptions = c.u8(48);
            ReferenceCounts.set(state, state.instruments.get(c.instrument()), c);
        });
    }

    private static boolean has(final ReferenceOrder order, final int option) {
        return (order.instrument.limitOptions & option) != 0;
    }

    /** What is left of an amount once the fee is set aside. */
    static BigInteger spendable(final ReferenceState state, final ReferenceOrder order, final long amount) {
        final boolean pays = state.meets("SIZ-5", order.isBuy() && has(order, FEE_WITHIN) && order.takerRate > 0);
        return Sums.notional(amount, MILLION).divide(Sums.big(MILLION + (pays ? order.takerRate : 0)));
    }

    Reason ofNew(final ReferenceOrder order) {
        if (order.quoteAmount != NULL) {
            return parts.state.isBounded() ? ofAmount(order) : Reason.NONE;
        }
        final boolean isSized = order.tie != ReferenceOrder.WHOLE;
        return first(() -> of(order, isSized, isSized), () -> room(order, order.quantity));
    }

    private Reason ofAmount(final ReferenceOrder order) {
        final ReferenceInstrument i = order.instrument;
        parts.money.fees.fix(order);
        final long quantity = parts.reach.affordable(new ReferenceRun(order, NULL), order.quoteAmount);
        final boolean hasMinimums = has(order, ON_MARKET);
        return first(
            () -> when(hasMinimums && order.quoteAmount < i.rules.minNotional(), Reason.NOTIONAL_BELOW_MINIMUM),
            () -> when(hasMinimums && quantity > 0 && quantity < i.minQuantity, Reason.QUANTITY_BELOW_MINIMUM),
            () -> when(parts.state.meets("SIZ-1", quantity > i.maxQuantity), Reason.QUANTITY_ABOVE_MAXIMUM),
            () -> room(order, quantity));
    }

    Reason ofAmend(final ReferenceAmend amend) {
        final ReferenceOrder order = amend.order;
        final ReferenceOrder next = amend.next;
        final boolean resized = next.quantity != order.quantity;
        final boolean repriced = next.price != order.price;
        return first(
            () -> amended(next, resized, resized || repriced || amend.movesTrigger()),
            () -> next.leaves() > 0 && (repriced || next.quantity > order.quantity)
                ? room(next, next.leaves()) : Reason.NONE,
            () -> amend.partner() == null ? Reason.NONE : ofPartner(amend.partner().copy(), next.quantity));
    }

    private Reason ofPartner(final ReferenceOrder copy, final long quantity) {
        copy.quantity = quantity;
        return amended(copy, true, true);
    }

    private Reason amended(final ReferenceOrder next, final boolean resized, final boolean revalued) {
        final Reason reason = of(next, resized,
            revalued && has(next, ON_AMEND) && next.leaves() > 0 && !ReferenceTies.isSizedByEngine(next));
        parts.state.meets("SIZ-3", reason == Reason.NOTIONAL_BELOW_MINIMUM);
        return reason;
    }

    private Reason of(final ReferenceOrder o, final boolean checksRange, final boolean checksMinNotional) {
        final ReferenceInstrument i = o.instrument;
        return first(
            () -> when(checksRange && o.quantity < i.minQuantity && !isExempt(o), Reason.QUANTITY_BELOW_MINIMUM),
            () -> when(checksRange && o.quantity > i.maxQuantity, Reason.QUANTITY_ABOVE_MAXIMUM),
            () -> when(!o.isMarket() && i.terms.overflows(o.price, o.quantity), Reason.NOTIONAL_OVERFLOW),
            () -> when(checksMinNotional && isTooSmall(o) && !isExempt(o), Reason.NOTIONAL_BELOW_MINIMUM));
    }

    private boolean isTooSmall(final ReferenceOrder o) {
        final ReferenceInstrument i = o.instrument;
        final long price = !has(o, ON_MARKET) ? o.price : Stream.concat(
            Stream.of(o.price, Kinds.STOPS.contains(o.type) && isWaiting(o) ? o.stopPrice : NULL, i.reference()),
            i.opposite(o.side).stream().map(maker -> maker.price)).filter(p -> p != NULL).findFirst().orElse(NULL);
        final boolean small = price != NULL && i.rules.minNotional() > 0
            && i.terms.worth(price, o.quantity).compareTo(Sums.big(i.rules.minNotional())) < 0;
        parts.state.meets("SIZ-2", small && o.isMarket());
        return small;
    }

    /** Goes by id, because the order may be a copy. */
    private static boolean isWaiting(final ReferenceOrder order) {
        return !order.live || order.instrument.parked.stream().anyMatch(parked -> parked.id == order.id);
    }

    private boolean isExempt(final ReferenceOrder order) {
        final long whole = ReferencePositions.closable(order);
        return parts.state.meets("SIZ-4",
            has(order, CLOSING) && order.has(ReferenceOrder.REDUCE_ONLY) && whole > 0 && order.leaves() >= whole);
    }

    private Reason room(final ReferenceOrder o, final long quantity) {
        if (!parts.state.isBounded() || !parts.state.limits.positions() || o.has(ReferenceOrder.REDUCE_ONLY)) {
            return Reason.NONE;
        }
        final BigInteger balance = Sums.big(parts.money.balance(o.account, o.instrument.rules.quoteAsset()))
            .add(Sums.big(Sums.capped(o.instrument.terms.worth(o.price, o.isBuy() ? -quantity : quantity))));
        final boolean fits = Sums.fits(ReferencePositions.after(o, quantity)) && (o.isMarket() || Sums.fits(balance));
        return when(parts.state.meets("AST-3 at entry", !fits), Reason.NOTIONAL_OVERFLOW);
    }
}
