package io.everbook.engine.directory;

import io.everbook.api.Command;
import io.everbook.api.CompiledZone;
import io.everbook.api.DefineCalendar;
import io.everbook.api.TradingCalendar;
import io.everbook.api.TradingHours;
import io.everbook.engine.rules.Rule;
import io.everbook.protocol.InstrumentState;
import io.everbook.testing.Suite;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.time.DayOfWeek;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.zone.ZoneOffsetTransition;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/** Compares the engine's own date arithmetic with {@code java.time}. */
class TimeZonesTest {
    private static final long SEED = Long.getLong("everbook.seed", 7);
    private static final Instant NOW = Instant.parse("2026-06-01T00:00:00Z");
    private static final List<InstrumentState> STATES =
        List.of(InstrumentState.PRE_OPEN, InstrumentState.CONTINUOUS, InstrumentState.CLOSED);

    private final SplittableRandom random = new SplittableRandom(SEED);

    @Test
    @Rule("CAL-2")
    void shouldConvertTheTimesAroundEachTransitionOfEveryZone() {
        for (final String id : ZoneId.getAvailableZoneIds()) {
            final ZoneId zone = ZoneId.of(id);
            final CompiledZone compiled = CompiledZone.of(zone, NOW);
            final LocalClock clock = new LocalClock(compiled);
            assertThat(clock.isValid()).as(id).isTrue();
            assertThat(Stream.iterate(zone.getRules().nextTransition(NOW), change -> change != null,
                    change -> zone.getRules().nextTransition(change.getInstant()))
                .limit(compiled.rules().isEmpty() ? 28 : 160)
                .flatMap(change -> Stream.of(-1, 0, 1_800, 7_200).map(change.getDateTimeBefore()::plusSeconds))
                .filter(local -> clock.reaches(local.toEpochSecond(ZoneOffset.UTC)) != second(zone, local)))
                .as(id).isEmpty();
        }
    }

    @ParameterizedTest
    @Rule("CAL-2")
    @ValueSource(strings = {"UTC", "+18:00", "-18:00", "America/New_York", "America/Santiago", "Europe/Dublin",
        "Africa/Casablanca", "Africa/Cairo", "Asia/Kathmandu", "Australia/Lord_Howe", "Antarctica/Troll"})
    @Tag(Suite.MEDIUM)
    void shouldFindEveryStepOfRandomCalendars(final ZoneId zone) {
        for (int round = 0; round < 10; round++) {
            final LocalDate first = LocalDate.of(2027 + round, 1, 1);
            final List<TradingHours.Step> steps = new ArrayList<>(random.ints(random.nextInt(1, 13), 0, 48).distinct()
                .sorted().mapToObj(half -> new TradingHours.Step(LocalTime.ofSecondOfDay(half * 1_800L),
                    STATES.get(random.nextInt(STATES.size())))).toList());
            Collections.rotate(steps, random.nextInt(steps.size()));
            final TradingHours hours = TradingHours.of(zone, NOW,
                Set.copyOf(random.ints(1 + 2 * round, 1, 8).mapToObj(DayOfWeek::of).toList()), steps);
            compare(zone, first, new TradingCalendar(1, hours,
                random.ints(10 * round, 0, 365).distinct().sorted().mapToObj(first::plusDays).toList()));
        }
    }

    private static void compare(final ZoneId zone, final LocalDate first, final TradingCalendar given) {
        final UnsafeBuffer command = new UnsafeBuffer(new byte[Command.MAX_ENCODED_LENGTH]);
        new DefineCalendar().calendar(1).hours(given.hours()).encode(command, 0, 1, 1, 1, 0);
        final Calendar calendar = new Calendar(at -> command.getLong(8 + at),
            given.holidays().stream().mapToInt(day -> (int) day.toEpochDay()).toArray());
        assertThat(calendar.isValid()).isTrue();
        assertThat(TradingCalendar.decode(calendar.definition(), calendar.holidays())).isEqualTo(given);

        final List<TradingHours.Step> steps = given.hours().steps();
        final TreeMap<Long, InstrumentState> expected = new TreeMap<>();
        first.datesUntil(first.plusYears(1))
            .filter(day -> given.hours().weekdays().contains(day.getDayOfWeek()) && !given.holidays().contains(day))
            .forEach(day -> steps.forEach(step -> expected.put(TimeUnit.SECONDS.toNanos(second(zone,
                day.plusDays(step.time().isBefore(steps.get(0).time()) ? 1 : 0).atTime(step.time()))), step.state())));
        final TreeMap<Long, InstrumentState> found = new TreeMap<>();
        for (long ns = calendar.nextStepNs(expected.firstKey() - 1); ns <= expected.lastKey();
            ns = calendar.nextStepNs(ns)) {
            found.put(ns, calendar.stateAt(ns));
        }
        assertThat(found).as("seed %d, %s", SEED, given).isEqualTo(expected);
        assertThat(calendar.nextStepNs(Long.MAX_VALUE - 1)).isEqualTo(Long.MAX_VALUE);
    }

    @Test
    void shouldNameTheStepThatIsOutOfOrder() {
        assertThatThrownBy(() -> TradingHours.of(ZoneOffset.UTC, NOW, Set.of(DayOfWeek.MONDAY), Stream.of(9, 17, 12)
            .map(hour -> new TradingHours.Step(LocalTime.of(hour, 0), InstrumentState.CLOSED)).toList()))
            .hasMessageStartingWith("the step at 12:00 must come after the step at 17:00");
    }

    private static long second(final ZoneId zone, final LocalDateTime local) {
        final ZoneOffsetTransition change = zone.getRules().getTransition(local);
        return change != null && change.isGap() ? change.toEpochSecond() : local.atZone(zone).toEpochSecond();
    }
}
