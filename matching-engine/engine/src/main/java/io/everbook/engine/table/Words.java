package io.everbook.engine.table;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;

/** Reads the words of a snapshot with range checks. */
public final class Words {
    private Words() {
    }

    /**
     * Reads a small number.
     *
     * @param from the lowest allowed.
     * @param to the highest allowed.
     * @throws IllegalStateException if it is outside.
     */
    public static int within(final String what, final LongSupplier in, final int from, final int to) {
        final long word = in.getAsLong();
        Invariant.that(word >= from && word <= to, what, word);
        return (int) word;
    }

    /**
     * Reads a number.
     *
     * @param least the lowest allowed.
     * @throws IllegalStateException if it is below.
     */
    public static long atLeast(final String what, final LongSupplier in, final long least) {
        final long word = in.getAsLong();
        Invariant.atLeast(what, least, word);
        return word;
    }

    /** Writes a text in UTF-8, eight bytes a word. */
    public static void writeText(final LongConsumer out, final String text) {
        final byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
        out.accept(bytes.length);
        for (int from = 0; from < bytes.length; from += Long.BYTES) {
            long word = 0;
            for (int i = Math.min(bytes.length, from + Long.BYTES) - 1; i >= from; i--) {
                word = word << Byte.SIZE | Byte.toUnsignedInt(bytes[i]);
            }
            out.accept(word);
        }
    }

    /**
     * Reads what {@link #writeText} wrote.
     *
     * @param what it is, for the message.
     * @param maxLength in bytes.
     * @throws IllegalStateException if it is longer or malformed.
     */
    public static String text(final String what, final LongSupplier in, final int maxLength) {
        final byte[] bytes = new byte[within(what, in, 0, maxLength)];
        long word = 0;
        for (int i = 0; i < bytes.length; i++) {
            word = i % Long.BYTES == 0 ? in.getAsLong() : word >>> Byte.SIZE;
            bytes[i] = (byte) word;
        }
        final String text = new String(bytes, StandardCharsets.UTF_8);
        Invariant.that(Arrays.equals(bytes, text.getBytes(StandardCharsets.UTF_8)), what, word);
        return text;
    }
}
