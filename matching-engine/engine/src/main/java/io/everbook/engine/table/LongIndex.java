package io.everbook.engine.table;

/**
 * A hash map from any {@code long} key to a non-negative {@code int}. It uses linear hashing (W. Litwin, 1980): an
 * insertion usually splits two buckets, so the map is never rehashed as a whole. It cannot be iterated, so no result
 * can depend on its layout. Takes 24 bytes per entry and allocates only when it grows. Not thread-safe.
 */
public final class LongIndex {
    /** The value of a key that is not in the map. */
    public static final int MISSING = -1;

    private static final long MULTIPLIER = 0x9E3779B97F4A7C15L;
    private static final int BUCKETS_PER_ENTRY = 2;
    private static final long RUN_MASK = 15;
    /** Lets most lookups of absent keys in a tiny map end at an empty bucket. */
    private static final int MIN_BUCKETS = 32;
    /** Ends a chain. Nodes are numbered from 1. */
    private static final int END = 0;

    private final IntTable heads = new IntTable();
    /** Two words per node: the key, then the next node in the upper half and the value in the lower half. */
    private final LongTable nodes = new LongTable();
    private int buckets = 1;
    /** The smallest mask that covers all buckets. */
    private int mask;
    private int usedNodes;
    private int firstFree = END;
    private int size;

    /** Creates an empty map. */
    public LongIndex() {
    }

    /** {@return the number of keys} */
    public int size() {
        return size;
    }

    /** {@return the value of a key, or {@link #MISSING}} */
    public int find(final long key) {
        final int node = node(key);
        return node == END ? MISSING : value(node);
    }

    /**
     * Adds a key or replaces its value.
     *
     * @param value 0 or above.
     */
    public void put(final long key, final int value) {
        final int known = node(key);
        if (known != END) {
            link(known, next(known), value);
            return;
        }
        size++;
        while (buckets < Math.max(MIN_BUCKETS, BUCKETS_PER_ENTRY * size)) {
            split();
        }
        final int node = allocate();
        nodes.set(2L * node, key);
        push(bucket(key), node, value);
    }

    /**
     * Removes a key if it is present.
     *
     * @return the value that it had, or {@link #MISSING}.
     */
    public int remove(final long key) {
        final int bucket = bucket(key);
        int previous = END;
        for (int node = heads.get(bucket); node != END; node = next(node)) {
            if (key(node) == key) {
                release(bucket, previous, node);
                return value(node);
            }
            previous = node;
        }
        return MISSING;
    }

    private int node(final long key) {
        int node = heads.get(bucket(key));
        while (node != END && key(node) != key) {
            node = next(node);
        }
        return node;
    }

    /**
     * Ids are usually assigned and restored in sequence, so a run of 16 gets adjacent buckets, which share a cache
     * line. In a key made of two ids, the upper one counts.
     */
    private int bucket(final long key) {
        final long id = key >>> Integer.SIZE == 0 ? key : Long.rotateLeft(key, Integer.SIZE);
        final long product = (id & ~RUN_MASK) * MULTIPLIER;
        final long hash = (product ^ product >>> Integer.SIZE) * MULTIPLIER >>> Integer.SIZE;
        final int bucket = (int) (hash ^ id & RUN_MASK) & mask;
        return bucket & mask >>> (buckets - 1 - bucket >>> Integer.SIZE - 1);
    }

    /** Adds one bucket and redistributes the chain that held its keys so far. */
    private void split() {
        final int added = buckets++;
        mask |= added;
        final int source = added & mask >>> 1;
        int node = heads.get(source);
        heads.set(source, END);
        heads.set(added, END);
        while (node != END) {
            final int following = next(node);
            push(bucket(key(node)), node, value(node));
            node = following;
        }
    }

    private int allocate() {
        if (firstFree == END) {
            return ++usedNodes;
        }
        final int node = firstFree;
        firstFree = next(node);
        return node;
    }

    private void release(final int bucket, final int previous, final int node) {
        if (previous == END) {
            heads.set(bucket, next(node));
        } else {
            link(previous, next(node), value(previous));
        }
        link(node, firstFree, value(node));
        firstFree = node;
        size--;
    }

    private void push(final int bucket, final int node, final int value) {
        link(node, heads.get(bucket), value);
        heads.set(bucket, node);
    }

    private void link(final int node, final int next, final int value) {
        nodes.set(2L * node + 1, (long) next << Integer.SIZE | Integer.toUnsignedLong(value));
    }

    private long key(final int node) {
        return nodes.get(2L * node);
    }

    private int next(final int node) {
        return (int) (nodes.get(2L * node + 1) >>> Integer.SIZE);
    }

    private int value(final int node) {
        return (int) nodes.get(2L * node + 1);
    }
}
