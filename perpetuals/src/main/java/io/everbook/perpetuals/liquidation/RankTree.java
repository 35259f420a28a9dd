package io.everbook.perpetuals.liquidation;

import io.everbook.api.extension.ExtensionHost;
import io.everbook.api.extension.Table;
import io.everbook.perpetuals.state.TableId;

/**
 * AVL trees of positions in the order of ADL-2. Each node knows the highest equity below it, so the first counterparty
 * that can afford a lot is found in logarithmic time. A heap would pass over the exhausted counterparties, which score
 * highest, again for each bankrupt unit.
 *
 * <p>A node is a row, keyed by account and instrument. The methods that change a tree return its new root.
 */
final class RankTree {
    private static final int SCORE = 0;
    private static final int LOTS = 1;
    private static final int EQUITY = 2;
    private static final int MAX_EQUITY = 3;
    private static final int HEIGHT = 4;
    private static final int LEFT = 5;
    private static final int RIGHT = 6;
    /** Identifies the tree that the node was made for, so that a tree can be dropped without visiting its nodes. */
    private static final int TREE = 7;

    private final Table nodes;

    RankTree(final ExtensionHost host) {
        nodes = TableId.RANKED.open(host, TREE + 1);
    }

    int find(final int account, final int instrument) {
        return nodes.find(TableId.key(account, instrument));
    }

    long treeOf(final int node) {
        return nodes.get(node, TREE);
    }

    /** Creates a node that is not linked yet. */
    int create(final long key, final long tree, final long score, final long lots, final long equity) {
        final int node = nodes.findOrAdd(key);
        nodes.set(node, TREE, tree);
        nodes.set(node, SCORE, score);
        nodes.set(node, LOTS, lots);
        nodes.set(node, EQUITY, equity);
        nodes.set(node, LEFT, Table.NONE);
        nodes.set(node, RIGHT, Table.NONE);
        return summarise(node);
    }

    /** Deletes a node that is in no live tree. */
    void delete(final int node) {
        nodes.remove(node);
    }

    /** Returns the first account with at least some positive equity, or 0. */
    int first(final int root, final long minEquity) {
        int node = root;
        while (nodes.get(node, MAX_EQUITY) >= minEquity) {
            if (nodes.get(child(node, LEFT), MAX_EQUITY) >= minEquity) {
                node = child(node, LEFT);
            } else if (nodes.get(node, EQUITY) >= minEquity) {
                return TableId.upper(nodes.key(node));
            } else {
                node = child(node, RIGHT);
            }
        }
        return 0;
    }

    int insert(final int root, final int node) {
        return root == Table.NONE ? node : descend(root, node, true);
    }

    int unlink(final int root, final int node) {
        if (root != node) {
            return descend(root, node, false);
        }
        int successor = child(node, RIGHT);
        if (successor == Table.NONE) {
            return child(node, LEFT);
        }
        while (child(successor, LEFT) != Table.NONE) {
            successor = child(successor, LEFT);
        }
        write(successor, RIGHT, unlink(child(node, RIGHT), successor));
        write(successor, LEFT, child(node, LEFT));
        return balance(successor);
    }

    private int descend(final int root, final int node, final boolean inserts) {
        final int side = precedes(node, root) ? LEFT : RIGHT;
        final int before = child(root, side);
        final long height = nodes.get(before, HEIGHT);
        final long maxEquity = nodes.get(before, MAX_EQUITY);
        final int after = inserts ? insert(before, node) : unlink(before, node);
        write(root, side, after);
        return nodes.get(after, HEIGHT) == height && nodes.get(after, MAX_EQUITY) == maxEquity ? root : balance(root);
    }

    private boolean precedes(final int a, final int b) {
        if (nodes.get(a, SCORE) != nodes.get(b, SCORE)) {
            return nodes.get(a, SCORE) > nodes.get(b, SCORE);
        }
        if (nodes.get(a, LOTS) != nodes.get(b, LOTS)) {
            return nodes.get(a, LOTS) > nodes.get(b, LOTS);
        }
        return nodes.key(a) < nodes.key(b);
    }

    private int balance(final int node) {
        final long lean = height(node, LEFT) - height(node, RIGHT);
        if (Math.abs(lean) < 2) {
            return summarise(node);
        }
        final int side = lean > 0 ? LEFT : RIGHT;
        final int taller = child(node, side);
        if (height(taller, other(side)) > height(taller, side)) {
            write(node, side, lift(taller, other(side)));
        }
        return lift(node, side);
    }

    /** Rotates a child into its parent's place. */
    private int lift(final int parent, final int side) {
        final int lifted = child(parent, side);
        write(parent, side, child(lifted, other(side)));
        write(lifted, other(side), summarise(parent));
        return summarise(lifted);
    }

    private int summarise(final int node) {
        final long left = nodes.get(child(node, LEFT), MAX_EQUITY);
        final long right = nodes.get(child(node, RIGHT), MAX_EQUITY);
        write(node, MAX_EQUITY, Math.max(nodes.get(node, EQUITY), Math.max(left, right)));
        write(node, HEIGHT, 1 + Math.max(height(node, LEFT), height(node, RIGHT)));
        return node;
    }

    private long height(final int node, final int side) {
        return nodes.get(child(node, side), HEIGHT);
    }

    private int child(final int node, final int side) {
        return (int) nodes.get(node, side);
    }

    private void write(final int node, final int column, final long value) {
        if (nodes.get(node, column) != value) {
            nodes.set(node, column, value);
        }
    }

    private static int other(final int side) {
        return LEFT + RIGHT - side;
    }
}
