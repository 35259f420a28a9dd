package io.everbook.engine.book;

import java.util.Arrays;

/**
 * The live orders of each session in the order of their entry: a ring for each session, linked outside the orders' own
 * rows. Every order passes through here, so it uses plain arrays, which are faster than {@link SlotRings}.
 */
final class SessionOrders {
    private static final int NONE = OrderSlab.NONE;
    private static final int PAGE_SHIFT = 10;
    private static final int PAGE_SLOTS = 1 << PAGE_SHIFT;

    /** Of each slot, the next order and the previous one. */
    private int[][] pages = {};
    /** Each session's oldest order plus one, so that an unset entry is NONE. */
    private int[] oldest = {};
    private int slots;
    private int nextOfPass = NONE;
    private int sessionOfPass;

    /** Makes room for all slots up to the given one, and returns the number of slots that have room. */
    int reserve(final int order) {
        for (; slots <= order; slots += PAGE_SLOTS) {
            if (slots >>> PAGE_SHIFT == pages.length) {
                pages = Arrays.copyOf(pages, 2 * pages.length + 1);
            }
            pages[slots >>> PAGE_SHIFT] = new int[2 * PAGE_SLOTS];
        }
        return slots;
    }

    void append(final int session, final int order) {
        if (session >= oldest.length) {
            oldest = Arrays.copyOf(oldest, 2 * session + 1);
        }
        final int first = oldest[session] == 0 ? order : oldest[session] - 1;
        oldest[session] = first + 1;
        page(order)[at(order) + 1] = order;
        link(preceding(first), order);
        link(order, first);
    }

    void remove(final int session, final int order) {
        if (order == nextOfPass) {
            next();
        }
        final int following = following(order);
        final int successor = following == order ? NONE : following;
        oldest[session] = oldest[session] == order + 1 ? successor + 1 : oldest[session];
        link(preceding(order), following);
    }

    int oldest(final int session) {
        return session < oldest.length ? oldest[session] - 1 : NONE;
    }

    int after(final int session, final int order) {
        return following(order) == oldest(session) ? NONE : following(order);
    }

    int before(final int session, final int order) {
        return order == oldest(session) ? NONE : preceding(order);
    }

    /** Begins a pass, and ends the one before. */
    int first(final int session) {
        sessionOfPass = session;
        nextOfPass = oldest(session);
        return next();
    }

    int next() {
        final int order = nextOfPass;
        nextOfPass = order == NONE ? NONE : after(sessionOfPass, order);
        return order;
    }

    private int following(final int order) {
        return page(order)[at(order)];
    }

    private int preceding(final int order) {
        return page(order)[at(order) + 1];
    }

    private void link(final int earlier, final int later) {
        page(earlier)[at(earlier)] = later;
        page(later)[at(later) + 1] = earlier;
    }

    private int[] page(final int order) {
        return pages[order >>> PAGE_SHIFT];
    }

    private static int at(final int order) {
        return 2 * (order & PAGE_SLOTS - 1);
    }
}
