package io.everbook.gateway.random;

import com.google.gson.JsonElement;
import io.everbook.engine.VenueView;

import java.math.BigDecimal;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The fields of a request or report in either protocol, with assertions in the engine's units. */
record Fields(Map<String, String> values) {
    static final int PRICE_PLACES = 2;
    static final int QUANTITY_PLACES = 8;

    static Fields parse(final String text) {
        final Map<String, String> values = new LinkedHashMap<>();
        Stream.of(text.split("\\|")).map(field -> field.split("=", 2)).filter(pair -> pair.length == 2)
            .forEach(pair -> values.put(pair[0], pair[1]));
        return new Fields(values);
    }

    static Fields of(final JsonElement object) {
        final Map<String, String> values = new LinkedHashMap<>();
        object.getAsJsonObject().asMap().forEach(
            (key, value) -> values.put(key, value.isJsonPrimitive() ? value.getAsString() : value.toString()));
        return new Fields(values);
    }

    Fields with(final String text) {
        final Map<String, String> all = new LinkedHashMap<>(values);
        all.putAll(parse(text).values);
        return new Fields(all);
    }

    Fields without(final Object... keys) {
        final Map<String, String> rest = new LinkedHashMap<>(values);
        Stream.of(keys).map(Object::toString).forEach(rest::remove);
        return new Fields(rest);
    }

    boolean has(final Object key) {
        return values.containsKey(key.toString());
    }

    /** Returns an empty text for a missing field. */
    String get(final Object key) {
        return values.getOrDefault(key.toString(), "");
    }

    boolean is(final Object key, final Object value) {
        return get(key).equals(value.toString());
    }

    /** Returns 0 for a missing field. */
    long units(final Object key, final int places) {
        return has(key) ? new BigDecimal(get(key)).movePointRight(places).longValueExact() : 0;
    }

    long number(final Object key) {
        return units(key, 0);
    }

    Fields expect(final Object key, final Object value) {
        return require(is(key, value), key + " should be " + value);
    }

    Fields expectPrice(final Object key, final long units) {
        return expectUnits(key, units, PRICE_PLACES);
    }

    Fields expectQuantity(final Object key, final long units) {
        return expectUnits(key, units, QUANTITY_PLACES);
    }

    Fields expectUnits(final Object key, final long units, final int places) {
        final long expected = units == VenueView.NO_PRICE ? 0 : units;
        return require(units(key, places) == expected,
            key + " should be " + BigDecimal.valueOf(expected, places).toPlainString());
    }

    Fields require(final boolean holds, final String expectation) {
        if (!holds) {
            throw new AssertionError(expectation + ": " + this);
        }
        return this;
    }

    @Override
    public String toString() {
        return values.entrySet().stream().map(Object::toString).collect(Collectors.joining("|"));
    }
}
