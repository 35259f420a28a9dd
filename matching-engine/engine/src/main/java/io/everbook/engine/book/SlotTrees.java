package io.everbook.engine.book;

/**
 * Weight-balanced search trees of rows, with their links in the first fields of a {@link SlotRows}. The caller keeps
 * the root of each tree, which is {@link #NONE} for an empty one. Every operation takes O(log n) in the worst case and
 * allocates nothing.
 *
 * <p>Nodes are sorted by {@link #key}, then by {@link #tieBreaker}, so no result depends on the shape of a tree.
 */
abstract class SlotTrees {
    static final int NONE = OrderSlab.NONE;
    static final int FIELDS = 4;
    static final int LEFT = 0;
    static final int RIGHT = 1;

    private static final int PARENT = 2;
    private static final int DESCENDANTS = 3;
    /** A subtree weighs at most this many times as much as its sibling. The weight is the size plus one. */
    private static final int MAX_RATIO = 3;
    private static final int DOUBLE_ROTATION_RATIO = 2;

    private final SlotRows rows;

    SlotTrees(final SlotRows rows) {
        this.rows = rows;
    }

    /** Must not change while the node is in a tree. */
    abstract long key(int node);

    /** Differs between any two nodes of one tree. */
    abstract long tieBreaker(int node);

    /** Called from the root downwards for each node whose set of descendants is about to change. */
    void beforeChange(final int node) {
    }

    /** Called towards the root for each node whose set of descendants has changed. */
    void afterChange(final int node) {
    }

    /** Called instead of {@link #afterChange} if the only change is a new node in the subtree of one child. */
    void afterGrowth(final int node, final int child) {
    }

    /** Adds a node and returns the root. */
    final int add(final int root, final int node) {
        final long key = key(node);
        final long tieBreaker = tieBreaker(node);
        int parent = NONE;
        int side = LEFT;
        for (int at = root; at != NONE; at = link(at, side)) {
            beforeChange(at);
            parent = at;
            side = isBefore(at, key, tieBreaker) ? RIGHT : LEFT;
        }
        link(node, LEFT, NONE);
        link(node, RIGHT, NONE);
        resize(node, 1);
        attach(parent, side, node);
        return rebalance(parent, node, 1);
    }

    /** Removes a node from its tree and returns the root. */
    final int remove(final int node) {
        if (link(node, LEFT) == NONE || link(node, RIGHT) == NONE) {
            return splice(node);
        }
        final int successor = first(link(node, RIGHT));
        splice(successor);
        replace(node, successor);
        attach(successor, LEFT, link(node, LEFT));
        attach(successor, RIGHT, link(node, RIGHT));
        resize(successor, size(node));
        return rebalance(parent(successor), successor, 0);
    }

    final int first(final int root) {
        int first = NONE;
        for (int at = root; at != NONE; at = link(at, LEFT)) {
            first = at;
        }
        return first;
    }

    /** Returns the first node whose key is at least the given one, or NONE. */
    final int ceiling(final int root, final long key) {
        int found = NONE;
        int at = root;
        while (at != NONE) {
            final boolean before = key(at) < key;
            found = before ? found : at;
            at = link(at, before ? RIGHT : LEFT);
        }
        return found;
    }

    final int parent(final int node) {
        return link(node, PARENT);
    }

    /** Every 24-bit value is a slot, so a link to the node itself stands for NONE. */
    final int link(final int node, final int field) {
        final int target = rows.get(node, field);
        return target == node ? NONE : target;
    }

    private void link(final int node, final int field, final int target) {
        rows.set(node, field, target == NONE ? node : target);
    }

    private boolean isBefore(final int node, final long key, final long tieBreaker) {
        final long own = key(node);
        return own < key || own == key && tieBreaker(node) < tieBreaker;
    }

    /** Removes a node that has at most one child. */
    private int splice(final int node) {
        preparePath(node);
        final int child = link(node, link(node, LEFT) == NONE ? RIGHT : LEFT);
        replace(node, child);
        return rebalance(parent(node), child, -1);
    }

    private void preparePath(final int node) {
        if (node != NONE) {
            preparePath(parent(node));
            beforeChange(node);
        }
    }

    /** Repairs the path above a subtree whose size has changed, without reading its siblings, and returns the root. */
    private int rebalance(final int parent, final int subtree, final int change) {
        int child = subtree;
        int childSize = size(child);
        for (int node = parent; node != NONE; node = parent(child)) {
            final int size = size(node) + change;
            final int weight = childSize + 1;
            final int siblingWeight = size - childSize;
            rows.set(node, DESCENDANTS, size - 1);
            if (change > 0) {
                afterGrowth(node, child);
            } else {
                afterChange(node);
            }
            if (weight > MAX_RATIO * siblingWeight) {
                child = lighten(node, sideOf(node, child));
            } else if (siblingWeight > MAX_RATIO * weight) {
                child = lighten(node, opposite(sideOf(node, child)));
            } else {
                child = node;
            }
            childSize = size;
        }
        return child;
    }

    private int lighten(final int node, final int side) {
        final int heavy = link(node, side);
        if (size(link(heavy, opposite(side))) + 1 >= DOUBLE_ROTATION_RATIO * (size(link(heavy, side)) + 1)) {
            rotate(heavy, opposite(side));
        }
        return rotate(node, side);
    }

    /** Lifts a child into the node's place and returns it. */
    private int rotate(final int node, final int side) {
        final int child = link(node, side);
        final int inner = link(child, opposite(side));
        final int size = size(node);
        beforeChange(node);
        beforeChange(child);
        replace(node, child);
        attach(node, side, inner);
        attach(child, opposite(side), node);
        resize(node, size - size(child) + size(inner));
        resize(child, size);
        return child;
    }

    private void replace(final int node, final int replacement) {
        final int parent = parent(node);
        attach(parent, parent == NONE ? LEFT : sideOf(parent, node), replacement);
    }

    private void attach(final int parent, final int side, final int child) {
        if (parent != NONE) {
            link(parent, side, child);
        }
        if (child != NONE) {
            link(child, PARENT, parent);
        }
    }

    private int sideOf(final int parent, final int child) {
        return link(parent, LEFT) == child ? LEFT : RIGHT;
    }

    private static int opposite(final int side) {
        return LEFT + RIGHT - side;
    }

    private int size(final int node) {
        return node == NONE ? 0 : rows.get(node, DESCENDANTS) + 1;
    }

    private void resize(final int node, final int size) {
        rows.set(node, DESCENDANTS, size - 1);
        afterChange(node);
    }
}
