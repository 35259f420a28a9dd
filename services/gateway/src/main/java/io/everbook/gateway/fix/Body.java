package io.everbook.gateway.fix;

import io.everbook.gateway.state.Candles;
import io.everbook.gateway.state.Decimals;
import io.everbook.gateway.state.OrderTerms;

import java.time.LocalDate;
import java.time.format.DateTimeFormatter;
import java.util.Map;

/**
 * Builds the fields of a FIX message as text.
 */
final class Body {
    static final char END = '\u0001';

    /** SendingTime, TransactTime, OrigSendingTime and ExpireTime. */
    private static final String[] TIMESTAMPS = {END + "52=", END + "60=", END + "122=", END + "126="};
    private static final int MICROS_LENGTH = "yyyyMMdd-HH:mm:ss.SSSSSS".length();
    private static final DateTimeFormatter DAY = DateTimeFormatter.ofPattern("yyyyMMdd-");
    private static final int[] UNITS_MS = {36_000_000, 3_600_000, 0, 600_000, 60_000, 0, 10_000, 1_000, 0, 100, 10, 1};
    private static final ThreadLocal<Map.Entry<Long, String>> TODAY = ThreadLocal.withInitial(() -> Map.entry(-1L, ""));

    private final StringBuilder text = new StringBuilder(256);

    /** Omits a value that is null or empty. */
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

    /** Omits an absent price. */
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

    /**
     * Adds a timestamp with microseconds. {@link FixMessageWriter} shortens it if the gateway is set to milliseconds,
     * so stored messages do not depend on that setting. The tag must be one of {@link #TIMESTAMPS}.
     */
    Body timeNs(final int tag, final long timeNs) {
        final long micros = timeNs / 1_000 % 1_000;
        time(tag, timeNs / 1_000_000);
        text.setLength(text.length() - 1);
        text.append(micros / 100).append(micros / 10 % 10).append(micros % 10).append(END);
        return this;
    }

    void truncateToMillis() {
        for (final String start : TIMESTAMPS) {
            final int at = text.indexOf(start);
            final int end = at + start.length() + MICROS_LENGTH;
            if (at >= 0 && text.indexOf("\u0001", at + 1) == end) {
                text.delete(end - 3, end);
            }
        }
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
