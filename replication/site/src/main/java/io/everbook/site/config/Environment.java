package io.everbook.site.config;

import io.everbook.api.EverbookException;

import java.util.Collection;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * The environment variables that set configuration keys. {@code EVERBOOK_SITE_AERON_DIR} sets {@code site.aeronDir};
 * the underscores after the prefix are optional. Immutable.
 */
public final class Environment {
    private static final String PREFIX = "EVERBOOK_";
    /** Kubernetes defines these for a service whose name starts with "everbook". */
    private static final Pattern SERVICE_LINK =
        Pattern.compile(".*_(SERVICE_(HOST|PORT.*)|PORT|PORT_\\d+_(TCP|UDP|SCTP).*)");

    private final Map<String, String> variables = new TreeMap<>();

    /** Keeps the variables that could be settings. */
    public Environment(final Map<String, String> all) {
        all.forEach((name, value) -> {
            if (name.startsWith(PREFIX) && !SERVICE_LINK.matcher(name).matches()) {
                variables.put(name, value.strip());
            }
        });
    }

    /** Returns the usual spelling of the variable for a key's name. */
    public static String variableOf(final String key) {
        return PREFIX + key.replaceAll("([a-z])([A-Z])", "$1_$2").replace('.', '_').toUpperCase(Locale.ROOT);
    }

    /** Returns the names of the variables. */
    public Set<String> names() {
        return Set.copyOf(variables.keySet());
    }

    public static boolean sets(final String variable, final Collection<ConfigKey<?>> keys) {
        return keys.stream().anyMatch(key -> nameIn(variable, key).isPresent());
    }

    String value(final String variable) {
        return variables.get(variable);
    }

    /** Returns the variables that set a key, by the name that each would have in a file. */
    Map<String, String> of(final ConfigKey<?> key) {
        final Map<String, String> found = new TreeMap<>();
        variables.keySet().forEach(variable -> nameIn(variable, key).ifPresent(name -> {
            final String other = found.put(name, variable);
            if (other != null) {
                throw new EverbookException("both " + other + " and " + variable + " set " + name + "; keep one");
            }
        }));
        return found;
    }

    private static Optional<String> nameIn(final String variable, final ConfigKey<?> key) {
        final String written = variable.substring(PREFIX.length());
        if (key.prefix == null) {
            return letters(written).equals(letters(key.name())) ? Optional.of(key.name()) : Optional.empty();
        }
        for (int at = written.indexOf('_'); at >= 0; at = written.indexOf('_', at + 1)) {
            if (letters(written.substring(0, at)).equals(letters(key.prefix))) {
                final String rest = written.substring(at + 1);
                return Optional.of(key.prefix + (key.namesSetting ? camelCase(rest) : rest));
            }
        }
        return Optional.empty();
    }

    private static String letters(final String name) {
        return name.replace("_", "").replace(".", "").toUpperCase(Locale.ROOT);
    }

    private static String camelCase(final String name) {
        return Pattern.compile("_([a-z])").matcher(name.toLowerCase(Locale.ROOT))
            .replaceAll(letter -> letter.group(1).toUpperCase(Locale.ROOT));
    }
}
