package io.everbook.gateway.state;

import java.time.LocalDate;
import java.util.Set;

/**
 * Divides time into the periods of candles. Times are milliseconds since the Unix epoch.
 *
 * @param name     a name from 1s to 1M.
 * @param lengthMs the length of a period; that of the longest month for 1M.
 * @param offsetMs the offset from UTC of the time zone in which periods begin, in whole minutes.
 */
public record Interval(String name, long lengthMs, long offsetMs) {
    /** A regular expression for the valid names. */
    public static final String NAMES = "1s|1m|3m|5m|15m|30m|1h|2h|4h|6h|8h|12h|1d|3d|1w|1M";

    private static final Set<String> VALID = Set.of(NAMES.split("\\|"));
    private static final long WEEK = 7 * Candles.DAY;
    private static final long MONTH = 31 * Candles.DAY;
    private static final long[] UNITS = {Candles.SECOND, Candles.MINUTE, Candles.HOUR, Candles.DAY, WEEK, MONTH};
    /** The epoch began on a Thursday, and weeks begin on Mondays. */
    private static final long MONDAY = 4 * Candles.DAY;

    /** {@return the interval with this name, or null if there is none} */
    public static Interval of(final String name, final long offsetMs) {
        return VALID.contains(name) ? new Interval(name, lengthOf(name), offsetMs) : null;
    }

    /** {@return the milliseconds in a well-formed duration such as 15m} */
    public static long lengthOf(final String duration) {
        final int unit = duration.length() - 1;
        return Long.parseLong(duration.substring(0, unit)) * UNITS["smhdwM".indexOf(duration.charAt(unit))];
    }

    /** {@return the start of the period that contains a time} */
    public long open(final long timeMs) {
        if (lengthMs == MONTH) {
            return LocalDate.ofEpochDay(Math.floorDiv(timeMs + offsetMs, Candles.DAY)).withDayOfMonth(1).toEpochDay()
                * Candles.DAY - offsetMs;
        }
        return timeMs - Math.floorMod(timeMs + offsetMs - (lengthMs == WEEK ? MONDAY : 0), lengthMs);
    }

    /** {@return the start of the period after the one that contains a time} */
    public long next(final long timeMs) {
        return open(open(timeMs) + lengthMs);
    }

    /** {@return the longest of a second, a minute, an hour and a UTC day that no period's boundary divides} */
    public long baseMs() {
        for (final long baseMs : new long[] {Candles.DAY, Candles.HOUR, Candles.MINUTE}) {
            if (lengthMs % baseMs == 0 && offsetMs % baseMs == 0) {
                return baseMs;
            }
        }
        return Candles.SECOND;
    }
}
