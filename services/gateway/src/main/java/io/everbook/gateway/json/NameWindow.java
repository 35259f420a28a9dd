package io.everbook.gateway.json;

import org.agrona.collections.Hashing;
import org.agrona.collections.Long2LongHashMap;

import java.security.SecureRandom;
import java.util.Arrays;

/**
 * One session's recent client ids, oldest first. An entry is five longs in a ring, so a million of them cost the
 * garbage collector nothing. An id is stored as a 64-bit digest.
 */
final class NameWindow {
    private static final int DIGEST = 0;
    private static final int TIME = 1;
    private static final int ORDER = 2;
    private static final int EXECUTED = 3;
    private static final int INSTRUMENT_AND_STATUS = 4;
    private static final int WIDTH = 5;
    private static final int MIN_CAPACITY = 4;
    private static final long MISSING = -1;
    private static final OrderStatus[] STATUSES = OrderStatus.values();
    /** Keeps a customer from choosing ids that crowd one part of the index. */
    private static final long SALT = new SecureRandom().nextLong() | 1;

    private Long2LongHashMap offsets;
    private long[] ring;
    private int head;
    private int size;
    private long forgottenNs;
    private long droppedNs;

    /** What is kept of an order. The status is null unless the order was closed under this id. */
    record Entry(long orderId, int instrument, OrderStatus status, long executed) {
    }

    /** The state that a checkpoint holds. The array is a copy that nothing changes. */
    record State(int session, long forgottenNs, long[] entries, long droppedNs) {
    }

    NameWindow() {
        load(new long[0]);
    }

    void restore(final State state) {
        forgottenNs = state.forgottenNs();
        droppedNs = state.droppedNs();
        load(state.entries());
    }

    State save(final int session) {
        return new State(session, forgottenNs, entries(), droppedNs);
    }

    int size() {
        return size;
    }

    /** The time of the newest id that is not here; 0 if all are. */
    long forgottenNs() {
        return forgottenNs;
    }

    /** The time of the oldest id. The window must not be empty. */
    long oldestNs() {
        return ring[head + TIME];
    }

    void markForgotten(final long timeNs) {
        forgottenNs = Math.max(forgottenNs, timeNs);
    }

    void add(final long digest, final long timeNs, final long orderId, final int instrument) {
        if (size * WIDTH == ring.length) {
            load(entries());
        }
        final int at = offset(size++);
        ring[at + DIGEST] = digest;
        ring[at + TIME] = timeNs;
        ring[at + ORDER] = orderId;
        ring[at + EXECUTED] = 0;
        ring[at + INSTRUMENT_AND_STATUS] = Integer.toUnsignedLong(instrument) << Byte.SIZE;
        offsets.put(key(digest), at);
    }

    void close(final long digest, final long orderId, final OrderStatus status, final long executed) {
        final int at = (int) offsets.get(key(digest));
        if (at != MISSING && ring[at + ORDER] == orderId) {
            ring[at + EXECUTED] = executed;
            ring[at + INSTRUMENT_AND_STATUS] = ring[at + INSTRUMENT_AND_STATUS] & ~0xFFL | status.ordinal() + 1;
        }
    }

    Entry find(final long digest) {
        final int at = (int) offsets.get(key(digest));
        return at == MISSING ? null : entry(at);
    }

    Entry findOrder(final long orderId) {
        for (int i = size - 1; i >= 0; i--) {
            if (ring[offset(i) + ORDER] == orderId) {
                return entry(offset(i));
            }
        }
        return null;
    }

    /** The time of the newest id that was removed for lack of room, or 0. */
    long droppedNs() {
        return droppedNs;
    }

    void dropOldest() {
        droppedNs = Math.max(droppedNs, oldestNs());
        removeOldest();
    }

    private void removeOldest() {
        markForgotten(oldestNs());
        offsets.remove(key(ring[head + DIGEST]), head);
        head = offset(1);
        size--;
    }

    /** Removes the entries that are older than a time. */
    void trim(final long beforeNs) {
        while (size > 0 && oldestNs() < beforeNs) {
            removeOldest();
        }
        if (ring.length > 4 * WIDTH * Math.max(size, MIN_CAPACITY)) {
            load(entries());
        }
    }

    private Entry entry(final int at) {
        final long both = ring[at + INSTRUMENT_AND_STATUS];
        return new Entry(ring[at + ORDER], (int) (both >>> Byte.SIZE),
            (byte) both == 0 ? null : STATUSES[(byte) both - 1], ring[at + EXECUTED]);
    }

    private int offset(final int index) {
        return (head + index * WIDTH) % ring.length;
    }

    private long[] entries() {
        final long[] entries = Arrays.copyOfRange(ring, head, head + size * WIDTH);
        final int wrapped = Math.max(0, head + entries.length - ring.length);
        System.arraycopy(ring, 0, entries, entries.length - wrapped, wrapped);
        return entries;
    }

    private void load(final long[] entries) {
        head = 0;
        size = entries.length / WIDTH;
        ring = Arrays.copyOf(entries, WIDTH * (MIN_CAPACITY + size + size / 2));
        offsets = new Long2LongHashMap(2 * size, Hashing.DEFAULT_LOAD_FACTOR, MISSING);
        for (int at = 0; at < entries.length; at += WIDTH) {
            offsets.put(key(ring[at + DIGEST]), at);
        }
    }

    private static long key(final long digest) {
        return digest * SALT;
    }
}
