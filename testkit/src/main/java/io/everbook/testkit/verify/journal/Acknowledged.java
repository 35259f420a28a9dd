package io.everbook.testkit.verify.journal;

import java.util.HashMap;
import java.util.Map;

/**
 * The commands that the child process has acknowledged. The parent keeps them, so that it can compare them with the
 * journal after a crash. Not thread-safe.
 */
final class Acknowledged {
    private final Map<Long, Long> sequences = new HashMap<>();
    private long count;

    void add(final int session, final long number, final long sequence) {
        count++;
        sequences.put(key(session, number), sequence);
    }

    /** {@return the sequence at which a command was acknowledged, or null if it was not} */
    Long sequence(final int session, final long number) {
        return sequences.get(key(session, number));
    }

    /** Removes the commands above a session's last number, which are lost and whose numbers will be reused. */
    long forgetAbove(final int session, final long last) {
        final int before = sequences.size();
        sequences.keySet().removeIf(key -> key >>> 40 == session && (key & (1L << 40) - 1) > last);
        return before - sequences.size();
    }

    long count() {
        return count;
    }

    private static long key(final int session, final long number) {
        return (long) session << 40 | number;
    }
}
