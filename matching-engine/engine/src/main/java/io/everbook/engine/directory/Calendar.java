package io.everbook.engine.directory;

import io.everbook.api.CompiledZone;
import io.everbook.api.DefineCalendar;
import io.everbook.api.SetHolidays;
import io.everbook.engine.freeze.Freeze;
import io.everbook.engine.table.DueTimes;
import io.everbook.engine.table.Invariant;
import io.everbook.engine.table.Words;
import io.everbook.protocol.DefineCalendarDecoder;
import io.everbook.protocol.InstrumentState;
import org.agrona.concurrent.UnsafeBuffer;

import java.nio.ByteOrder;
import java.util.Arrays;
import java.util.function.IntToLongFunction;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;

/** One calendar's definition, and the state that it prescribes at any time (CAL-1). Queries do not allocate. */
public final class Calendar implements Freeze.Shared {
    private static final int DAY = LocalClock.DAY;
    private static final long SECOND_NS = 1_000_000_000L;
    private static final int EVERY_WEEKDAY = 127;
    private static final int FIRST_FIELD = DefineCalendarDecoder.calendarEncodingOffset();
    private static final int LENGTH = DefineCalendarDecoder.BLOCK_LENGTH;

    /** The block of the DefineCalendar, with a blank header. */
    private final UnsafeBuffer bytes = new UnsafeBuffer(new byte[LENGTH]);
    private final DefineCalendarDecoder block =
        new DefineCalendarDecoder().wrap(bytes, 0, LENGTH, DefineCalendarDecoder.SCHEMA_VERSION);
    private final int[] holidays;
    private final LocalClock clock;
    private int steps;

    /** The result of {@link #seek}, in seconds. It is computed once for all instruments of the calendar. */
    private InstrumentState state;
    private long since;
    private long until;
    private long lastClose;

    /** The source gives the words of a DefineCalendar by their offset. Check {@link #isValid} before any query. */
    public Calendar(final IntToLongFunction source, final int[] holidays) {
        for (int at = FIRST_FIELD; at < LENGTH; at += Long.BYTES) {
            bytes.putLong(at, source.applyAsLong(at), ByteOrder.LITTLE_ENDIAN);
        }
        while (steps < DefineCalendarDecoder.stepStateLength() && block.stepState(steps) != 0) {
            steps++;
        }
        this.holidays = holidays;
        clock = block.zone().matches("[ -~]*") ? new LocalClock(CompiledZone.decode(block)) : null;
    }

    /** {@return a copy with other holidays} */
    public Calendar withHolidays(final int[] days) {
        return new Calendar(this::word, days);
    }

    /** {@return whether all fields are in range and in order} */
    public boolean isValid() {
        boolean isValid = LocalClock.isWithin(id(), 1, DefineCalendar.MAX_ID) && steps > 0
            && LocalClock.isWithin(block.weekdays(), 1, EVERY_WEEKDAY) && clock != null && clock.isValid();
        for (int i = 0; i < steps; i++) {
            isValid &= LocalClock.isWithin(block.stepState(i), 1, InstrumentState.CLOSED.value())
                && block.stepState(i) != InstrumentState.HALTED.value()
                && LocalClock.isWithin(block.stepSecond(i), 0, DAY - 1) && (i == 0 || second(i) > second(i - 1));
        }
        for (int i = 0; i < holidays.length; i++) {
            isValid &= holidays[i] > (i == 0 ? 0 : holidays[i - 1]);
        }
        return isValid;
    }

    public int id() {
        return block.calendar();
    }

    /** {@return a copy of the block of its DefineCalendar} */
    public byte[] definition() {
        return bytes.byteArray().clone();
    }

    /** {@return a copy of its holidays, in days since the epoch} */
    public int[] holidays() {
        return holidays.clone();
    }

    /** {@return the state of the last step at or before a time} */
    public InstrumentState stateAt(final long timeNs) {
        seek(timeNs / SECOND_NS);
        return state;
    }

    /** {@return the time of the first step after a time} */
    public long nextStepNs(final long timeNs) {
        seek(timeNs / SECOND_NS);
        return until > DueTimes.NEVER / SECOND_NS ? DueTimes.NEVER : until * SECOND_NS;
    }

    /** Whether a step to CLOSED lies between a step's time and a later time, inclusive. */
    boolean closesBetween(final long stepNs, final long timeNs) {
        seek(timeNs / SECOND_NS);
        return lastClose >= stepNs / SECOND_NS;
    }

    private void seek(final long time) {
        if (time >= since && time < until) {
            return;
        }
        // A sequence that started three days ago has ended in every zone.
        long day = time / DAY - 3;
        while (!startsOn(day)) {
            day--;
        }
        lastClose = Long.MIN_VALUE;
        while (!startsOn(day) || passes(day, time)) {
            day++;
        }
    }

    /** Takes a day's steps up to a time, and returns whether those were all. */
    private boolean passes(final long day, final long time) {
        for (int i = 0; i < steps; i++) {
            until = clock.reaches(day * DAY + second(i));
            if (until > time) {
                return false;
            }
            since = until;
            state = InstrumentState.get((short) block.stepState(i));
            lastClose = state == InstrumentState.CLOSED ? since : lastClose;
        }
        return true;
    }

    private boolean startsOn(final long day) {
        return (block.weekdays() >>> LocalClock.weekday(day) & 1) != 0 && Arrays.binarySearch(holidays, (int) day) < 0;
    }

    /** The seconds from the midnight before the first step. */
    private int second(final int step) {
        return block.stepSecond(step) + (block.stepSecond(step) < block.stepSecond(0) ? DAY : 0);
    }

    private long word(final int at) {
        return bytes.getLong(at, ByteOrder.LITTLE_ENDIAN);
    }

    void write(final LongConsumer out) {
        out.accept(holidays.length);
        for (final int day : holidays) {
            out.accept(day);
        }
        for (int at = FIRST_FIELD; at < LENGTH; at += Long.BYTES) {
            out.accept(word(at));
        }
    }

    static Calendar read(final LongSupplier in) {
        final int[] days = new int[Words.within("a calendar's holidays", in, 0, SetHolidays.MAX_HOLIDAYS)];
        Arrays.setAll(days, i -> Words.within("a holiday", in, 1, Integer.MAX_VALUE));
        final Calendar calendar = new Calendar(at -> in.getAsLong(), days);
        Invariant.that(calendar.isValid(), "a calendar is not valid", calendar.id());
        return calendar;
    }
}
