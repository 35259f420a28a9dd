package io.everbook.engine.book;

import io.everbook.engine.table.LongTable;

/** The tree nodes of the armed stops of all instruments. A node's number is its {@link SpecialTerms} row. */
final class StopNodes {
    private static final int ORDER = SlotTrees.FIELDS;
    /** In basis points while the node is in a tree of {@link TrailingStops}, otherwise 0. */
    private static final int DISTANCE = ORDER + 1;

    private final SlotRows rows = new SlotRows(DISTANCE + 1);
    private final LongTable summaries = new LongTable();

    /** Assigns a node to an order that has just become special. */
    void assign(final int node, final int order) {
        rows.reserve(node);
        rows.set(node, ORDER, order);
        distance(node, 0);
    }

    int order(final int node) {
        return rows.get(node, ORDER);
    }

    boolean trails(final int node) {
        return distance(node) != 0;
    }

    int distance(final int node) {
        return rows.get(node, DISTANCE);
    }

    void distance(final int node, final int basisPoints) {
        rows.set(node, DISTANCE, basisPoints);
    }

    /** The links of the trees, from field 0. */
    SlotRows rows() {
        return rows;
    }

    /** What {@link TrailingStops} keeps for each subtree. */
    LongTable summaries() {
        return summaries;
    }
}
