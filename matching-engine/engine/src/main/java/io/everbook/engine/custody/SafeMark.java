package io.everbook.engine.custody;

import io.everbook.engine.table.DueTimes;
import io.everbook.engine.table.LongTable;
import io.everbook.engine.table.Words;
import io.everbook.protocol.SafetyLevel;

import java.util.function.LongConsumer;
import java.util.function.LongSupplier;

/** The sequence up to which records survive an unforced promotion, and the sessions that wait for it (SAF-1, SAF-6). */
public final class SafeMark {
    /** The slots of the waiting sessions, ordered by the first sequence that each waits for. */
    private final DueTimes waiting = new DueTimes();
    private final LongTable firstAwaited = new LongTable();
    private final LongTable lastAwaited = new LongTable();
    private SafetyLevel level = SafetyLevel.STANDBY;
    private long intervalNs;
    private long sequence;
    private long markSequence;
    private long markTimeNs;

    SafeMark() {
    }

    /** {@return the sequence of the last safe record, or 0} */
    public long sequence() {
        return sequence;
    }

    /** {@return what makes a record safe} */
    public SafetyLevel level() {
        return level;
    }

    /** {@return the interval of periodic marks, or 0 if there are none} */
    public long intervalNs() {
        return intervalNs;
    }

    /** Applies SetSafety. */
    public void configure(final SafetyLevel newLevel, final long newIntervalNs) {
        level = newLevel;
        intervalNs = newIntervalNs;
    }

    /** Raises the mark, in the record with the given sequence and time. */
    public void advance(final long safe, final long record, final long timeNs) {
        sequence = safe;
        markSequence = record;
        markTimeNs = timeNs;
    }

    /** {@return whether a periodic mark is due; the record of the last mark does not call for another by itself} */
    public boolean isPeriodicMarkDue(final long lastRecord, final long nowNs) {
        return intervalNs != 0 && nowNs - markTimeNs >= intervalNs
            && (lastRecord > markSequence || sequence + 1 < markSequence);
    }

    /** Notes that a session waits for a record. */
    public void await(final int slot, final long record) {
        lastAwaited.set(slot, record);
        if (firstAwaited.get(slot) == 0) {
            firstAwaited.set(slot, record);
            waiting.set(slot, record);
        }
    }

    /** {@return the lowest sequence that a session waits for, or {@code Long.MAX_VALUE}} */
    public long firstAwaited() {
        return waiting.firstNs();
    }

    /** {@return the slot of the first waiting session} It continues to wait if its last request is not safe yet. */
    public int takeFirst() {
        final int slot = (int) waiting.firstKey();
        waiting.remove(slot);
        firstAwaited.set(slot, 0);
        if (lastAwaited.get(slot) > sequence) {
            await(slot, lastAwaited.get(slot));
        }
        return slot;
    }

    /** {@return whether there is any state to write} */
    public boolean isUsed() {
        return sequence != 0 || intervalNs != 0 || level != SafetyLevel.STANDBY || firstAwaited() != DueTimes.NEVER;
    }

    /** Writes the complete state, given the number of sessions. */
    public void write(final int sessions, final LongConsumer out) {
        out.accept(level.value());
        out.accept(intervalNs);
        out.accept(sequence);
        out.accept(markSequence);
        out.accept(markTimeNs);
        for (int slot = 0; slot < sessions; slot++) {
            if (firstAwaited.get(slot) != 0) {
                out.accept(firstAwaited.get(slot));
                out.accept(slot);
                out.accept(lastAwaited.get(slot));
            }
        }
        out.accept(0);
    }

    /** Reads what {@link #write} wrote. */
    public void read(final int sessions, final LongSupplier in) {
        configure(SafetyLevel.get((short) Words.within("the safety level", in, 1, SafetyLevel.STANDBY.value())),
            in.getAsLong());
        advance(in.getAsLong(), in.getAsLong(), in.getAsLong());
        for (long first = in.getAsLong(); first != 0; first = in.getAsLong()) {
            final int slot = Words.within("a session that awaits the safe mark", in, 0, sessions - 1);
            await(slot, first);
            await(slot, in.getAsLong());
        }
    }
}
