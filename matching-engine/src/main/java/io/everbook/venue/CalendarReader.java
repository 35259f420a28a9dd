package io.everbook.venue;

import io.everbook.api.DefineCalendar;
import io.everbook.api.SetHolidays;
import io.everbook.api.TradingHours;
import io.everbook.protocol.InstrumentState;
import io.everbook.venue.Subject.Kind;
import io.everbook.venue.VenueState.Calendar;
import java.time.DayOfWeek;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.ZoneId;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Stream;

/** Reads the section {@code calendars}. */
final class CalendarReader {
    private static final int SHORTEST_DAY = 3;

    private final Target target;

    CalendarReader(final Target target) {
        this.target = target;
    }

    void read(final Value key, final Value value) {
        final Fields fields = new Fields(value, "id", "zone", "days", "hours", "holidays");
        final ZoneId zone = fields.get("zone").time(ZoneId::of, "a time zone such as Europe/London or UTC");
        final Set<DayOfWeek> days =
            fields.get("days", CalendarReader::days, EnumSet.range(DayOfWeek.MONDAY, DayOfWeek.FRIDAY));
        final List<TradingHours.Step> steps = fields.get("hours").entries().stream().map(CalendarReader::step).toList();
        final List<LocalDate> holidays = fields.get("holidays", Value::list, List.<Value>of()).stream()
            .map(date -> date.time(LocalDate::parse, "a date as YYYY-MM-DD")).distinct().sorted().toList();
        fields.at("holidays").checked(() -> new SetHolidays().holidays(holidays));
        final TradingHours hours = fields.get("hours").checked(() -> TradingHours.of(zone, target.now, days, steps));
        final int known = target.idOf(Kind.CALENDAR, key, fields);
        final int id = target.declare(Kind.CALENDAR, known == 0 ? unnamed(hours) : known, key);
        fields.at("id")
            .require(id <= DefineCalendar.MAX_ID, "the id is " + id + ", but must be at most " + DefineCalendar.MAX_ID);
        target.wanted.calendars.put(id, new Calendar(hours, holidays));
    }

    /** Finds the calendar that an interrupted apply has defined but not named, or returns 0. */
    private int unnamed(final TradingHours hours) {
        return target.live.calendars.keySet().stream().filter(id -> target.isUnclaimed(Kind.CALENDAR.of(id))
            && target.live.calendars.get(id).equals(new Calendar(hours, List.of()))
            && target.live.instruments.values().stream().noneMatch(listing -> listing.calendar() == id))
            .findFirst().orElse(0);
    }

    private static TradingHours.Step step(final Value.Entry entry) {
        final LocalTime time = entry.key().time(
            text -> LocalTime.parse(text.indexOf(':') == 1 ? "0" + text : text), "a time from 00:00 to 23:59:59");
        return entry.value().checked(() -> new TradingHours.Step(time, entry.value().choice(InstrumentState.values())));
    }

    private static Set<DayOfWeek> days(final Value value) {
        final Set<DayOfWeek> days = EnumSet.noneOf(DayOfWeek.class);
        for (final Value item : value.list()) {
            final String[] ends = item.text().split(" *[-\u2013] *", 2);
            final DayOfWeek last = day(item, ends[ends.length - 1]);
            for (DayOfWeek day = day(item, ends[0]); day != last; day = day.plus(1)) {
                days.add(day);
            }
            days.add(last);
        }
        value.require(!days.isEmpty(), "a calendar needs at least one day");
        return days;
    }

    private static DayOfWeek day(final Value where, final String text) {
        return Stream.of(DayOfWeek.values())
            .filter(day -> text.length() >= SHORTEST_DAY && day.name().startsWith(text.toUpperCase(Locale.ROOT)))
            .findFirst().orElseThrow(() -> where.unexpected("days such as mon-fri or [mon, wed]"));
    }
}
