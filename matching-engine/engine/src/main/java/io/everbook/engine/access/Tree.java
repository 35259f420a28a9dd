package io.everbook.engine.access;

import java.util.function.Consumer;

/**
 * An immutable weight-balanced search tree with {@code long} keys. A change copies one path and shares all other nodes
 * with the original. Null is the empty tree.
 *
 * @param <T> the type of the values.
 */
final class Tree<T> {
    private static final int MAX_IMBALANCE = 3;
    private static final int DOUBLE_ROTATION_RATIO = 2;

    private final long key;
    private final T value;
    private final Tree<T> left;
    private final Tree<T> right;
    private final int size;

    private Tree(final long key, final T value, final Tree<T> left, final Tree<T> right) {
        this.key = key;
        this.value = value;
        this.left = left;
        this.right = right;
        size = size(left) + 1 + size(right);
    }

    static int size(final Tree<?> tree) {
        return tree == null ? 0 : tree.size;
    }

    static <T> T find(final Tree<T> tree, final long key) {
        final Tree<T> node = node(tree, key);
        return node == null ? null : node.value;
    }

    static <T> T at(final Tree<T> tree, final int index) {
        return tree.nodeAt(index).value;
    }

    static <T> Tree<T> put(final Tree<T> tree, final long key, final T value) {
        if (tree == null) {
            return new Tree<>(key, value, null, null);
        }
        if (key == tree.key) {
            return new Tree<>(key, value, tree.left, tree.right);
        }
        return key < tree.key ? tree.balanced(put(tree.left, key, value), tree.right)
            : tree.balanced(tree.left, put(tree.right, key, value));
    }

    /** The key must be present. */
    static <T> Tree<T> remove(final Tree<T> tree, final long key) {
        if (key != tree.key) {
            return key < tree.key ? tree.balanced(remove(tree.left, key), tree.right)
                : tree.balanced(tree.left, remove(tree.right, key));
        }
        if (tree.right == null) {
            return tree.left;
        }
        final Tree<T> successor = tree.right.nodeAt(0);
        return successor.balanced(tree.left, remove(tree.right, successor.key));
    }

    /** Visits the values whose keys are in a closed range, in ascending order. */
    static <T> void forEach(final Tree<T> tree, final long from, final long to, final Consumer<T> action) {
        if (tree != null) {
            forEach(from < tree.key ? tree.left : null, from, to, action);
            if (from <= tree.key && tree.key <= to) {
                action.accept(tree.value);
            }
            forEach(to > tree.key ? tree.right : null, from, to, action);
        }
    }

    /** Visits the values that another tree does not have under the same key. Shared subtrees are skipped. */
    static <T> void forEachNotIn(final Tree<T> tree, final Tree<T> other, final Consumer<T> action) {
        final Tree<T> counterpart = tree == null ? null : node(other, tree.key);
        if (tree != counterpart) {
            forEachNotIn(tree.left, other, action);
            if (counterpart == null || counterpart.value != tree.value) {
                action.accept(tree.value);
            }
            forEachNotIn(tree.right, other, action);
        }
    }

    private static <T> Tree<T> node(final Tree<T> tree, final long key) {
        Tree<T> node = tree;
        while (node != null && node.key != key) {
            node = key < node.key ? node.left : node.right;
        }
        return node;
    }

    private Tree<T> nodeAt(final int index) {
        if (index == size(left)) {
            return this;
        }
        return index < size(left) ? left.nodeAt(index) : right.nodeAt(index - size(left) - 1);
    }

    /** Joins this entry with two subtrees that one insertion or removal may have unbalanced. */
    private Tree<T> balanced(final Tree<T> low, final Tree<T> high) {
        if (weight(high) > MAX_IMBALANCE * weight(low)) {
            return weight(high.left) < DOUBLE_ROTATION_RATIO * weight(high.right)
                ? high.with(with(low, high.left), high.right)
                : high.left.with(with(low, high.left.left), high.with(high.left.right, high.right));
        }
        if (weight(low) > MAX_IMBALANCE * weight(high)) {
            return weight(low.right) < DOUBLE_ROTATION_RATIO * weight(low.left)
                ? low.with(low.left, with(low.right, high))
                : low.right.with(low.with(low.left, low.right.left), with(low.right.right, high));
        }
        return with(low, high);
    }

    private Tree<T> with(final Tree<T> low, final Tree<T> high) {
        return new Tree<>(key, value, low, high);
    }

    private static int weight(final Tree<?> tree) {
        return size(tree) + 1;
    }
}
