package io.everbook.engine.reference;

import io.everbook.protocol.Allocation;

import java.util.List;

/**
 * Where orders stand: in the book by price, what shows before what is hidden, then by time; among a call's market
 * orders by time; or parked.
 */
class ReferenceBooks {
    private final ReferenceState state;
    private final ReferenceEvents events;

    ReferenceBooks(final ReferenceState state, final ReferenceEvents events) {
        this.state = state;
        this.events = events;
    }

    /** A limit order comes to rest, or does anew. */
    final void rest(final ReferenceOrder order) {
        order.tip = shown(order);
        order.minQuantity = 0;
        order.protects = false;
        rank(order);
        insert(order);
        if (order.isSpecial() && order.tip > 0) {
            events.displayed(order, order.id);
        }
    }

    private void rank(final ReferenceOrder order) {
        final List<ReferenceOrder> side = order.instrument.side(order.side);
        order.top = state.hasVenueRules() && order.instrument.rules.allocation() == Allocation.TOP_PRO_RATA
            && order.tip > 0 && side.stream().allMatch(other -> other.tip == 0 || order.betterThan(other));
        side.forEach(other -> other.top &= !order.top);
    }

    private static long shown(final ReferenceOrder order) {
        return order.displayQuantity == CommandBytes.NULL ? order.leaves()
            : Math.min(order.displayQuantity, order.leaves());
    }

    private void insert(final ReferenceOrder order) {
        final List<ReferenceOrder> side = order.instrument.side(order.side);
        side.add(positionOf(order, side), order);
    }

    /**
     * Where a new order stands among those of its side: behind all that are better priced, and behind all of its price
     * but the hidden ones, where it shows.
     */
    int positionOf(final ReferenceOrder order, final List<ReferenceOrder> side) {
        int position = 0;
        while (position < side.size() && !goesBefore(order, side.get(position))) {
            position++;
        }
        return position;
    }

    private static boolean goesBefore(final ReferenceOrder order, final ReferenceOrder other) {
        return order.betterThan(other)
            || order.price == other.price && order.displayQuantity != 0 && other.displayQuantity == 0;
    }

    /** The next part of an order shows, last of its price (ICE-1). */
    final void refresh(final ReferenceOrder order) {
        order.instrument.side(order.side).remove(order);
        order.tip = shown(order);
        order.top = false;
        insert(order);
        events.displayed(order, Long.MIN_VALUE | (long) state.limits.partition() << 48 | ++state.refreshes);
    }

    /** An order enters a call. */
    final void join(final ReferenceOrder order) {
        if (order.isMarket()) {
            order.instrument.marketSide(order.side).add(order);
        } else {
            rest(order);
        }
    }

    final void remove(final ReferenceOrder order) {
        final ReferenceInstrument i = order.instrument;
        List.of(i.bids, i.asks, i.marketBids, i.marketAsks, i.parked).forEach(place -> place.remove(order));
    }
}
