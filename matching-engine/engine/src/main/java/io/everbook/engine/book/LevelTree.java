package io.everbook.engine.book;

import io.everbook.engine.table.IntTable;
import io.everbook.engine.table.LongTable;

/**
 * Finds levels by an unsigned 64-bit key in a 64-way radix tree. Nodes exist only where keys diverge, so a distant
 * price adds at most one step to any path. Nodes are addressed by number:
 * <pre>
 *   heads     [2n]      first key of its span, the lowest 6 + shift bits clear | shift
 *             [2n + 1]  one bit for each way that leads somewhere
 *   children  [64n + way], way = key &gt;&gt;&gt; shift &amp; 63: another node, or a level where shift is 0
 * </pre>
 * All trees share one pool of nodes, which grows by pages.
 *
 * <p>A sorted array would have to shift all better levels on each insertion or removal. The busiest levels bypass the
 * tree, because the direct lookup in {@link LevelWindow} is cheaper.
 */
final class LevelTree {
    static final int NONE = -1;

    private static final int WAY_BITS = 6;
    private static final int WAYS = 1 << WAY_BITS;
    private static final int SHIFT_BITS = WAYS - 1;

    private final Nodes nodes;
    private final LongTable heads;
    private final IntTable children;
    private int root = NONE;

    LevelTree(final Nodes nodes) {
        this.nodes = nodes;
        heads = nodes.heads;
        children = nodes.children;
    }

    boolean isEmpty() {
        return root == NONE;
    }

    /** The level of a key, or NONE. */
    int find(final long key) {
        int node = root;
        while (node != NONE) {
            final long head = heads.get(2 * node);
            final int shift = (int) head & SHIFT_BITS;
            final long way = key >>> shift;
            if ((key ^ head) >>> shift >>> WAY_BITS != 0 || (heads.get(2 * node + 1) >>> way & 1) == 0) {
                return NONE;
            }
            node = children.get(node << WAY_BITS | (int) way & WAYS - 1);
            if (shift == 0) {
                return node;
            }
        }
        return NONE;
    }

    /** Inserts a level under a new key, and returns the level of the next lower key or NONE. */
    int put(final long key, final int level) {
        int lower = NONE;
        int above = NONE;
        int node = root;
        while (node != NONE && spans(node, key)) {
            final int place = place(node, key);
            lower = lowerPlace(place, lower);
            if (!leads(place)) {
                lead(place, shift(node) == 0 ? level : leaf(key, level));
                return lastLevel(lower);
            }
            above = place;
            node = children.get(place);
        }
        final int leaf = leaf(key, level);
        if (node == NONE) {
            root = leaf;
            return NONE;
        }
        final boolean after = Long.compareUnsigned(key, heads.get(2 * node)) > 0;
        final int other = fork(above, node, key, leaf);
        return lastLevel(after ? other : lower);
    }

    /** The level of the highest key that is at most the given one, or NONE. */
    int floor(final long key) {
        int lower = NONE;
        int node = root;
        while (node != NONE && spans(node, key)) {
            final int place = place(node, key);
            lower = lowerPlace(place, lower);
            if (leads(place) && shift(node) == 0) {
                return children.get(place);
            }
            node = leads(place) ? children.get(place) : NONE;
        }
        return node != NONE && Long.compareUnsigned(key, heads.get(2 * node)) > 0 ? highest(node) : lastLevel(lower);
    }

    /** The nearest place in use below another in the same node, or else the fallback. */
    private int lowerPlace(final int place, final int fallback) {
        final int node = place >>> WAY_BITS;
        final long below = heads.get(2 * node + 1) & (1L << place) - 1;
        return below == 0 ? fallback : node << WAY_BITS | last(below);
    }

    private int highest(final int node) {
        return lastLevel(node << WAY_BITS | last(heads.get(2 * node + 1)));
    }

    /** The level of the highest key, or NONE. */
    int highest() {
        return root == NONE ? NONE : highest(root);
    }

    void remove(final long key) {
        int aboveParent = NONE;
        int above = NONE;
        int node = root;
        while (shift(node) > 0) {
            aboveParent = above;
            above = place(node, key);
            node = children.get(above);
        }
        bar(place(node, key));
        if (heads.get(2 * node + 1) == 0) {
            nodes.free(node);
            if (above == NONE) {
                root = NONE;
            } else {
                bar(above);
                shorten(aboveParent, above >>> WAY_BITS);
            }
        }
    }

    /** Replaces a node by a new parent of that node and a leaf, and returns the old node's new position. */
    private int fork(final int above, final int node, final long key, final int leaf) {
        final long span = heads.get(2 * node);
        final int highest = Long.SIZE - 1 - Long.numberOfLeadingZeros(key ^ span);
        final int fork = allocate(key, highest / WAY_BITS * WAY_BITS);
        replace(above, fork);
        lead(place(fork, key), leaf);
        final int place = place(fork, span);
        lead(place, node);
        return place;
    }

    /** Replaces a node that has only one child by that child. */
    private void shorten(final int above, final int node) {
        final long ways = heads.get(2 * node + 1);
        if ((ways & ways - 1) == 0) {
            replace(above, children.get(node << WAY_BITS | last(ways)));
            nodes.free(node);
        }
    }

    private void replace(final int above, final int node) {
        if (above == NONE) {
            root = node;
        } else {
            children.set(above, node);
        }
    }

    private int lastLevel(final int place) {
        if (place == NONE) {
            return NONE;
        }
        int at = place;
        while (shift(at >>> WAY_BITS) > 0) {
            final int node = children.get(at);
            at = node << WAY_BITS | last(heads.get(2 * node + 1));
        }
        return children.get(at);
    }

    private static int last(final long ways) {
        return WAYS - 1 - Long.numberOfLeadingZeros(ways);
    }

    private int leaf(final long key, final int level) {
        final int leaf = allocate(key, 0);
        lead(place(leaf, key), level);
        return leaf;
    }

    private int allocate(final long key, final int shift) {
        final int node = nodes.allocate();
        heads.set(2 * node, key >>> shift >>> WAY_BITS << WAY_BITS << shift | shift);
        heads.set(2 * node + 1, 0);
        return node;
    }

    private int shift(final int node) {
        return (int) heads.get(2 * node) & SHIFT_BITS;
    }

    private boolean spans(final int node, final long key) {
        return (key ^ heads.get(2 * node)) >>> shift(node) >>> WAY_BITS == 0;
    }

    private int place(final int node, final long key) {
        return node << WAY_BITS | (int) (key >>> shift(node)) & WAYS - 1;
    }

    private boolean leads(final int place) {
        return (heads.get(2 * (place >>> WAY_BITS) + 1) >>> place & 1) != 0;
    }

    private void lead(final int place, final int to) {
        heads.add(2 * (place >>> WAY_BITS) + 1, 1L << place);
        children.set(place, to);
    }

    private void bar(final int place) {
        heads.add(2 * (place >>> WAY_BITS) + 1, -(1L << place));
    }

    /** The pool of nodes. A free node's head holds the next free one. */
    static final class Nodes {
        private final LongTable heads = new LongTable();
        private final IntTable children = new IntTable();
        private int used;
        private int freeTop = NONE;

        private int allocate() {
            if (freeTop == NONE) {
                return used++;
            }
            final int node = freeTop;
            freeTop = (int) heads.get(2 * node);
            return node;
        }

        private void free(final int node) {
            heads.set(2 * node, freeTop);
            freeTop = node;
        }
    }
}
