package io.everbook.engine.reference;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;

/**
 * Where orders lie, and the ids that come of it (ID-1): a freed slot is the next to be used, with its generation one
 * higher; fresh slots ascend; a slot whose generations are spent is never used again. From logic version 8 on, ids
 * count up from above all earlier ones.
 */
final class ReferenceSlots {
    private static final long LAST_GENERATION = (1L << 24) - 1;

    private final Limits limits;
    private final ReferenceLimits inForce;
    private final Deque<Integer> free = new ArrayDeque<>();
    private final Map<Integer, Long> generations = new HashMap<>();
    private int fresh;
    private long lastId;

    ReferenceSlots(final Limits limits, final ReferenceLimits inForce) {
        this.limits = limits;
        this.inForce = inForce;
    }

    int free() {
        return free.size() + inForce.of(ReferenceLimits.ORDERS) - fresh;
    }

    void place(final ReferenceOrder order, final boolean idsRise) {
        final long base = (long) limits.partition() << 48;
        if (idsRise && lastId == 0) {
            lastId = base + ((long) fresh << 24);
        }
        order.slot = free.isEmpty() ? fresh++ : free.pop();
        order.id = idsRise ? ++lastId : base | ((long) order.slot << 24) | generations.merge(order.slot, 1L, Long::sum);
    }

    void free(final ReferenceOrder order) {
        order.session.keepName(order);
        if (generations.getOrDefault(order.slot, 0L) < LAST_GENERATION) {
            free.push(order.slot);
        }
    }
}
