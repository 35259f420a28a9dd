package io.everbook.venue;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/** The settings of one mapping. An unknown setting is an error, so that a misspelt one is never ignored. */
final class Fields {
    private final Map<String, Value> values = new HashMap<>();
    private final Value owner;

    Fields(final Value owner, final String... names) {
        this.owner = owner;
        final List<String> known = List.of(names);
        for (final Value.Entry entry : owner.mapping()) {
            final Value key = entry.key();
            if (entry.value().isEmpty() && !key.text().isEmpty()) {
                key.expect(!Character.isDigit(key.text().charAt(0)), "a setting; write numbers without commas");
                key.expect(!key.text().contains(":"), "a space after the colon");
                key.expect(!has("name") || known.stream().anyMatch(key::is),
                    "a setting; put a name that has a comma in quotes");
            }
            final Value first = values.put(known.get(key.index(known)), entry.value());
            if (first != null) {
                throw entry.value().error("already given on line " + first.line());
            }
        }
    }

    boolean has(final String name) {
        return values.containsKey(name);
    }

    Value get(final String name) {
        owner.require(has(name), "the setting '" + name + "' is missing");
        return values.get(name);
    }

    <T> T get(final String name, final Function<Value, T> conversion, final T otherwise) {
        return has(name) ? conversion.apply(values.get(name)) : otherwise;
    }

    List<Value.Entry> entries(final String name) {
        return get(name, Value::entries, List.of());
    }

    /** Returns where to report an error about a setting that may have been left out. */
    Value at(final String name) {
        return values.getOrDefault(name, owner);
    }
}
