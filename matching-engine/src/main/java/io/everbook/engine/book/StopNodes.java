package io.everbook.engine.book;

import io.everbook.engine.state.LongTable;

/** The tree nodes of the armed stops of all instruments. A node's number is its {@link SpecialTerms} row. */
final class StopNodes {
    private static final int ORDER = SlotTrees.FIELDS;
    /** 1 while the node is in a tree of {@link TrailingStops}. */
    private static final int TRAILS = ORDER + 1;

    private final SlotRows rows = new SlotRows(TRAILS + 1);
    private final LongTable summaries = new LongTable();

    /** Assigns a node to an order that has just become special. */
    void assign(final int node, final int order) {
        rows.reserve(node);
        rows.set(node, ORDER, order);
        trails(node, false);
    }

    int order(final int node) {
        return rows.get(node, ORDER);
    }

    boolean trails(final int node) {
        return rows.get(node, TRAILS) != 0;
    }

    void trails(final int node, final boolean trails) {
        rows.set(node, TRAILS, trails ? 1 : 0);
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
