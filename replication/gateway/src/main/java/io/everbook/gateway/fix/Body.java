package io.everbook.gateway.fix;

import io.everbook.gateway.venue.Candles;
import io.everbook.gateway.venue.Decimals;
import io.everbook.gateway.venue.OrderTerms;

import java.time.LocalDate;
import java.time.format.DateTimeFormatter;
import java.util.Map;

/**
 * The fields of a message behind its header.
 */
final class Body {
    static final char END = '\u0001';

    private static final DateTimeFormatter DAY = DateTimeFormatter.ofPattern("yyyyMMdd-");
    private static final int[] UNITS_MS = {36_000_000, 3_600_000, 0, 600_000, 60_000, 0, 10_000, 1_000, 0, 100, 10, 1};
    private static final ThreadLocal<Map.Entry<Long, String>> TODAY = ThreadLocal.withInitial(() -> Map.entry(-1L, ""));

    private final StringBuilder text = new StringBuilder(256);

    /** Leaves out what is null or empty. */
    Body add(final int tag, final String value) {
        if (value != null && !value.isEmpty()) {
            text.append(tag).append('=').append(value).append(END);
        }
        return this;
    }

    Body add(final int tag, final long value) {
        text.append(tag).append('=').append(value).append(END);
        return this;
    }

    Body add(final int tag, final char value) {
        text.append(tag).append('=').append(value).append(END);
        return this;
    }

    /** Leaves out a price that isn't there. */
    Body add(final int tag, final Decimals decimals, final long units) {
        return units == OrderTerms.NONE ? this : add(tag, decimals.format(units));
    }

    Body time(final int tag, final long timeMs) {
        text.append(tag).append('=').append(day(timeMs / Candles.DAY));
        long left = timeMs % Candles.DAY;
        for (int i = 0; i < UNITS_MS.length; i++) {
            text.append(UNITS_MS[i] == 0 ? "  :  :  .".charAt(i) : (char) ('0' + left / UNITS_MS[i]));
            left = UNITS_MS[i] == 0 ? left : left % UNITS_MS[i];
        }
        text.append(END);
        return this;
    }

    Body addAll(final CharSequence fields) {
        text.append(fields);
        return this;
    }

    int length() {
        return text.length();
    }

    private static String day(final long number) {
        if (TODAY.get().getKey() != number) {
            TODAY.set(Map.entry(number, LocalDate.ofEpochDay(number).format(DAY)));
        }
        return TODAY.get().getValue();
    }

    @Override
    public String toString() {
        return text.toString();
    }
}
