package io.everbook.engine.state;

import java.util.function.LongConsumer;
import java.util.function.LongSupplier;

/**
 * Reads the words of a snapshot with range checks.
 */
public final class Words {
    private Words() {
    }

    /**
     * Reads a small number.
     *
     * @param what it is.
     * @param in   gives it.
     * @param from the lowest allowed.
     * @param to   the highest allowed.
     * @return the number.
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
     * @param what  it is.
     * @param in    gives it.
     * @param least the lowest allowed.
     * @return the number.
     * @throws IllegalStateException if it is below.
     */
    public static long atLeast(final String what, final LongSupplier in, final long least) {
        final long word = in.getAsLong();
        Invariant.atLeast(what, least, word);
        return word;
    }

    /**
     * Writes a text of ASCII, eight characters a word.
     *
     * @param out  takes the words.
     * @param text any.
     */
    public static void writeText(final LongConsumer out, final String text) {
        out.accept(text.length());
        for (int from = 0; from < text.length(); from += Long.BYTES) {
            long word = 0;
            for (int i = Math.min(text.length(), from + Long.BYTES) - 1; i >= from; i--) {
                word = word << Byte.SIZE | text.charAt(i);
            }
            out.accept(word);
        }
    }

    /**
     * Reads what {@link #writeText} wrote.
     *
     * @param what      it is, for the message.
     * @param in        gives the words.
     * @param maxLength in characters.
     * @return the text.
     * @throws IllegalStateException if it is longer.
     */
    public static String text(final String what, final LongSupplier in, final int maxLength) {
        final char[] text = new char[within(what, in, 0, maxLength)];
        long word = 0;
        for (int i = 0; i < text.length; i++) {
            word = i % Long.BYTES == 0 ? in.getAsLong() : word >>> Byte.SIZE;
            text[i] = (char) Byte.toUnsignedInt((byte) word);
        }
        return new String(text);
    }
}
