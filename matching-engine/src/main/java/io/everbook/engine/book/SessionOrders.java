package io.everbook.engine.book;

import java.util.Arrays;

/**
 * The live orders of each session in the order of their entry: a ring for each session, linked beside the orders' rows,
 * so that no other order's row is touched. Allocates only when there are more slots or sessions than ever.
 */
final class SessionOrders {
    private static final int NONE = OrderSlab.NONE;

    private final OrderSlab slab;
    /** Of each slot, the order behind it and the order before it. */
    private final SlotArray links = new SlotArray(0);
    private int[] oldest = {};
    private int slots;
    private int nextOfPass = NONE;
    private int sessionOfPass;

    SessionOrders(final OrderSlab slab) {
        this.slab = slab;
    }

    void append(final int session, final int order) {
        if (order >= slots || session >= oldest.length) {
            grow(session);
        }
        final int first = oldest[session] == NONE ? order : oldest[session];
        oldest[session] = first;
        links.set(2 * order + 1, order);
        link(before(first), order);
        link(order, first);
    }

    void remove(final int session, final int order) {
        if (order == nextOfPass) {
            next();
        }
        final int behind = behind(order);
        final int heir = behind == order ? NONE : behind;
        oldest[session] = oldest[session] == order ? heir : oldest[session];
        link(before(order), behind);
    }

    /** Begins a pass, and ends the one before. */
    int first(final int session) {
        sessionOfPass = session;
        nextOfPass = session < oldest.length ? oldest[session] : NONE;
        return next();
    }

    int next() {
        final int order = nextOfPass;
        nextOfPass = order == NONE || behind(order) == oldest[sessionOfPass] ? NONE : behind(order);
        return order;
    }

    int oldest(final int session) {
        return session < oldest.length ? oldest[session] : NONE;
    }

    int after(final int order) {
        return behind(order) == oldest[slab.session(order)] ? NONE : behind(order);
    }

    int ofAccount(final int account, final int fromSession, final int fromOrder) {
        for (int session = fromSession; session < oldest.length; session++) {
            for (int at = session == fromSession ? fromOrder : oldest[session]; at != NONE; at = after(at)) {
                if (slab.account(at) == account) {
                    return at;
                }
            }
        }
        return NONE;
    }

    private int behind(final int order) {
        return links.get(2 * order);
    }

    private int before(final int order) {
        return links.get(2 * order + 1);
    }

    private void link(final int earlier, final int later) {
        links.set(2 * earlier, later);
        links.set(2 * later + 1, earlier);
    }

    private void grow(final int session) {
        if (slots < slab.capacity()) {
            slots = slab.capacity();
            links.grow(2 * slots);
        }
        final int known = oldest.length;
        if (session >= known) {
            oldest = Arrays.copyOf(oldest, 2 * session + 1);
            Arrays.fill(oldest, known, oldest.length, NONE);
        }
    }
}
