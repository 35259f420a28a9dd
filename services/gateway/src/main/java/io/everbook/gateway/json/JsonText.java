package io.everbook.gateway.json;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;

import java.util.Map;
import java.util.function.Supplier;

/**
 * Writes a JSON tree as text. Unlike Gson's writer, it chooses the unit of each {@link Timestamp} and can insert parts
 * that were encoded earlier. This class is stateless.
 */
final class JsonText {
    private static final int TYPICAL_LENGTH = 512;

    private JsonText() {
    }

    static String of(final JsonElement tree, final boolean usesMicros) {
        final StringBuilder text = new StringBuilder(TYPICAL_LENGTH);
        append(text, tree, usesMicros);
        return text.toString();
    }

    /** Returns an element that is built and encoded on its first use in each time unit. Only this class can read it. */
    static JsonElement encodedOnce(final Supplier<JsonElement> content) {
        return new JsonPrimitive(new Fragment(content));
    }

    private static void append(final StringBuilder text, final JsonElement tree, final boolean usesMicros) {
        String separator = "";
        if (tree instanceof JsonObject object) {
            text.append('{');
            for (final Map.Entry<String, JsonElement> member : object.entrySet()) {
                quote(text.append(separator), member.getKey());
                append(text.append(':'), member.getValue(), usesMicros);
                separator = ",";
            }
            text.append('}');
        } else if (tree instanceof JsonArray array) {
            text.append('[');
            for (final JsonElement element : array) {
                append(text.append(separator), element, usesMicros);
                separator = ",";
            }
            text.append(']');
        } else if (!(tree instanceof JsonPrimitive value)) {
            text.append("null");
        } else if (value.isString()) {
            quote(text, value.getAsString());
        } else if (value.isNumber() && value.getAsNumber() instanceof Timestamp time) {
            text.append(usesMicros ? time.micros() : time.longValue());
        } else if (value.isNumber() && value.getAsNumber() instanceof Fragment fragment) {
            text.append(fragment.text(usesMicros));
        } else {
            text.append(value.getAsString());
        }
    }

    /** Leaves any string that may need escaping to Gson. */
    private static void quote(final StringBuilder text, final String value) {
        for (int i = 0; i < value.length(); i++) {
            final char each = value.charAt(i);
            if (each < ' ' || each > '~' || each == '"' || each == '\\') {
                text.append(new JsonPrimitive(value));
                return;
            }
        }
        text.append('"').append(value).append('"');
    }

    /** It extends Number because that is the only open type that a Gson tree can hold. */
    private static final class Fragment extends Number {
        private static final long serialVersionUID = 1;

        private final transient Supplier<JsonElement> content;
        private final String[] texts = new String[2];

        private Fragment(final Supplier<JsonElement> content) {
            this.content = content;
        }

        private String text(final boolean usesMicros) {
            final int unit = usesMicros ? 1 : 0;
            if (texts[unit] == null) {
                texts[unit] = of(content.get(), usesMicros);
            }
            return texts[unit];
        }

        @Override
        public int intValue() {
            throw new UnsupportedOperationException("encoded JSON has no numeric value");
        }

        @Override
        public long longValue() {
            return intValue();
        }

        @Override
        public float floatValue() {
            return intValue();
        }

        @Override
        public double doubleValue() {
            return intValue();
        }
    }
}
