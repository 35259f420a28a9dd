package io.everbook.engine.reference;

import io.everbook.protocol.EndReason;
import io.everbook.protocol.InstrumentState;
import io.everbook.protocol.PegPrice;
import io.everbook.protocol.Reason;

import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

import static io.everbook.engine.reference.CommandBytes.NULL;

/**
 * Prices of pegged orders, and the moves of those that follow (PEG-1, PEG-2).
 */
final class ReferencePegs {
    private static final int ROUNDS = 8;

    private final ReferenceParts parts;

    ReferencePegs(final ReferenceParts parts) {
        this.parts = parts;
    }

    /** Fixes the price of a new one. */
    static Reason price(final ReferenceOrder order) {
        final ReferenceInstrument i = order.instrument;
        final boolean follows = order.has(ReferenceOrder.FOLLOWS);
        order.pegLimit = order.price;
        order.price = priceIn(market(i, follows), order);
        return ReferenceChecks.first(
            () -> ReferenceChecks.when(order.price == NULL, Reason.NO_REFERENCE),
            () -> ReferenceChecks.when(follows && followers(i).size() == 1_000, Reason.TOO_MANY),
            () -> ReferenceChecks.when(order.pegLimit != NULL && order.pegLimit % i.tickAt(order.pegLimit) != 0,
                Reason.PRICE_OFF_TICK));
    }

    private static List<Long> market(final ReferenceInstrument i, final boolean ofFollowers) {
        return Stream.of(i.bids, i.asks).map(side -> side.stream()
            .filter(order -> !ofFollowers || order.tip > 0 && !order.has(ReferenceOrder.FOLLOWS))
            .map(order -> order.price).findFirst().orElse(NULL)).toList();
    }

    private static long priceIn(final List<Long> market, final ReferenceOrder order) {
        final int own = order.isBuy() ? 0 : 1;
        final long from = switch (order.pegPrice) {
            case PRIMARY -> market.get(own);
            case MARKET -> market.get(1 - own);
            default -> market.contains(NULL) ? NULL
                : Sums.big(market.get(0)).add(Sums.big(market.get(1))).add(Sums.big(own)).shiftRight(1).longValue();
        };
        final long free = Sums.plus(from, order.pegOffset);
        final long price = order.pegLimit != NULL && order.isBuy() == free > order.pegLimit ? order.pegLimit : free;
        final boolean rounds = order.has(ReferenceOrder.FOLLOWS) || order.pegPrice == PegPrice.MID
            || !order.instrument.terms.rows().isEmpty();
        return from == NULL ? NULL : rounds ? order.instrument.rounded(price, order.isBuy()) : price;
    }

    /** The tick next to the opposite side. */
    static long inside(final ReferenceOrder order) {
        final ReferenceInstrument i = order.instrument;
        final long price = Sums.plus(i.opposite(order.side).get(0).price, order.isBuy() ? -i.tickSize : i.tickSize);
        return i.terms.rows().isEmpty() ? price : i.rounded(price, order.isBuy());
    }

    private static List<ReferenceOrder> followers(final ReferenceInstrument i) {
        return Stream.concat(i.bids.stream(), i.asks.stream()).filter(order -> order.has(ReferenceOrder.FOLLOWS))
            .sorted(Comparator.comparing(order -> order.entryNumber)).toList();
    }

    void follow() {
        for (final ReferenceInstrument i : parts.state.instruments.values()) {
            if (hasFollower(i.bids) || hasFollower(i.asks)) {
                follow(i);
            }
        }
    }

    private static boolean hasFollower(final List<ReferenceOrder> side) {
        for (final ReferenceOrder order : side) {
            if (order.has(ReferenceOrder.FOLLOWS)) {
                return true;
            }
        }
        return false;
    }

    private void follow(final ReferenceInstrument i) {
        for (int round = 1; round <= ROUNDS && i.matches() && !market(i, true).equals(i.followed); round++) {
            i.followed = market(i, true);
            followers(i).stream().filter(order -> order.live).forEach(this::stepBack);
            for (final ReferenceOrder order : followers(i)) {
                if (order.live && stepForward(order, round < ROUNDS)
                    && (!i.matches() || !market(i, true).equals(i.followed))) {
                    break;
                }
            }
        }
        i.followed = i.matches() ? market(i, true) : null;
    }

    private static ReferenceOrder moved(final ReferenceOrder order) {
        final ReferenceOrder next = order.copy();
        next.price = priceIn(order.instrument.followed, order);
        return next;
    }

    private void stepBack(final ReferenceOrder order) {
        final ReferenceOrder next = moved(order);
        if (next.price == NULL || !order.instrument.takes(next.price)
            || order.instrument.terms.overflows(next.price, order.quantity)) {
            parts.endings.cancel(order, EndReason.NO_REFERENCE);
        } else if (order.betterThan(next)) {
            move(order, next.price);
        }
    }

    /** Tells whether it went into the opposite side. */
    private boolean stepForward(final ReferenceOrder order, final boolean mayTrade) {
        final ReferenceOrder next = moved(order);
        if (ReferenceChecks.wouldTrade(next) && (!mayTrade || order.has(ReferenceOrder.POST_ONLY)
            || order.instrument.state == InstrumentState.POST_ONLY)) {
            next.price = inside(order);
        }
        final boolean meets = ReferenceChecks.wouldTrade(next);
        if (next.betterThan(order)) {
            move(order, next.price);
        }
        return meets;
    }

    private void move(final ReferenceOrder order, final long price) {
        final boolean isCovered = parts.money.isCoveredAt(order, price);
        parts.books.remove(order);
        order.price = price;
        parts.events.restated(order, false);
        if (isCovered) {
            parts.stops.afterRun(order.instrument, parts.matching.run(new ReferenceRun(order, NULL)));
        } else {
            parts.endings.cancel(order, EndReason.INSUFFICIENT_BALANCE);
        }
    }
}
