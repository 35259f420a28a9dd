package io.everbook.site.health;

import java.util.ArrayDeque;
import java.util.concurrent.TimeUnit;

/**
 * Measures how long ago a follower learned of a record that it has still not applied. The leader's status and its log
 * travel the same distance, so neither the round trip nor the rate of records counts as lag. It reads no clock. One
 * thread writes, and any thread may read the results.
 */
final class MemberLag {
    private static final long LIMIT_NS = TimeUnit.SECONDS.toNanos(1);
    /** A lagging member recovers when it has stayed within half the limit for this long. */
    private static final long RECOVERY_NS = TimeUnit.SECONDS.toNanos(3);
    private static final int MAX_MARKS = 4_096;

    private final ArrayDeque<Mark> marks = new ArrayDeque<>();
    private volatile long lagNs;
    private volatile boolean isLagging;
    private long behindNs;

    private record Mark(long sequence, long atNs) {
    }

    /** Notes the sequence in a status of the leader that has just arrived. */
    void onLeader(final long sequence, final long nowNs) {
        if (marks.size() < MAX_MARKS) {
            marks.add(new Mark(sequence, nowNs));
        }
    }

    /** Compares the sequence that this follower has applied with those of the leader. */
    void onApplied(final long sequence, final long nowNs) {
        while (!marks.isEmpty() && marks.peek().sequence() <= sequence) {
            marks.remove();
        }
        lagNs = marks.isEmpty() ? 0 : nowNs - marks.peek().atNs();
        if (lagNs > LIMIT_NS / 2) {
            behindNs = nowNs;
        }
        isLagging = lagNs > LIMIT_NS || isLagging && nowNs - behindNs < RECOVERY_NS;
    }

    /** The log stops during an election, which is neither lag nor recovery. */
    void onElection(final long nowNs) {
        marks.clear();
        behindNs = nowNs;
    }

    /** Forgets the lag of a site that is no longer a follower. */
    void reset() {
        marks.clear();
        lagNs = 0;
        isLagging = false;
    }

    long lagNs() {
        return lagNs;
    }

    boolean isLagging() {
        return isLagging;
    }
}
