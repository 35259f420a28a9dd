package io.everbook.cli.support;

import com.google.gson.Gson;
import com.google.gson.GsonBuilder;
import com.google.gson.JsonPrimitive;
import com.google.gson.JsonSerializer;
import io.everbook.api.internal.JsonNumbers;
import io.everbook.site.aeron.validation.PlainText;

/**
 * Encodes JSON output. Integers that need more than 53 bits become strings, because most parsers read numbers as
 * doubles. Terminal control characters are escaped.
 */
public final class Json {
    private static final JsonSerializer<Long> EXACT = (number, type, context) ->
        JsonNumbers.isExact(number) ? new JsonPrimitive(number) : new JsonPrimitive(number.toString());
    private static final Gson WITHOUT_NULLS = new GsonBuilder().disableHtmlEscaping()
        .registerTypeAdapter(Long.class, EXACT).registerTypeAdapter(long.class, EXACT).create();
    private static final Gson WITH_NULLS = WITHOUT_NULLS.newBuilder().serializeNulls().create();

    private Json() {
    }

    static String of(final Object value) {
        return PlainText.of(WITHOUT_NULLS.toJson(value));
    }

    /**
     * Encodes a value, including its null fields.
     *
     * @param value a map, list, record, string or number.
     * @return one line of JSON.
     */
    public static String withNulls(final Object value) {
        return PlainText.of(WITH_NULLS.toJson(value));
    }
}
