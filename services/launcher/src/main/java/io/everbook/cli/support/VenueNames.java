package io.everbook.cli.support;

import io.everbook.api.NameSyntax;
import io.everbook.engine.VenueView;
import io.everbook.protocol.NameKind;

import java.math.BigDecimal;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** A copy of an exchange's names, which does not keep the engine in memory. Not thread-safe. */
public final class VenueNames {
    private final Map<NameKind, Map<Integer, String>> names = new EnumMap<>(NameKind.class);

    /** An id and its name, which may be null. It prints as the name, or else as the id. */
    public record Named(int id, String name) {
        @Override
        public String toString() {
            return name == null ? Integer.toString(id) : name;
        }
    }

    /** Creates a copy without names. */
    public VenueNames() {
        Stream.of(NameKind.ASSET, NameKind.INSTRUMENT, NameKind.PARTICIPANT, NameKind.ACCOUNT, NameKind.CALENDAR)
            .forEach(kind -> names.put(kind, new HashMap<>()));
    }

    /** Adds an engine's names. */
    public VenueNames addAll(final VenueView venue) {
        names.forEach((kind, byId) -> venue.named(kind).forEach(id -> byId.put(id, venue.name(kind, id))));
        return this;
    }

    /** Sets a name. An empty one removes it. */
    public void put(final NameKind kind, final int id, final String name) {
        names.get(kind).compute(id, (key, before) -> name.isEmpty() ? null : name);
    }

    public Named of(final NameKind kind, final int id) {
        return new Named(id, names.get(kind).get(id));
    }

    /**
     * {@return the id that a name stands for, or else a number}
     *
     * @param nameOrId a name or a decimal id
     */
    public Optional<Integer> find(final NameKind kind, final String nameOrId) {
        return named(kind, nameOrId).or(() -> number(nameOrId));
    }

    /** {@return the id that a name stands for} */
    public Optional<Integer> named(final NameKind kind, final String name) {
        return names.get(kind).entrySet().stream().filter(entry -> isSame(kind, entry.getValue(), name))
            .map(Map.Entry::getKey).findAny();
    }

    /** {@return whether two texts are the same name} */
    public static boolean isSame(final NameKind kind, final String name, final String other) {
        return !name.isEmpty() && NameSyntax.key(kind, name).equals(NameSyntax.key(kind, other));
    }

    /**
     * {@return the id if the text is a number}
     *
     * @param nameOrId a name or a decimal id
     */
    public static Optional<Integer> number(final String nameOrId) {
        try {
            return Optional.of(Integer.valueOf(nameOrId));
        } catch (final NumberFormatException isName) {
            return Optional.empty();
        }
    }

    /**
     * {@return an amount of units as a decimal}
     *
     * @param units the amount in units
     */
    public static String decimal(final long units, final int places) {
        return BigDecimal.valueOf(units, places).toPlainString();
    }
}
