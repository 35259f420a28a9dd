package io.everbook.site.config;

import io.everbook.api.EverbookException;
import io.everbook.logging.Log;
import io.everbook.site.access.SavedText;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.TreeMap;
import java.util.stream.IntStream;

/**
 * The values of a configuration. Only this class knows where they come from: the key's environment variable, then
 * the file, then its default. An empty value counts as absent. Immutable.
 */
public final class ConfigValues {
    private static final Log LOGGER = Log.of(ConfigValues.class);
    private static final int MAX_TYPING_ERRORS = 2;

    private final Map<String, String> written = new TreeMap<>();
    private final Environment environment = new Environment(System.getenv());
    private final boolean isOverridden;

    /** A value with the name of its key or variable, which error messages show. */
    private record Text(String source, String value) {
    }

    /** Takes the values from properties that a program has assembled, which the environment does not override. */
    public ConfigValues(final Properties properties) {
        this(properties, false);
    }

    private ConfigValues(final Properties properties, final boolean isOverridden) {
        this.isOverridden = isOverridden;
        properties.stringPropertyNames().forEach(name -> written.put(name, properties.getProperty(name).trim()));
    }

    /** Reads a properties file. */
    public static ConfigValues load(final Path file) {
        return load(file, new Properties());
    }

    /** Reads a properties file, in which a program replaces some values. */
    public static ConfigValues load(final Path file, final Properties replacements) {
        final Properties properties = SavedText.properties("the configuration", file);
        properties.putAll(replacements);
        return new ConfigValues(properties, true);
    }

    /** Throws if a key is in none of the tables, so that a misspelt setting is not silently ignored. */
    public ConfigValues refuseUnknownKeys(final List<KeyTable> tables) {
        final List<ConfigKey<?>> keys = tables.stream().flatMap(table -> table.keys().stream()).toList();
        final List<String> unknown = new ArrayList<>();
        final StringBuilder suggestions = new StringBuilder();
        written.forEach((name, text) -> {
            if (keys.stream().anyMatch(key -> key.matches(name))) {
                return;
            }
            if (text.isEmpty()) {
                LOGGER.warn("the configuration has the unknown key " + name + ", which is ignored as it has no value");
            } else {
                unknown.add(name);
                nearestKey(name, keys).ifPresent(
                    near -> suggestions.append("; did you mean " + near + " instead of " + name + "?"));
            }
        });
        if (!unknown.isEmpty()) {
            throw new EverbookException("the configuration has unknown keys: " + unknown + suggestions);
        }
        return this;
    }

    /** Returns whether the file, or a variable that overrides it, gives the key a value. */
    public boolean has(final ConfigKey<?> key) {
        return given(key).containsKey(key.name());
    }

    /** Returns whether a key of the table with the prefix is present, even with an empty value. */
    public boolean mentions(final KeyTable table, final String prefix) {
        return written.keySet().stream().anyMatch(name -> name.startsWith(prefix))
            || table.keys().stream().anyMatch(key -> key.name().startsWith(prefix) && !overrides(key).isEmpty());
    }

    /** Returns the key's value or its default, if it has either. */
    public <T> Optional<T> find(final ConfigKey<T> key) {
        final Optional<Text> text = Optional.ofNullable(given(key).get(key.name()))
            .or(() -> Optional.ofNullable(environment.of(key).get(key.name())).filter(variable -> key.prefersFile)
                .map(this::textOf).filter(fallback -> !fallback.value().isEmpty()))
            .or(() -> Optional.ofNullable(key.defaultText).map(value -> new Text(key.name(), value)));
        if (text.isEmpty() && key.isRequired) {
            throw missing(key);
        }
        return text.map(each -> key.type.parse(each.source(), each.value()));
    }

    /** Returns the texts of a key by their names in a file. */
    private Map<String, Text> given(final ConfigKey<?> key) {
        final Map<String, Text> texts = new TreeMap<>();
        written.forEach((name, value) -> {
            if (key.matches(name)) {
                texts.put(name, new Text(name, value));
            }
        });
        overrides(key).forEach((name, variable) ->
            texts.merge(name, textOf(variable), (ofFile, other) -> other.value().isEmpty() ? ofFile : other));
        texts.values().removeIf(text -> text.value().isEmpty() && !key.parsesEmpty);
        return texts;
    }

    private Map<String, String> overrides(final ConfigKey<?> key) {
        return isOverridden && !key.prefersFile ? environment.of(key) : Map.of();
    }

    private Text textOf(final String variable) {
        return new Text(variable, environment.value(variable));
    }

    /** Returns the key's value or its default, and throws if it has neither. */
    public <T> T get(final ConfigKey<T> key) {
        return find(key).orElseThrow(() -> missing(key));
    }

    /** Returns the values of a key with a placeholder, by the text that stands in its place. */
    public <T> Map<String, T> byName(final ConfigKey<T> key) {
        final Map<String, T> values = new TreeMap<>();
        given(key).forEach((name, text) ->
            values.put(name.substring(key.prefix.length()), key.type.parse(text.source(), text.value())));
        return values;
    }

    /** Returns the values of a key with a placeholder, by the id that stands in its place. */
    public <T> Map<Integer, T> byId(final ConfigKey<T> key) {
        final Map<Integer, T> values = new TreeMap<>();
        byName(key).forEach((name, value) -> {
            final int id = ValueType.INTEGER.parse(key.prefix + name, name);
            if (id < 0) {
                throw new EverbookException(key.prefix + name + ": an id must not be negative");
            }
            values.put(id, value);
        });
        return values;
    }

    private static EverbookException missing(final ConfigKey<?> key) {
        return new EverbookException(key.name() + " is required");
    }

    private static Optional<String> nearestKey(final String name, final List<ConfigKey<?>> keys) {
        final String lastPart = name.substring(name.lastIndexOf('.') + 1);
        return nearest(name,
            keys.stream().map(key -> key.prefix == null ? key.name() : key.prefix + lastPart).toList());
    }

    /** Returns the known name that differs from the given one only by a typing error. */
    public static Optional<String> nearest(final String name, final List<String> names) {
        return names.stream().min(Comparator.comparingInt(known -> editDistance(name, known)))
            .filter(known -> editDistance(name, known) <= MAX_TYPING_ERRORS);
    }

    /** The Levenshtein distance, ignoring case. */
    private static int editDistance(final String one, final String other) {
        final String columns = other.toLowerCase(Locale.ROOT);
        final int[] row = IntStream.rangeClosed(0, columns.length()).toArray();
        for (final char letter : one.toLowerCase(Locale.ROOT).toCharArray()) {
            int diagonal = row[0]++;
            for (int i = 1; i < row.length; i++) {
                final int substituted = diagonal + (letter == columns.charAt(i - 1) ? 0 : 1);
                diagonal = row[i];
                row[i] = Math.min(substituted, Math.min(row[i], row[i - 1]) + 1);
            }
        }
        return row[columns.length()];
    }
}
