package io.everbook.testing;

import java.io.PrintStream;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;

/**
 * Reports a measurement against a tight bound without failing the test, because a busy machine can miss any such bound.
 * Each report is one line that starts with {@code TIMING met} or {@code TIMING missed} and says how long this JVM was
 * stalled during the measurement. {@code .ci/nightly} derives its timing verdict from those lines. Thread safe.
 */
public final class Timing {
    private static final long TICK_NS = TimeUnit.MILLISECONDS.toNanos(5);
    private static final long SHORTEST_STALL_NS = TimeUnit.MILLISECONDS.toNanos(20);
    private static final AtomicLong STALLED_NS = new AtomicLong();

    static {
        final Thread ticker = new Thread(Timing::countStalls, "stall-counter");
        ticker.setDaemon(true);
        ticker.start();
    }

    private final long startNs = System.nanoTime();
    private final long stalledBeforeNs = STALLED_NS.get();
    private final PrintStream out;

    Timing(final PrintStream out) {
        this.out = out;
    }

    /** {@return a measurement that starts now} */
    public static Timing start() {
        return new Timing(System.out);
    }

    /** {@return the milliseconds since the start} */
    public long elapsedMs() {
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNs);
    }

    /**
     * Reports the time since the start.
     *
     * @param what    the operation that was timed.
     * @param limitMs the longest time that meets the bound, in milliseconds.
     */
    public void elapsedAtMost(final String what, final long limitMs) {
        atMost(what + ", ms", elapsedMs(), limitMs);
    }

    /**
     * Reports a value that was measured since the start.
     *
     * @param what the quantity and its unit.
     * @param limit the largest value that meets the bound.
     */
    public void atMost(final String what, final double value, final double limit) {
        out.printf(Locale.ROOT, "TIMING %s: %s: %.2f, limit %.2f; the machine stalled for %d ms%n",
            value <= limit ? "met" : "missed", what, value, limit,
            TimeUnit.NANOSECONDS.toMillis(STALLED_NS.get() - stalledBeforeNs));
    }

    private static void countStalls() {
        while (true) {
            final long beforeNs = System.nanoTime();
            LockSupport.parkNanos(TICK_NS);
            final long lateNs = System.nanoTime() - beforeNs - TICK_NS;
            if (lateNs > SHORTEST_STALL_NS) {
                STALLED_NS.addAndGet(lateNs);
            }
        }
    }
}
