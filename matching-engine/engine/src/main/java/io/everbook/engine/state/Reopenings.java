package io.everbook.engine.state;

import io.everbook.engine.book.Instrument;
import io.everbook.engine.table.DueTimes;

import java.util.Arrays;

/** The reopening state of each instrument, and its timer. */
final class Reopenings {
    private final DueTimes timers;
    private Reopening[] bySlot = {};
    private long changes;

    Reopenings(final DueTimes timers) {
        this.timers = timers;
    }

    Reopening of(final Instrument instrument) {
        return instrument.slot() < bySlot.length ? bySlot[instrument.slot()] : null;
    }

    void set(final Instrument instrument, final Reopening now) {
        if (now != of(instrument)) {
            if (instrument.slot() >= bySlot.length) {
                bySlot = Arrays.copyOf(bySlot, 2 * instrument.slot() + 1);
            }
            bySlot[instrument.slot()] = now;
            timers.set(Timer.REOPENING.of(instrument.id()), now == null ? DueTimes.NEVER : now.dueNs());
            changes++;
        }
    }

    long changes() {
        return changes;
    }
}
