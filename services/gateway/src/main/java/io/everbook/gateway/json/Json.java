package io.everbook.gateway.json;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonNull;
import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;
import io.everbook.api.internal.JsonNumbers;

import java.math.BigDecimal;
import java.util.Arrays;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * Builds JSON from names and values. Decimals and integers beyond 2^53 are written as strings, so that clients do not
 * lose precision. This class is stateless.
 */
public final class Json {
    private Json() {
    }

    /** Builds an object. */
    public static JsonObject object(final Object... namesAndValues) {
        return with(new JsonObject(), namesAndValues);
    }

    /** Adds fields to an object, and returns it. */
    public static JsonObject with(final JsonObject object, final Object... namesAndValues) {
        for (int i = 0; i < namesAndValues.length; i += 2) {
            object.add((String) namesAndValues[i], of(namesAndValues[i + 1]));
        }
        return object;
    }

    static JsonArray array(final Object... values) {
        return array(Arrays.stream(values));
    }

    /** Builds an array. */
    public static JsonArray array(final Stream<?> values) {
        final JsonArray array = new JsonArray();
        values.forEachOrdered(value -> array.add(of(value)));
        return array;
    }

    /** Returns a time that is written in the unit that the client has chosen. */
    public static Timestamp time(final long timeNs) {
        return new Timestamp(TimeUnit.NANOSECONDS.toMicros(timeNs));
    }

    /** Returns such a time from milliseconds. */
    public static Timestamp timeMs(final long timeMs) {
        return new Timestamp(TimeUnit.MILLISECONDS.toMicros(timeMs));
    }

    /** Returns the gateway's time. */
    public static Timestamp now() {
        return timeMs(System.currentTimeMillis());
    }

    static String text(final JsonElement tree, final boolean usesMicros) {
        return JsonText.of(tree, usesMicros);
    }

    private static JsonElement of(final Object value) {
        if (value instanceof String text) {
            return new JsonPrimitive(text);
        }
        if (value instanceof BigDecimal decimal) {
            return new JsonPrimitive(decimal.toPlainString());
        }
        if (value instanceof Number number) {
            return JsonNumbers.isExact(number.longValue())
                ? new JsonPrimitive(number) : new JsonPrimitive(number.toString());
        }
        if (value instanceof Boolean truth) {
            return new JsonPrimitive(truth);
        }
        return value == null ? JsonNull.INSTANCE : (JsonElement) value;
    }
}
