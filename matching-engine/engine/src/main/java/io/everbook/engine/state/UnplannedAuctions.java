package io.everbook.engine.state;

import io.everbook.engine.book.Instrument;
import io.everbook.engine.table.IntTable;

/**
 * Marks the instruments whose auction the engine has started, or could not end when it was due. The marks serve only
 * monitoring: no rule reads them, and neither the snapshot nor the hash contains them.
 */
public final class UnplannedAuctions {
    private final IntTable marks = new IntTable();
    private long changes;

    UnplannedAuctions() {
    }

    /** {@return whether an instrument is marked} */
    public boolean contains(final Instrument instrument) {
        return marks.get(instrument.slot()) != 0;
    }

    /** Sets or clears an instrument's mark. */
    public void set(final Instrument instrument, final boolean isUnplanned) {
        if (isUnplanned != contains(instrument)) {
            marks.set(instrument.slot(), isUnplanned ? 1 : 0);
            changes++;
        }
    }

    /** {@return a modification count} */
    public long changes() {
        return changes;
    }
}
