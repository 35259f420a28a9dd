package io.everbook.gateway.fix;

import io.everbook.gateway.state.Decimals;
import io.everbook.gateway.state.OrderTerms;
import org.agrona.concurrent.UnsafeBuffer;

import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Arrays;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

/**
 * Builds the fields of a FIX message as text in ISO 8859-1. Every gateway builds every report, so numbers and times are
 * written without intermediate objects.
 */
final class Body {
    static final char END = '\u0001';

    /** SendingTime, TransactTime, OrigSendingTime and ExpireTime. */
    private static final String[] TIMESTAMPS = {END + "52=", END + "60=", END + "122=", END + "126="};
    private static final int MICROS_LENGTH = "yyyyMMdd-HH:mm:ss.SSSSSS".length();
    private static final DateTimeFormatter SECOND = DateTimeFormatter.ofPattern("yyyyMMdd-HH:mm:ss");
    private static final long[] POWERS_OF_TEN = LongStream.iterate(1, power -> 10 * power).limit(19).toArray();
    /** The text of each short tag with its equals sign. */
    private static final int[] TAGS = IntStream.range(0, 1_000)
        .map(tag -> new UnsafeBuffer((tag + "=  ").getBytes(ISO_8859_1)).getInt(0)).toArray();
    /** Recently formatted seconds. Threads may overwrite each other's entries, which are immutable. */
    private static final Second[] SECONDS = new Second[61];
    /** Room for a tag, the delimiters, and any value other than a string. */
    private static final int FIELD_MAX = 40;

    private byte[] bytes = new byte[288];
    private final UnsafeBuffer buffer = new UnsafeBuffer(bytes);
    private int length;

    private record Second(long number, byte[] text) {
    }

    /** Omits a value that is null or empty. */
    Body add(final int tag, final String value) {
        return value == null || value.isEmpty() ? this : tag(tag).addAll(value).put(END);
    }

    Body add(final int tag, final long value) {
        return tag(tag).number(value).put(END);
    }

    Body add(final int tag, final char value) {
        return tag(tag).put(value).put(END);
    }

    /** Omits an absent price. */
    Body add(final int tag, final Decimals decimals, final long units) {
        return units == OrderTerms.NONE ? this : tag(tag).decimal(decimals, units).put(END);
    }

    Body time(final int tag, final long timeMs) {
        return tag(tag).second(timeMs / 1_000).fraction(timeMs % 1_000, 1_000).put(END);
    }

    /**
     * Adds a timestamp with microseconds. {@link FixMessageWriter} shortens it if the gateway is set to milliseconds,
     * so stored messages do not depend on that setting. The tag must be one of {@link #TIMESTAMPS}.
     */
    Body timeNs(final int tag, final long timeNs) {
        return tag(tag).second(timeNs / 1_000_000_000).fraction(timeNs / 1_000 % 1_000_000, 1_000_000).put(END);
    }

    void truncateToMillis() {
        String text = toString();
        for (final String start : TIMESTAMPS) {
            final int at = text.indexOf(start);
            final int end = at + start.length() + MICROS_LENGTH;
            if (at >= 0 && text.indexOf(END, at + 1) == end) {
                System.arraycopy(bytes, end, bytes, end - 3, length - end);
                length -= 3;
                text = toString();
            }
        }
    }

    Body addAll(final CharSequence fields) {
        return put(fields.toString().getBytes(ISO_8859_1));
    }

    int length() {
        return length;
    }

    private Body tag(final int tag) {
        reserve(FIELD_MAX);
        if (tag >= TAGS.length) {
            return number(tag).put('=');
        }
        buffer.putInt(length, TAGS[tag]);
        length += tag < 10 ? 2 : tag < 100 ? 3 : 4;
        return this;
    }

    private Body decimal(final Decimals decimals, final long units) {
        final int places = decimals.places();
        if (units < 0 || places < 0 || places >= POWERS_OF_TEN.length) {
            return addAll(decimals.format(units));
        }
        if (places == 0) {
            return number(units);
        }
        final long one = POWERS_OF_TEN[places];
        final long whole = units < one ? 0 : units / one;
        return number(whole).fraction(units - whole * one, one);
    }

    /** Adding a power of ten supplies the leading zeros, and the point replaces its first digit. */
    private Body fraction(final long value, final long one) {
        final int point = length;
        number(one + value);
        bytes[point] = '.';
        return this;
    }

    private Body second(final long number) {
        final int slot = Math.floorMod(number, SECONDS.length);
        Second second = SECONDS[slot];
        if (second == null || second.number() != number) {
            second = new Second(
                number, LocalDateTime.ofEpochSecond(number, 0, ZoneOffset.UTC).format(SECOND).getBytes(ISO_8859_1));
            SECONDS[slot] = second;
        }
        return put(second.text());
    }

    private Body number(final long value) {
        length += buffer.putLongAscii(length, value);
        return this;
    }

    private Body put(final char value) {
        bytes[length++] = (byte) value;
        return this;
    }

    private Body put(final byte[] text) {
        reserve(text.length + 1);
        System.arraycopy(text, 0, bytes, length, text.length);
        length += text.length;
        return this;
    }

    private void reserve(final int more) {
        if (length + more > bytes.length) {
            bytes = Arrays.copyOf(bytes, 2 * length + more);
            buffer.wrap(bytes);
        }
    }

    @Override
    public String toString() {
        return new String(bytes, 0, length, ISO_8859_1);
    }
}
