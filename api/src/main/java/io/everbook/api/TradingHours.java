package io.everbook.api;

import io.everbook.protocol.DefineCalendarEncoder;
import io.everbook.protocol.InstrumentState;

import java.time.DayOfWeek;
import java.time.Instant;
import java.time.LocalTime;
import java.time.ZoneId;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;

/**
 * The time zone, weekdays and daily sequence of a calendar (CAL-1). It is immutable, and equal hours behave alike.
 *
 * @param zone the time zone.
 * @param weekdays the days on which the sequence starts; at least one.
 * @param steps 1 to 12 steps in order, within less than 24 hours. A time before that of the first step is on the next
 *     day. The last step's state lasts until the sequence starts again.
 */
public record TradingHours(CompiledZone zone, Set<DayOfWeek> weekdays, List<Step> steps) {
    private static final int DAY_SECONDS = 86_400;

    /**
     * Checks and copies the values.
     *
     * @param zone the time zone.
     * @param weekdays the days on which the sequence starts.
     * @param steps the steps.
     * @throws EverbookException if the values are not as described above.
     */
    public TradingHours {
        if (weekdays.isEmpty()) {
            throw new EverbookException("a calendar must have at least one weekday");
        }
        if (steps.isEmpty() || steps.size() > DefineCalendarEncoder.stepStateLength()) {
            throw new EverbookException("a calendar must have 1 to " + DefineCalendarEncoder.stepStateLength()
                + " steps, but has " + steps.size());
        }
        weekdays = Collections.unmodifiableSet(EnumSet.copyOf(weekdays));
        steps = List.copyOf(steps);
        for (int i = 1; i < steps.size(); i++) {
            if (elapsed(steps, i) <= elapsed(steps, i - 1)) {
                throw new EverbookException("the step at " + steps.get(i).time() + " must come after the step at "
                    + steps.get(i - 1).time() + ", and less than 24 hours after the first step");
            }
        }
    }

    /**
     * Creates hours in a zone of this JVM's time zone database.
     *
     * @param zone the time zone.
     * @param now the current time; see {@link CompiledZone#of}.
     * @param weekdays the days on which the sequence starts.
     * @param steps the steps.
     * @return the hours.
     */
    public static TradingHours of(
        final ZoneId zone, final Instant now, final Set<DayOfWeek> weekdays, final List<Step> steps) {
        return new TradingHours(CompiledZone.of(zone, now), weekdays, steps);
    }

    private static int elapsed(final List<Step> steps, final int step) {
        return Math.floorMod(steps.get(step).time().toSecondOfDay() - steps.get(0).time().toSecondOfDay(), DAY_SECONDS);
    }

    void encode(final DefineCalendarEncoder encoder) {
        int days = 0;
        for (int day = 0; day < 7; day++) {
            days |= weekdays.contains(DayOfWeek.of(day + 1)) ? 1 << day : 0;
        }
        zone.encode(encoder.weekdays(days));
        for (int i = 0; i < steps.size(); i++) {
            encoder.stepSecond(i, steps.get(i).time().toSecondOfDay()).stepState(i, steps.get(i).state().value());
        }
    }

    /**
     * One step of the daily sequence.
     *
     * @param time the local time, in whole seconds.
     * @param state the state from then on; any but HALTED.
     */
    public record Step(LocalTime time, InstrumentState state) {
        /**
         * Checks the values.
         *
         * @param time the local time.
         * @param state the state.
         * @throws EverbookException if the values are not as described above.
         */
        public Step {
            if (time.getNano() != 0) {
                throw new EverbookException("the time of a step must be in whole seconds, but is " + time);
            }
            if (state == InstrumentState.HALTED || state == InstrumentState.NULL_VAL) {
                throw new EverbookException("the step at " + time + " cannot have the state " + state
                    + ": use CANCEL_ONLY or CLOSED for a break");
            }
        }
    }
}
