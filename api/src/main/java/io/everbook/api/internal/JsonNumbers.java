package io.everbook.api.internal;

/**
 * Decides which integers can be written as JSON numbers. Many parsers read numbers as doubles and round those beyond
 * 2^53 - 1, so Everbook writes these as strings. This class is stateless.
 */
public final class JsonNumbers {
    private static final long EXACT_MAX = (1L << 53) - 1;

    private JsonNumbers() {
    }

    /** {@return whether a parser that uses doubles reads the integer exactly} */
    public static boolean isExact(final long value) {
        return value >= -EXACT_MAX && value <= EXACT_MAX;
    }
}
