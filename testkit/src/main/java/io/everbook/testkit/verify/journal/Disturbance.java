package io.everbook.testkit.verify.journal;

import java.util.concurrent.TimeUnit;

/** Everyday operational disturbances that an exchange must tolerate. */
enum Disturbance {
    /** No disturbance. */
    NONE(0),
    /** A copy of a journal file is left in the journal's directory. */
    STRAY_FILE(0),
    /** The exchange's clock is stepped forwards. */
    CLOCK_AHEAD(TimeUnit.HOURS.toNanos(2)),
    /** The exchange's clock is stepped backwards. */
    CLOCK_BACK(-TimeUnit.HOURS.toNanos(2)),
    /** The exchange's thread is repeatedly interrupted. */
    INTERRUPTS(0);

    private final long stepNs;

    Disturbance(final long stepNs) {
        this.stepNs = stepNs;
    }

    long stepNs() {
        return stepNs;
    }
}
