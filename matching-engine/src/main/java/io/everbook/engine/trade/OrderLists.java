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
    /** Of a pair, of which one ends the other. */
    public static final int OCO = 1;
    /** Others wait until it has filled. */
    public static final int WORKING = 2;
    /** Waits until the working order has filled; with another pending one it is a pair. */
    public static final int PENDING = 3;

    private final OrderSlab orders;
    private final SpecialTerms specials;

    /** Keeps nothing beside the orders' own terms. */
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

    /** Sets what its end, or its fill, means to the others. */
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

    /** Sets the next leg; the last one's is the first. */
    public void link(final int order, final int next) {
        specials.set(order, SpecialTerms.NEXT_OF_LIST, next);
    }

    /** Takes an order out of its ring; gives the leg after it, or NONE if nobody is left. One alone is in no ring. */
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
