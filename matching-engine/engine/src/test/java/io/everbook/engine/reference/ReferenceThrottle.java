package io.everbook.engine.reference;

import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;

/**
 * A bound on new orders, with when they were counted (THR-1).
 */
record ReferenceThrottle(int limit, long windowNs, List<Long> counted) {
    /** The same bound goes on with what it has counted. */
    static ReferenceThrottle next(final ReferenceThrottle before, final int limit, final long windowNs) {
        if (limit == 0) {
            return null;
        }
        return before != null && before.limit == limit && before.windowNs == windowNs
            ? before : new ReferenceThrottle(limit, windowNs, new ArrayList<>());
    }

    boolean isFull(final long timeNs) {
        return counted.stream().filter(at -> at > timeNs - windowNs).count() >= limit;
    }

    /** Whether as many windows of another as it takes to cover one of this let more orders through. */
    boolean isExceededBy(final int otherLimit, final long otherWindowNs) {
        final BigInteger[] windows =
            BigInteger.valueOf(windowNs).divideAndRemainder(BigInteger.valueOf(otherWindowNs));
        final BigInteger covering = windows[0].add(BigInteger.valueOf(windows[1].signum()));
        return covering.multiply(BigInteger.valueOf(otherLimit)).compareTo(BigInteger.valueOf(limit)) > 0;
    }
}
