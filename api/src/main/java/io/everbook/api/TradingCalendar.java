package io.everbook.api;

import io.everbook.api.internal.Internal;
import io.everbook.protocol.DefineCalendarDecoder;
import io.everbook.protocol.InstrumentState;
import org.agrona.concurrent.UnsafeBuffer;

import java.time.DayOfWeek;
import java.time.LocalDate;
import java.time.LocalTime;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;

/**
 * A calendar as the exchange holds it (CAL-1). It is immutable.
 *
 * @param id the calendar's id.
 * @param hours its time zone, weekdays and daily sequence.
 * @param holidays its holidays, in ascending order.
 */
public record TradingCalendar(int id, TradingHours hours, List<LocalDate> holidays) {
    /**
     * Copies the holidays.
     *
     * @param id the calendar's id.
     * @param hours its hours.
     * @param holidays its holidays.
     */
    public TradingCalendar {
        holidays = List.copyOf(holidays);
    }

    /**
     * Decodes the engine's form of a calendar.
     *
     * @param definition the block of an accepted DefineCalendar.
     * @param holidays the holidays, in days since 1970-01-01.
     * @return the calendar.
     * @hidden
     */
    @Internal
    public static TradingCalendar decode(final byte[] definition, final int[] holidays) {
        final DefineCalendarDecoder block = new DefineCalendarDecoder()
            .wrap(new UnsafeBuffer(definition), 0, definition.length, DefineCalendarDecoder.SCHEMA_VERSION);
        final Set<DayOfWeek> weekdays = EnumSet.allOf(DayOfWeek.class);
        weekdays.removeIf(day -> (block.weekdays() >>> day.ordinal() & 1) == 0);
        final List<TradingHours.Step> steps = new ArrayList<>();
        for (int i = 0; i < DefineCalendarDecoder.stepStateLength() && block.stepState(i) != 0; i++) {
            steps.add(new TradingHours.Step(
                LocalTime.ofSecondOfDay(block.stepSecond(i)), InstrumentState.get((short) block.stepState(i))));
        }
        return new TradingCalendar(block.calendar(), new TradingHours(CompiledZone.decode(block), weekdays, steps),
            Arrays.stream(holidays).mapToObj(LocalDate::ofEpochDay).toList());
    }
}
