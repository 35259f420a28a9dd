package io.everbook.engine.book;

/**
 * Levels outside a {@link LevelWindow}, by rank, in a tree that counts in the steps of a grid.
 *
 * <p>When the grid becomes finer, existing levels stay in their tree, which is dropped once it is empty. A step can be
 * divided at most 62 times, which bounds the chain of trees.
 */
final class FarLevels {
    private static final int NONE = LevelSlab.NONE;

    private final LevelSlab levels;
    private final Grid grid;
    private final LevelTree tree;
    private FarLevels coarser;

    /** The levels of coarser grids may be null. */
    FarLevels(final LevelSlab levels, final Grid grid, final FarLevels coarser) {
        this.levels = levels;
        this.grid = grid;
        this.coarser = coarser == null ? null : coarser.firstInUse();
        tree = levels.newTree();
    }

    /** Returns the level of a rank on the grid, or NONE. */
    int find(final long rank) {
        final int level = tree.find(LevelMap.place(grid.number(rank)));
        return level == NONE && coarser != null && coarser.grid.holds(rank) ? coarser.find(rank) : level;
    }

    /** Adds a level and returns the next lower one, or NONE. */
    int put(final long rank, final int level) {
        final int lower = tree.put(LevelMap.place(grid.number(rank)), level);
        return coarser == null ? lower : higher(lower, coarser.floor(rank));
    }

    void remove(final long rank) {
        final long place = LevelMap.place(grid.number(rank));
        if (coarser == null || tree.find(place) != NONE) {
            tree.remove(place);
        } else {
            coarser.remove(rank);
            coarser = coarser.firstInUse();
        }
    }

    int highest() {
        return coarser == null ? tree.highest() : higher(tree.highest(), coarser.highest());
    }

    private int floor(final long rank) {
        final int level = tree.floor(LevelMap.place(grid.floor(rank)));
        return coarser == null ? level : higher(level, coarser.floor(rank));
    }

    private FarLevels firstInUse() {
        return tree.isEmpty() ? coarser : this;
    }

    private int higher(final int level, final int other) {
        return other == NONE || level != NONE && levels.rank(level) > levels.rank(other) ? level : other;
    }
}
