package io.everbook.engine.trade;

import io.everbook.engine.book.OrderSlab;
import io.everbook.engine.book.Orders;
import io.everbook.engine.book.SpecialTerms;

/**
 * Links the legs of each order list into a ring, in leg order (OCO-1, OTO-1). The links and roles are stored in the
 * orders' special terms.
 */
public final class OrderLists {
    public static final int NO_ROLE = 0;
    /** The role of a leg of a one-cancels-the-other pair. */
    public static final int OCO = 1;
    /** The role of the order whose fill activates the pending legs. */
    public static final int WORKING = 2;
    /** The role of a leg that waits for the working order to fill. Two pending legs form a pair. */
    public static final int PENDING = 3;

    private final OrderSlab orders;
    private final SpecialTerms specials;

    /** Creates a view that keeps all its state in the orders' special terms. */
    public OrderLists(final Orders orders) {
        this.orders = orders.slab();
        specials = orders.specials();
    }

    /** Whether a special order has others in its ring. */
    public boolean isInList(final int order) {
        return specials.get(order, SpecialTerms.NEXT_OF_LIST) != SpecialTerms.NONE;
    }

    /** {@return the role of a special order; NO_ROLE outside lists} */
    public int role(final int order) {
        final long role = specials.get(order, SpecialTerms.ROLE);
        return role == SpecialTerms.NONE ? NO_ROLE : (int) role;
    }

    /** Sets an order's role in its list. */
    public void role(final int order, final int role) {
        specials.set(order, SpecialTerms.ROLE, role);
    }

    /** The next leg in the ring, NONE where it is in no list. */
    int after(final int order) {
        final long next = specials.get(order, SpecialTerms.NEXT_OF_LIST);
        return next == SpecialTerms.NONE ? OrderSlab.NONE : (int) next;
    }

    /** The other order of a pair, waiting or not; NONE if there is none. */
    public int partner(final int order) {
        final int role = role(order);
        for (int other = after(order); other != OrderSlab.NONE && other != order; other = after(other)) {
            if (role != WORKING && role(other) == role) {
                return other;
            }
        }
        return OrderSlab.NONE;
    }

    /** Whether an order may end when another does, because it is that order or in the same ring. */
    boolean endsWith(final int order, final int ending) {
        int leg = orders.isAnyOf(ending, OrderSlab.SPECIAL) ? after(ending) : OrderSlab.NONE;
        while (leg != OrderSlab.NONE && leg != ending && leg != order) {
            leg = after(leg);
        }
        return order == ending || leg == order;
    }

    /** Sets the next leg; the last one's is the first. */
    public void link(final int order, final int next) {
        specials.set(order, SpecialTerms.NEXT_OF_LIST, next);
    }

    /** Removes an order from its ring and returns the next leg, or NONE if none is left. A ring of one is dissolved. */
    int leave(final int order) {
        final int next = after(order);
        if (next == OrderSlab.NONE) {
            return OrderSlab.NONE;
        }
        int last = next;
        while (after(last) != order) {
            last = after(last);
        }
        specials.set(last, SpecialTerms.NEXT_OF_LIST, last == next ? SpecialTerms.NONE : next);
        specials.set(order, SpecialTerms.NEXT_OF_LIST, SpecialTerms.NONE);
        return next;
    }
}
