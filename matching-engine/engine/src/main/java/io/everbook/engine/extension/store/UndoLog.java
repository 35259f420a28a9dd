package io.everbook.engine.extension.store;

import io.everbook.api.extension.ExtensionHost;
import io.everbook.engine.table.LongTable;

import java.util.Arrays;

/** Decides which extension may write, counts its writes, and records them for a rollback (EXT-4). */
public final class UndoLog {
    /** Two words per change, which the table interprets. */
    private final LongTable words = new LongTable();
    private StoredTable[] tables = {};
    private ExtensionState writer;
    private int changes;
    private int writes;
    private boolean isInChange;

    UndoLog() {
    }

    /** {@return the extension that may write, or null} */
    public ExtensionState writer() {
        return writer;
    }

    /** Lets an extension write, or none if it is null. */
    public void writer(final ExtensionState extension) {
        writer = extension;
    }

    /** Throws unless an extension may write. */
    public void requireWriter(final ExtensionState extension) {
        if (writer != extension) {
            throw new IllegalStateException("an extension cannot make changes in a read-only call or between calls");
        }
    }

    /** Admits one validated write, which lasts until {@link #endChange}. */
    public void beginChange(final ExtensionState extension) {
        requireWriter(extension);
        if (writes == ExtensionHost.MAX_WRITES) {
            throw new IllegalStateException("a call can make at most " + writes + " table writes and postings");
        }
        writes++;
        isInChange = true;
    }

    /** Notes that the engine's structures are consistent again. */
    public void endChange() {
        isInChange = false;
    }

    /** {@return whether a write has begun and not ended, so that it cannot be rolled back} */
    public boolean isInChange() {
        return isInChange;
    }

    /** Returns the number of writes, and restarts the count. */
    public int takeWrites() {
        final int counted = writes;
        writes = 0;
        return counted;
    }

    void add(final StoredTable table, final long place, final long before) {
        if (changes == tables.length) {
            tables = Arrays.copyOf(tables, 2 * changes + 1);
        }
        tables[changes] = table;
        words.set(2L * changes, place);
        words.set(2L * changes++ + 1, before);
    }

    /** Keeps the recorded changes. */
    public void commit() {
        changes = 0;
    }

    /** Reverses the recorded changes. */
    public void rollBack() {
        while (changes > 0) {
            changes--;
            tables[changes].undo(words.get(2L * changes), words.get(2L * changes + 1));
        }
    }
}
