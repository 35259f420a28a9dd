package io.everbook.engine.directory;

import io.everbook.engine.book.Instruments;
import io.everbook.engine.table.DueTimes;
import io.everbook.protocol.NameKind;

import java.util.Arrays;
import java.util.function.IntToLongFunction;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;

/** Holds the names of all kinds and the calendars, and serialises them. */
public final class Directory {
    private final Names[] names = new Names[NameKind.CALENDAR.value()];
    private final Calendars calendars;

    /** The function gives the key of an instrument's calendar timer. */
    public Directory(final Instruments instruments, final DueTimes timers, final IntToLongFunction timerKey) {
        Arrays.setAll(names, i -> new Names(NameKind.get((short) (i + 1))));
        calendars = new Calendars(instruments, timers, timerKey);
    }

    public Names names(final NameKind kind) {
        return names[kind.value() - 1];
    }

    /** {@return the calendars and the instruments that follow them} */
    public Calendars calendars() {
        return calendars;
    }

    /** {@return a modification count for observers, which is not part of the state} */
    public long nameChanges() {
        long changes = 0;
        for (final Names each : names) {
            changes += each.changes();
        }
        return changes;
    }

    /** {@return whether there is any state to write} */
    public boolean isUsed() {
        for (final Names each : names) {
            if (each.count() > 0) {
                return true;
            }
        }
        return calendars.count() > 0;
    }

    /** Writes everything, for the hash and the snapshot. */
    public void write(final LongConsumer out) {
        for (final Names each : names) {
            each.write(out);
        }
        calendars.write(out);
    }

    /** Reads what {@link #write} wrote, once the instruments are there. */
    public void read(final LongSupplier in) {
        for (final Names each : names) {
            each.read(in);
        }
        calendars.read(in);
    }
}
