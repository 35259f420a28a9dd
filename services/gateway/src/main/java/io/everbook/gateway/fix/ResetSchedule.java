package io.everbook.gateway.fix;

import io.everbook.api.EverbookException;

import java.time.DateTimeException;
import java.time.DayOfWeek;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.ZoneId;
import java.util.Locale;

/**
 * The daily or weekly time after which a FIX client may restart its sequence numbers without ResetSeqNumFlag.
 *
 * @param day null for every day.
 */
public record ResetSchedule(DayOfWeek day, LocalTime time, ZoneId zone) {
    /** Parses an optional day of the week, a time and a time zone. */
    public static ResetSchedule parse(final String text) {
        final String[] words = text.strip().split("\\h+", 3);
        final String fault = "gateway settings: fix.resetTime=" + text + " must be an optional day, a time and a time"
            + " zone, such as '00:00 UTC' or 'Sunday 17:00 America/New_York'";
        if (words.length < 2) {
            throw new EverbookException(fault);
        }
        try {
            return new ResetSchedule(words.length == 2 ? null : DayOfWeek.valueOf(words[0].toUpperCase(Locale.ROOT)),
                LocalTime.parse(words[words.length - 2]), ZoneId.of(words[words.length - 1]));
        } catch (final DateTimeException | IllegalArgumentException ex) {
            throw new EverbookException(fault, ex);
        }
    }

    /** Returns the last scheduled time that is not after the given one. */
    Instant latest(final Instant now) {
        for (LocalDate date = LocalDate.ofInstant(now, zone); ; date = date.minusDays(1)) {
            final Instant scheduled = date.atTime(time).atZone(zone).toInstant();
            if (!scheduled.isAfter(now) && (day == null || day == date.getDayOfWeek())) {
                return scheduled;
            }
        }
    }
}
