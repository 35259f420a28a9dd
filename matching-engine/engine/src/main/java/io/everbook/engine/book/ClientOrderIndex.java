package io.everbook.engine.book;

import java.util.Arrays;
import java.util.function.IntConsumer;

/**
 * Live orders by session and client order id (ID-2). It uses extendible hashing: a directory selects a segment by some
 * bits of the hash, and a full segment splits in two, so an insertion rehashes at most 4,096 orders. The state does
 * not depend on the layout. Allocates only when it grows.
 */
final class ClientOrderIndex {
    private static final int INITIAL_BUCKETS = 512;
    private static final int ORDERS_PER_BUCKET = 4;
    /** In a small index memory does not matter, and fewer full buckets mean fewer mispredicted branches. */
    private static final int ORDERS_PER_BUCKET_WHILE_SMALL = 2;
    /** The lowest bits of a hash select the bucket, and the next ones select the segment. */
    private static final int BUCKET_BITS = 10;
    /** Enough for four times the largest number of orders. Only colliding hashes make a segment double beyond it. */
    private static final int MAX_DEPTH = 14;
    /** Clients usually count their ids. A run of consecutive ids gets adjacent buckets, which the CPU loads ahead. */
    private static final long RUN = 127;
    private static final long MULTIPLIER_1 = 0x9E3779B185EBCA87L;
    private static final long MULTIPLIER_2 = 0xC2B2AE3D27D4EB4FL;
    private static final long MULTIPLIER_3 = 0x165667B19E3779F9L;

    private final OrderSlab orders;
    private final IntConsumer reinsert = this::reinsert;
    private ClientOrderSegment[] directory = new ClientOrderSegment[1];
    /** The segment until the first split, then null. It can be loaded before the hash is known. */
    private ClientOrderSegment only;

    ClientOrderIndex(final OrderSlab orders) {
        this.orders = orders;
        install(0, INITIAL_BUCKETS, 0);
    }

    /** Splits segments until this many orders fit. A margin would cost every lookup cache misses. */
    void expect(final int count) {
        for (int entry = 0; entry < directory.length; entry++) {
            while (((long) directory[entry].capacity() << directory[entry].depth()) < count) {
                replace(directory[entry], entry & (1 << directory[entry].depth()) - 1);
            }
        }
    }

    int find(final int hash, final int session, final long high, final long low) {
        return segment(hash).find(hash, session, high, low);
    }

    long home(final int hash) {
        return segment(hash).home(hash);
    }

    int guess(final int hash) {
        return segment(hash).guess(hash);
    }

    void add(final int hash, final int order) {
        final ClientOrderSegment segment = segment(hash);
        segment.add(hash, order);
        if (segment.isFull()) {
            replace(segment, hash >>> BUCKET_BITS & (1 << segment.depth()) - 1);
        }
    }

    void remove(final int order) {
        final int hash = hash(order);
        segment(hash).remove(hash, order);
    }

    int hash(final int order) {
        final long row = orders.row(order);
        return hash(OrderRow.session(row), OrderRow.clientIdHigh(row), OrderRow.clientIdLow(row));
    }

    static int hash(final int session, final long high, final long low) {
        long h = (low & ~RUN) * MULTIPLIER_1 ^ Long.rotateLeft(high * MULTIPLIER_2, 32) ^ session * MULTIPLIER_3;
        h = (h ^ (h >>> 32)) * MULTIPLIER_1;
        return (int) ((h >>> 32) + (low & RUN));
    }

    private ClientOrderSegment segment(final int hash) {
        return only != null ? only : directory[hash >>> BUCKET_BITS & directory.length - 1];
    }

    private void replace(final ClientOrderSegment full, final int firstEntry) {
        final int depth = full.depth();
        if (full.buckets() < 1 << BUCKET_BITS || depth == MAX_DEPTH) {
            install(firstEntry, 2 * full.buckets(), depth);
        } else {
            install(firstEntry, full.buckets(), depth + 1);
            install(firstEntry | 1 << depth, full.buckets(), depth + 1);
        }
        full.forEach(reinsert);
        full.release();
    }

    private void install(final int firstEntry, final int buckets, final int depth) {
        final int length = directory.length;
        if (length < 1 << depth) {
            directory = Arrays.copyOf(directory, 2 * length);
            System.arraycopy(directory, 0, directory, length, length);
        }
        final int load = buckets < 1 << BUCKET_BITS ? ORDERS_PER_BUCKET_WHILE_SMALL : ORDERS_PER_BUCKET;
        final ClientOrderSegment segment = new ClientOrderSegment(orders, buckets, load * buckets, depth);
        only = depth == 0 ? segment : null;
        for (int entry = firstEntry; entry < directory.length; entry += 1 << depth) {
            directory[entry] = segment;
        }
    }

    private void reinsert(final int order) {
        final int hash = hash(order);
        segment(hash).add(hash, order);
    }
}
