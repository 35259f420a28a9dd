package io.everbook.engine.reference;

import io.everbook.protocol.InstrumentState;

import java.time.DayOfWeek;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.time.temporal.TemporalAdjusters;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** A calendar read from its command's bytes. It lists all steps near a time, with dates from {@code java.time}. */
record ReferenceCalendar(CommandBytes c, List<Integer> holidays) {
    private static final int DAY = 86_400;
    private static final long SECOND_NS = 1_000_000_000L;
    private static final int SECONDS = 96;
    private static final int STATES = 144;
    private static final int OFFSET = 192;
    private static final int MINUTES = 200;
    private static final int OFFSETS = 328;
    private static final int RULES = 456;

    static List<Integer> list(final CommandBytes c, final int at, final int most) {
        return IntStream.range(0, most).mapToObj(i -> c.i32(at + 4 * i)).takeWhile(value -> value != 0).toList();
    }

    boolean isValid() {
        final List<Integer> states = list(c, STATES, 12);
        final List<Integer> minutes = list(c, MINUTES, 32);
        return within(48, 1, 255) && within(52, 1, 127) && c.text(56, 40).matches("\\p{Print}*")
            && !states.isEmpty() && Set.of(1, 2, 3, 5, 6, 7, 8, 9).containsAll(states)
            && IntStream.range(0, states.size()).allMatch(i -> within(SECONDS + 4 * i, 0, DAY - 1))
            && ascend(IntStream.range(1, states.size()).mapToObj(this::sinceFirst).toList())
            && ascend(holidays) && ascend(minutes) && isOffset(OFFSET)
            && IntStream.range(0, minutes.size()).allMatch(i -> isOffset(OFFSETS + 4 * i))
            && rules().stream().allMatch(at -> within(at, 1, 12) && within(at + 4, 1, 31) && within(at + 8, 1, 7)
                && within(at + 12, -DAY, 2 * DAY) && isOffset(at + 16));
    }

    private static boolean ascend(final List<Integer> values) {
        return values.equals(values.stream().filter(value -> value > 0).distinct().sorted().toList());
    }

    private boolean within(final int at, final int least, final int most) {
        return c.i32(at) >= least && c.i32(at) <= most;
    }

    private boolean isOffset(final int at) {
        return within(at, ZoneOffset.MIN.getTotalSeconds(), ZoneOffset.MAX.getTotalSeconds());
    }

    private List<Integer> rules() {
        return c.i32(RULES) == 0 ? List.of() : List.of(RULES, RULES + 20);
    }

    private int sinceFirst(final int step) {
        return Math.floorMod(c.i32(SECONDS + 4 * step) - c.i32(SECONDS), DAY);
    }

    InstrumentState stateAt(final long timeNs) {
        return near(timeNs).floorEntry(timeNs).getValue().get(0);
    }

    long nextNs(final long timeNs) {
        return near(timeNs).higherKey(timeNs);
    }

    boolean closesIn(final long fromNs, final long toNs) {
        return near(toNs).subMap(fromNs, true, toNs, true).values().stream()
            .anyMatch(states -> states.contains(InstrumentState.CLOSED));
    }

    /** The states of each instant, the last first. */
    private TreeMap<Long, List<InstrumentState>> near(final long timeNs) {
        final LocalDate today = LocalDate.ofEpochDay(timeNs / SECOND_NS / DAY);
        final TreeMap<Long, Integer> offsets = offsets(today.getYear());
        final List<Integer> states = list(c, STATES, 12);
        final TreeMap<Long, List<InstrumentState>> steps = new TreeMap<>();
        Stream.concat(days(today, -1), days(today, 1)).distinct().sorted().forEach(day -> {
            for (int i = 0; i < states.size(); i++) {
                final long local = day.toEpochDay() * DAY + c.i32(SECONDS) + sinceFirst(i);
                final long first = offsets.entrySet().stream()
                    .mapToLong(e -> Math.max(e.getKey(), local - e.getValue()))
                    .filter(time -> time + offsets.floorEntry(time).getValue() >= local).min().orElseThrow();
                steps.computeIfAbsent(first * SECOND_NS, time -> new ArrayList<>())
                    .add(0, InstrumentState.get(states.get(i).shortValue()));
            }
        });
        return steps;
    }

    private Stream<LocalDate> days(final LocalDate from, final int direction) {
        return Stream.iterate(from, day -> day.plusDays(direction))
            .filter(day -> (c.i32(52) & 1 << day.getDayOfWeek().ordinal()) != 0)
            .filter(day -> !holidays.contains((int) day.toEpochDay())).limit(4);
    }

    private TreeMap<Long, Integer> offsets(final int nearYear) {
        final TreeMap<Long, Integer> offsets = new TreeMap<>(Map.of(Long.MIN_VALUE, c.i32(OFFSET)));
        list(c, MINUTES, 32).forEach(minute -> offsets.put(60L * minute, c.i32(OFFSETS + 4 * (offsets.size() - 1))));
        final long last = offsets.lastKey();
        for (int year = nearYear - 2; year <= nearYear + 1; year++) {
            for (final int at : rules()) {
                final long time = c.i32(at + 12) + DAY * LocalDate.of(year, c.i32(at), 1).plusDays(c.i32(at + 4) - 1)
                    .with(TemporalAdjusters.nextOrSame(DayOfWeek.of(c.i32(at + 8)))).toEpochDay();
                if (time > last) {
                    offsets.put(time, c.i32(at + 16));
                }
            }
        }
        return offsets;
    }
}
