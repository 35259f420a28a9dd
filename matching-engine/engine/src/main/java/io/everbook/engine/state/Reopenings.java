package io.everbook.engine.state;

import io.everbook.engine.book.Instrument;
import io.everbook.engine.table.DueTimes;
import io.everbook.engine.table.ObjectTable;

/** The reopening state of each instrument, and its timer. */
final class Reopenings {
    private final DueTimes timers;
    private final ObjectTable<Reopening> bySlot = new ObjectTable<>();
    private long changes;

    Reopenings(final DueTimes timers) {
        this.timers = timers;
    }

    Reopening of(final Instrument instrument) {
        return bySlot.get(instrument.slot());
    }

    void set(final Instrument instrument, final Reopening now) {
        if (now != of(instrument)) {
            bySlot.set(instrument.slot(), now);
            timers.set(Timer.REOPENING.of(instrument.id()), now == null ? DueTimes.NEVER : now.dueNs());
            changes++;
        }
    }

    long changes() {
        return changes;
    }
}
