package io.everbook.engine.reference;

import io.everbook.protocol.EndReason;

import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.List;

/**
 * How orders end, one by one or in bulk (SEQ-5), and what that does to the others of their lists.
 */
final class ReferenceOrderCloser {
    private static final int BULK = 10_000;

    private final ReferenceState state;
    private final ReferenceEvents events;
    private final ReferenceBooks books;
    private final Deque<Untold> untold = new ArrayDeque<>();
    private long toldIn;
    private int told;

    ReferenceOrderCloser(final ReferenceState state, final ReferenceEvents events, final ReferenceBooks books) {
        this.state = state;
        this.events = events;
        this.books = books;
    }

    Event cancel(final ReferenceOrder order, final EndReason reason) {
        final Event event = events.cancelled(order, reason);
        free(order);
        endList(order);
        return event;
    }

    void expire(final ReferenceOrder order, final EndReason reason) {
        events.expired(order, reason);
        free(order);
        endList(order);
    }

    /** An order is gone without an event of its own. */
    void free(final ReferenceOrder order) {
        withdraw(order);
        state.slots.free(order);
    }

    /** An order stands nowhere any more, though its slot isn't free yet. */
    void withdraw(final ReferenceOrder order) {
        books.remove(order);
        order.session.orders.remove(order);
        order.live = false;
    }

    /** Ends those that can't stay without an order that ended other than by filling. */
    void endList(final ReferenceOrder order) {
        endPartner(order);
        if (order.list != null) {
            order.list.waitingFor(order).forEach(this::follow);
        }
    }

    /** Ends the other leg of an OCO, because one traded or was elected or ended. */
    void endPartner(final ReferenceOrder order) {
        final ReferenceOrder partner = order.list == null ? null : order.list.partnerOf(order);
        if (partner != null && partner.live) {
            follow(partner);
        }
    }

    /** The exits of a bracket that has filled without tying them have nothing left to wait for. */
    void traded(final ReferenceOrder order) {
        endPartner(order);
        if (order.list != null && order.leaves() == 0) {
            order.list.waitingFor(order).stream().filter(leg -> leg.exit).forEach(this::follow);
        }
    }

    private void follow(final ReferenceOrder order) {
        events.cancelled(order, EndReason.CONTINGENCY);
        free(order);
    }

    /** Ends orders at once, whose events follow by {@link #tell()}. */
    Bulk cancelAll(final Collection<ReferenceOrder> orders, final EndReason reason) {
        return endAll(orders, reason, false);
    }

    void expireAll(final Collection<ReferenceOrder> orders, final EndReason reason) {
        endAll(orders, reason, true);
    }

    private Bulk endAll(final Collection<ReferenceOrder> orders, final EndReason reason, final boolean expires) {
        final int before = untold.size();
        orders.forEach(order -> endLater(order, reason, expires));
        return new Bulk(untold.stream().skip(before).toList(), reason);
    }

    private void endLater(final ReferenceOrder order, final EndReason reason, final boolean expires) {
        if (order != null && order.live) {
            withdraw(order);
            order.session.untold.add(order);
            untold.add(new Untold(order, reason, expires));
            if (order.list != null) {
                endLater(order.list.partnerOf(order), EndReason.CONTINGENCY, false);
                order.list.waitingFor(order).forEach(leg -> endLater(leg, EndReason.CONTINGENCY, false));
            }
        }
    }

    /** How many endings of a bulk this record has no room for. */
    int remainingOf(final Bulk bulk) {
        return Math.min(bulk.endings.size(), Math.max(0, untold.size() - (BULK - toldNow())));
    }

    private int toldNow() {
        if (toldIn != state.sequence) {
            toldIn = state.sequence;
            told = 0;
        }
        return told;
    }

    void tell() {
        while (!untold.isEmpty() && toldNow() < BULK) {
            final Untold next = untold.poll();
            if (next.expires) {
                events.expired(next.order, next.reason);
            } else {
                events.cancelled(next.order, next.reason);
            }
            next.order.session.untold.remove(next.order);
            state.slots.free(next.order);
            told++;
        }
    }

    boolean hasUntold() {
        return !untold.isEmpty();
    }

    /**
     * An ending whose event is still to come.
     */
    private record Untold(ReferenceOrder order, EndReason reason, boolean expires) {
        boolean isToCome() {
            return order.session.untold.contains(order);
        }
    }

    /**
     * What one command ended in bulk, list partners included.
     */
    record Bulk(List<Untold> endings, EndReason reason) {
        /** How many ended for the bulk's own reason and have been told. */
        long told() {
            return endings.stream().filter(ending -> ending.reason == reason && !ending.isToCome()).count();
        }

        long untold() {
            return endings.stream().filter(ending -> ending.reason == reason && ending.isToCome()).count();
        }
    }
}
