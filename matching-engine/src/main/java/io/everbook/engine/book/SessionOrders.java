package io.everbook.engine.book;

import io.everbook.engine.state.IntTable;

/** The live orders of each session in the order of their entry. The links lie outside the orders' own rows. */
final class SessionOrders {
    private static final int NONE = OrderSlab.NONE;

    private final SlotRows links = new SlotRows(SlotRings.FIELDS);
    private final SlotRings rings = new SlotRings(links, 0);
    /** Each session's oldest order plus one, so that an unset entry is NONE. */
    private final IntTable oldest = new IntTable();
    private int nextOfPass = NONE;
    private int sessionOfPass;

    /** Makes room for all slots up to the given one, and returns the number of slots that have room. */
    int reserve(final int order) {
        links.reserve(order);
        return links.capacity();
    }

    void append(final int session, final int order) {
        oldest.set(session, rings.append(oldest(session), order) + 1);
    }

    void remove(final int session, final int order) {
        if (order == nextOfPass) {
            next();
        }
        oldest.set(session, rings.remove(oldest(session), order) + 1);
    }

    int oldest(final int session) {
        return oldest.get(session) - 1;
    }

    int after(final int session, final int order) {
        return rings.after(oldest(session), order);
    }

    int before(final int session, final int order) {
        return rings.before(oldest(session), order);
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
}
