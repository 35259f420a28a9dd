package io.everbook.testkit.verify.journal;

import java.util.concurrent.TimeUnit;

/**
 * What befalls an exchange in ordinary life, and must not harm it.
 */
enum Disturbance {
    /** Nothing. */
    NONE(0),
    /** Somebody keeps a copy of a journal's file beside it. */
    STRAY_FILE(0),
    /** Somebody sets the clock that the exchange was given, ahead. */
    CLOCK_AHEAD(TimeUnit.HOURS.toNanos(2)),
    /** The same, back. */
    CLOCK_BACK(-TimeUnit.HOURS.toNanos(2)),
    /** Somebody interrupts the exchange's thread again and again. */
    INTERRUPTS(0);

    private final long stepNs;

    Disturbance(final long stepNs) {
        this.stepNs = stepNs;
    }

    long stepNs() {
        return stepNs;
    }
}
