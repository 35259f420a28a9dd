package io.everbook.engine.book;

import io.everbook.engine.table.IntTable;

/** The indexed orders of each session, withdrawn or not, oldest first. */
final class SessionOrders {
    private static final int NONE = OrderSlab.NONE;

    private final OrderSlab slab;
    private final SlotRings rings;
    /** Each session's oldest order plus one, so that an unset entry is NONE. */
    private final IntTable oldest = new IntTable();
    private int nextOfPass = NONE;

    SessionOrders(final OrderSlab slab, final SlotRings rings) {
        this.slab = slab;
        this.rings = rings;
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

    int after(final int order) {
        return rings.after(oldest(slab.session(order)), order);
    }

    /** Begins a pass, and ends the one before. */
    int first(final int session) {
        nextOfPass = oldest(session);
        return next();
    }

    int next() {
        final int order = nextOfPass;
        nextOfPass = order == NONE ? NONE : after(order);
        return order;
    }
}
