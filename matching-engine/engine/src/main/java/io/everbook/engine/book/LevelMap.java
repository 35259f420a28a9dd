package io.everbook.engine.book;

/**
 * Finds the levels of one side by rank, where a larger rank is a better price. Levels near the best price change most
 * often and are kept in a directly indexed window. One tree holds the levels above it, and one those below.
 *
 * <p>A level's position is its rank in ticks, as an unsigned number, so adjacent prices are adjacent in memory. After a
 * change of tick size, the unit is the largest step that divides all prices seen.
 *
 * <p>The window moves when enough levels have been created outside it. Neither a move nor a finer grid touches the
 * levels that stay below the window, so its size bounds their cost. The engine's state does not depend on its position.
 */
final class LevelMap {
    private static final int NONE = LevelSlab.NONE;
    private static final int PLACES_PER_MISS = 64;

    private final LevelSlab levels;
    private final LevelWindow window = new LevelWindow();
    private final LevelTree above;
    private FarLevels below;
    private Grid grid;
    private int missesLeft;

    LevelMap(final LevelSlab levels, final long tickSize) {
        this.levels = levels;
        grid = new Grid(tickSize);
        above = levels.newTree();
        below = new FarLevels(levels, grid, null);
    }

    /** Turns a signed number of steps into an unsigned one of the same order. */
    static long place(final long steps) {
        return steps ^ Long.MIN_VALUE;
    }

    boolean isOnGrid(final long rank) {
        return grid.holds(rank);
    }

    /** The level of a rank on the grid, or NONE. */
    int find(final long rank) {
        final long place = place(grid.number(rank));
        if (window.covers(place)) {
            return window.find(place);
        }
        return isBelow(place) ? below.find(rank) : above.find(place);
    }

    /** Inserts a level at an empty rank, and returns the next lower level or NONE. */
    int put(final long rank, final int level) {
        final long place = place(grid.number(rank));
        int lower;
        if (window.covers(place)) {
            window.put(place, level);
            lower = window.below(place);
        } else {
            missesLeft--;
            if (isBelow(place)) {
                return below.put(rank, level);
            }
            lower = above.put(place, level);
            lower = lower == NONE ? window.highest() : lower;
        }
        return lower == NONE ? below.highest() : lower;
    }

    void remove(final int level) {
        final long place = placeOf(level);
        if (window.covers(place)) {
            window.remove(place);
        } else if (isBelow(place)) {
            below.remove(levels.rank(level));
        } else {
            above.remove(place);
        }
    }

    boolean isMissedTooOften() {
        return missesLeft < 0;
    }

    /** Moves the window to the best level. The levels are linked from best to worst. */
    void moveWindow(final int best, final int depth) {
        if (!window.suits(placeOf(best), depth)) {
            clearAbove();
            refill(best, depth);
        }
        missesLeft = window.size() / PLACES_PER_MISS;
    }

    /** Makes the grid fine enough for a rank. The best level is NONE if there is none. */
    void refine(final long rank, final int best, final int depth) {
        clearAbove();
        grid = grid.with(rank);
        below = new FarLevels(levels, grid, below);
        if (best != NONE) {
            refill(best, depth);
        }
    }

    private void clearAbove() {
        while (!above.isEmpty()) {
            above.remove(placeOf(above.highest()));
        }
    }

    private void refill(final int best, final int depth) {
        final int firstBelow = below.highest();
        window.move(placeOf(best), depth);
        int level = best;
        for (; level != firstBelow; level = levels.worse(level)) {
            if (window.covers(placeOf(level))) {
                window.put(placeOf(level), level);
            } else {
                below.put(levels.rank(level), level);
            }
        }
        for (; level != NONE && window.covers(placeOf(level)); level = levels.worse(level)) {
            window.put(placeOf(level), level);
            below.remove(levels.rank(level));
        }
    }

    private long placeOf(final int level) {
        return place(grid.number(levels.rank(level)));
    }

    private boolean isBelow(final long place) {
        return Long.compareUnsigned(place, window.first()) < 0;
    }
}
