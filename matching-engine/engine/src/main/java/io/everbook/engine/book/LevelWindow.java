package io.everbook.engine.book;

import java.util.Arrays;

/**
 * A directly indexed array of the levels around the best price, with a bitmap for finding the next occupied position:
 * <pre>
 *   levels  | -1 | -1 |  7 | -1 | -1 | -1 |  3 | ...   first place, then one more each
 *   marks   |  0    0    1    0    0    0    1   ...   64 places a word
 * </pre>
 * It covers several positions per existing level, mostly on the worse side. It allocates only when it doubles.
 */
final class LevelWindow {
    private static final int NONE = LevelSlab.NONE;
    private static final int FEWEST = 64;
    private static final int MOST = 1 << 16;
    private static final int FOR_EACH_LEVEL = 64;
    private static final int TOLERATED_PART = 16;

    private int[] levels = new int[0];
    private long[] marks = new long[1];
    private long first;

    int size() {
        return levels.length;
    }

    /** The lowest place that it covers. */
    long first() {
        return first;
    }

    boolean covers(final long place) {
        final long at = place - first;
        return at >= 0 && at < levels.length;
    }

    /** The level of a place that it covers, or NONE. */
    int find(final long place) {
        return levels[(int) (place - first)];
    }

    /** Puts a level at a place that it covers. */
    void put(final long place, final int level) {
        final int at = (int) (place - first);
        levels[at] = level;
        marks[at >>> 6] |= 1L << at;
    }

    void remove(final long place) {
        final int at = (int) (place - first);
        levels[at] = NONE;
        marks[at >>> 6] &= ~(1L << at);
    }

    /** The next level below a place that it covers, or NONE. */
    int below(final long place) {
        return before((int) (place - first));
    }

    int highest() {
        return before(levels.length);
    }

    private int before(final int at) {
        int word = at >>> 6;
        long marked = marks[word] & (1L << at) - 1;
        while (marked == 0 && word > 0) {
            marked = marks[--word];
        }
        return marked == 0 ? NONE : levels[word << 6 | Long.SIZE - 1 - Long.numberOfLeadingZeros(marked)];
    }

    /** Whether a move would hardly change what it covers. */
    boolean suits(final long best, final int depth) {
        return sizeFor(depth) <= levels.length && covers(best)
            && Math.abs(firstFor(best) - first) <= levels.length / TOLERATED_PART;
    }

    /** Clears the window and positions it around the best level. */
    void move(final long best, final int depth) {
        final int size = sizeFor(depth);
        if (size > levels.length) {
            levels = new int[Integer.highestOneBit(size * 2 - 1)];
            marks = new long[(levels.length >>> 6) + 1];
        }
        Arrays.fill(levels, NONE);
        Arrays.fill(marks, 0);
        first = firstFor(best);
    }

    private static int sizeFor(final int depth) {
        return Math.min(MOST, Math.max(FEWEST, depth * FOR_EACH_LEVEL));
    }

    private long firstFor(final long best) {
        final long worse = levels.length / 4 * 3;
        final long wanted = Long.compareUnsigned(best, worse) < 0 ? 0 : best - worse;
        // Beyond the last place it would wrap around, and cover the first ones as if they were better.
        return Long.compareUnsigned(wanted, -levels.length) < 0 ? wanted : -levels.length;
    }
}
