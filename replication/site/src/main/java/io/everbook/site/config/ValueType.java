package io.everbook.site.config;

import io.everbook.api.EverbookException;
import io.everbook.client.connection.Mtu;
import io.everbook.site.access.SavedText;

import java.nio.file.Path;

/** Converts the text of a setting to its value. */
@FunctionalInterface
public interface ValueType<T> {
    /** The text as it is. */
    ValueType<String> TEXT = (key, text) -> text;
    /** A file or directory. */
    ValueType<Path> PATH = (key, text) -> Path.of(text);
    /** The only line of the file that the text names. */
    ValueType<String> SECRET_FILE = (key, text) -> SavedText.secret(key, Path.of(text));
    /** True or false, in any case. */
    ValueType<Boolean> FLAG = oneOf(true, false);
    /** A decimal integer with an optional sign. The setting's consumer checks the range. */
    ValueType<Integer> INTEGER = ValueType::integer;
    /** The length of a UDP payload. */
    ValueType<Integer> MTU = (key, text) -> Mtu.checked(key, integer(key, text));

    /** Returns the value, or throws an {@link EverbookException} that names the key. */
    T parse(String key, String text);

    /** Returns the type whose values are written as their {@code toString()}, in any case. */
    @SafeVarargs
    static <T> ValueType<T> oneOf(final T... choices) {
        return (key, text) -> {
            final StringBuilder expected = new StringBuilder();
            for (int i = 0; i < choices.length; i++) {
                if (choices[i].toString().equalsIgnoreCase(text)) {
                    return choices[i];
                }
                expected.append(i == 0 ? "" : i == choices.length - 1 ? " or " : ", ").append(choices[i]);
            }
            throw new EverbookException(key + "=" + text + " must be " + expected);
        };
    }

    private static int integer(final String key, final String text) {
        try {
            return Integer.parseInt(text);
        } catch (final NumberFormatException ex) {
            throw new EverbookException(key + ": '" + text + "' is not an integer of 32 bits", ex);
        }
    }
}
