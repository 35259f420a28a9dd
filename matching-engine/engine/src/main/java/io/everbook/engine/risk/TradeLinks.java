package io.everbook.engine.risk;

import java.util.Arrays;

/**
 * Links the trades of each instrument into a skip list, so that one is found in O(log^2 n) steps and adding one needs
 * no hash table. The n-th trade links to trade n - 1 and, as in a Fenwick tree, to n with its lowest bit cleared. A
 * link is a distance in the partition's series of trades. Links are derived data, absent from hash and snapshot.
 */
final class TradeLinks {
    /** A number that is older than any window. */
    private static final long NEVER = -Integer.MAX_VALUE;
    private static final int COUNT = Integer.SIZE + 1;

    /** By instrument: the number of its latest trade for each count of trailing zeros of n, and then n itself. */
    private long[][] heads = {};

    static int toPrevious(final long links) {
        return (int) links;
    }

    static int toEarlier(final long links) {
        return (int) (links >>> Integer.SIZE);
    }

    /** Adds a trade and returns both of its links in one word. */
    long add(final int instrument, final long number) {
        final long[] head = isKnown(instrument) ? heads[instrument] : begin(instrument);
        final int n = (int) ++head[COUNT];
        final long links = distance(head, n & n - 1, number) << Integer.SIZE | distance(head, n - 1, number);
        head[Integer.numberOfTrailingZeros(n)] = number;
        return links;
    }

    /** Returns the number of an instrument's latest trade, which is negative if it has none. */
    long latest(final int instrument) {
        return isKnown(instrument)
            ? heads[instrument][Integer.numberOfTrailingZeros((int) heads[instrument][COUNT])] : NEVER;
    }

    private static long distance(final long[] head, final int n, final long from) {
        return Math.min(from - head[Integer.numberOfTrailingZeros(n)], Integer.MAX_VALUE);
    }

    private boolean isKnown(final int instrument) {
        return instrument < heads.length && heads[instrument] != null;
    }

    private long[] begin(final int instrument) {
        if (instrument >= heads.length) {
            heads = Arrays.copyOf(heads, 2 * instrument + 1);
        }
        heads[instrument] = new long[COUNT + 1];
        Arrays.fill(heads[instrument], 0, COUNT, NEVER);
        return heads[instrument];
    }
}
