package io.everbook.engine.book;

import io.everbook.engine.table.IntTable;

/** The indexed orders of each session, withdrawn or not, oldest first. */
final class SessionOrders {
    private static final int NONE = OrderSlab.NONE;
    private static final int DIGIT_BITS = 12;
    private static final int DIGIT = (1 << DIGIT_BITS) - 1;

    private final OrderSlab slab;
    private final SlotRings rings;
    /** Each session's oldest order plus one, so that an unset entry is NONE. */
    private final IntTable oldest = new IntTable();
    private int nextOfPass = NONE;
    private int sessionOfPass;

    SessionOrders(final OrderSlab slab, final SlotRings rings) {
        this.slab = slab;
        this.rings = rings;
    }

    /** Indexes all live orders, for a frozen state. The cost grows in proportion to their number. */
    static SessionOrders ofAll(final OrderSlab slab) {
        final SlotRows rows = new SlotRows(SlotRings.FIELDS);
        rows.reserve(slab.used());
        final SessionOrders all = new SessionOrders(slab, new SlotRings(rows, 0));
        for (final int order : inOrderOfEntry(slab)) {
            all.append(slab.session(order), order);
        }
        return all;
    }

    /** A radix sort, by as many digits as the highest entry number has. */
    private static int[] inOrderOfEntry(final OrderSlab slab) {
        int[] orders = new int[slab.live()];
        long digits = 0;
        for (int order = 0, count = 0; order < slab.used(); order++) {
            if (slab.isLive(order)) {
                orders[count++] = order;
                digits |= slab.entry(order);
            }
        }
        for (int shift = 0; shift < Long.SIZE && digits >>> shift != 0; shift += DIGIT_BITS) {
            final int[] starts = new int[DIGIT + 2];
            for (final int order : orders) {
                starts[((int) (slab.entry(order) >>> shift) & DIGIT) + 1]++;
            }
            for (int digit = 0; digit < DIGIT; digit++) {
                starts[digit + 1] += starts[digit];
            }
            final int[] sorted = new int[orders.length];
            for (final int order : orders) {
                sorted[starts[(int) (slab.entry(order) >>> shift) & DIGIT]++] = order;
            }
            orders = sorted;
        }
        return orders;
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
        sessionOfPass = session;
        nextOfPass = oldest(session);
        return next();
    }

    int next() {
        final int order = nextOfPass;
        nextOfPass = order == NONE ? NONE : rings.after(oldest(sessionOfPass), order);
        return order;
    }
}
