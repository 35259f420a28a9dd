package io.everbook.site.service;

import io.everbook.engine.MatchingEngine;

import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/**
 * Gives the engine the time in which the site is idle. A busy site also has gaps between commands, while its other
 * threads need the CPU, so the site counts as idle only if its recent rate was low. The work stops as soon as more of
 * the log is committed, and does not count as work of the duty cycle, so it wakes no thread. Runs on the service's
 * thread.
 */
public final class IdleWork {
    static final long PERIOD_NS = TimeUnit.MILLISECONDS.toNanos(100);
    /** The mean time between records above which the rate is low. */
    static final long RECORD_NS = TimeUnit.MICROSECONDS.toNanos(100);
    /** About a millisecond. */
    static final int MAX_STEPS = 256;

    private final BooleanSupplier step;
    private final BooleanSupplier isCaughtUp;
    private long periodStartNs;
    private long periodStartSequence;
    private long lastSequence;
    private boolean isRateLow;

    /**
     * Creates the schedule.
     *
     * @param step is {@link MatchingEngine#useIdleTime}.
     * @param isCaughtUp tests whether everything committed has been applied.
     */
    public IdleWork(final BooleanSupplier step, final BooleanSupplier isCaughtUp) {
        this.step = step;
        this.isCaughtUp = isCaughtUp;
    }

    /** Call it in every duty cycle. It does nothing in one that applied a record, whose response is still unsent. */
    public void poll(final long sequence, final long nowNs) {
        final long passedNs = Math.abs(nowNs - periodStartNs);
        if (passedNs >= PERIOD_NS) {
            isRateLow = sequence - periodStartSequence < passedNs / RECORD_NS;
            periodStartNs = nowNs;
            periodStartSequence = sequence;
        }
        int steps = isRateLow && sequence == lastSequence ? MAX_STEPS : 0;
        lastSequence = sequence;
        while (steps > 0 && isCaughtUp.getAsBoolean() && step.getAsBoolean()) {
            steps--;
        }
    }
}
