package io.everbook.cli.journal;

import io.everbook.site.aeron.validation.PlainText;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * A message decoded into the field names of the schema.
 *
 * @param name the message's name, or {@link #UNKNOWN}.
 * @param fields the values, each a Long, a String, a list, null, or a map of such values.
 */
record DecodedMessage(String name, Map<String, Object> fields) {
    /** The name given to a message that is not in the schema. */
    static final String UNKNOWN = "unknown";

    private static final Pattern PADDING = Pattern.compile("(.*\\.)?(pad|reserved)\\d*");
    private static final Long ZERO = 0L;

    /** Returns whether the field at a path is padding. */
    static boolean isPadding(final String path) {
        return PADDING.matcher(path).matches();
    }

    /** Visits each field with its path, such as {@code header.session}. Padding is skipped if it is zero. */
    void forEach(final BiConsumer<String, Object> sink) {
        forEach("", fields, sink);
    }

    /** Returns the value at a path, or null if the field is null or does not exist. */
    Object field(final String path) {
        final int dot = path.indexOf('.');
        final Object value = fields.get(dot < 0 ? path : path.substring(0, dot));
        return value instanceof Map<?, ?> composite ? composite.get(path.substring(dot + 1)) : value;
    }

    static void forEach(final String prefix, final Map<?, ?> fields, final BiConsumer<String, Object> sink) {
        fields.forEach((name, value) -> {
            final String path = prefix + name;
            if (value instanceof Map<?, ?> composite) {
                forEach(path + '.', composite, sink);
            } else if (!ZERO.equals(value) || !isPadding(path)) {
                sink.accept(path, value);
            }
        });
    }

    /** Returns the name and fields as a map for JSON, with composites nested. */
    Map<String, Object> toJson() {
        final Map<String, Object> object = new LinkedHashMap<>();
        object.put("message", name);
        fields.forEach((field, value) -> {
            if (value instanceof Map<?, ?> composite) {
                object.put(field, withoutPadding(composite));
            } else if (!ZERO.equals(value) || !isPadding(field)) {
                object.put(field, value);
            }
        });
        return object;
    }

    static Map<String, Object> withoutPadding(final Map<?, ?> composite) {
        final Map<String, Object> object = new LinkedHashMap<>();
        forEach("", composite, object::put);
        return object;
    }

    /** Formats the name and all fields on one line. */
    @Override
    public String toString() {
        final StringBuilder line = new StringBuilder(name);
        forEach((path, value) -> line.append(' ').append(path).append('=').append(text(value)));
        return line.toString();
    }

    /** Formats a value. Choices are joined with {@code +}, and a null or empty value is {@code -}. */
    static String text(final Object value) {
        final String text = value instanceof List<?> choices
            ? choices.stream().map(String::valueOf).collect(Collectors.joining("+")) : String.valueOf(value);
        return value == null || text.isEmpty() ? "-" : PlainText.of(text);
    }
}
