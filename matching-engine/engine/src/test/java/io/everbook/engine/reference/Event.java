package io.everbook.engine.reference;

import java.util.Objects;
import java.util.Set;

/**
 * One event with every field by name, header and padding included, whichever engine it came from. Two are equal when
 * their names and all their fields are, in whatever order. Millions of them are compared in a run, so the fields lie in
 * arrays, and their names are literals or interned.
 */
public final class Event {
    private static final int MOST_FIELDS = 28;

    private final String name;
    private final String[] fields = new String[MOST_FIELDS];
    private final long[] numbers = new long[MOST_FIELDS];
    /** Constants by name, and client ids; null where the value is a number. */
    private final Object[] others = new Object[MOST_FIELDS];
    private int count;

    Event(final String name) {
        this.name = name;
    }

    Event with(final String field, final long value) {
        return with(field, value, null);
    }

    Event with(final String field, final boolean value) {
        return with(field, value ? 1L : 0L);
    }

    Event with(final String field, final Enum<?> value) {
        return with(field, 0, value.name());
    }

    Event with(final String field, final ClientId value) {
        return with(field, 0, value);
    }

    private Event with(final String field, final long number, final Object other) {
        final int known = find(field);
        final int at = known < 0 ? count++ : known;
        fields[at] = field;
        numbers[at] = number;
        others[at] = other;
        return this;
    }

    private int find(final String field) {
        for (int i = 0; i < count; i++) {
            if (fields[i] == field) {
                return i;
            }
        }
        return -1;
    }

    private int place(final String field) {
        final int at = find(field);
        if (at < 0) {
            throw new IllegalArgumentException("no " + field + " in " + this);
        }
        return at;
    }

    String name() {
        return name;
    }

    boolean is(final String other) {
        return name.equals(other);
    }

    /**
     * A field of the event.
     *
     * @param field by name.
     * @return its value.
     */
    public long number(final String field) {
        return numbers[place(field)];
    }

    int integer(final String field) {
        return (int) number(field);
    }

    ClientId clientId() {
        return (ClientId) others[place("clientOrderId")];
    }

    /**
     * A flag of the event.
     *
     * @param field by name.
     * @return whether it is set.
     */
    public boolean flag(final String field) {
        return number(field) != 0;
    }

    String text(final String field) {
        return (String) others[place(field)];
    }

    boolean has(final String field) {
        return find(field) >= 0;
    }

    /** Its text without some fields. */
    String without(final Set<String> omitted) {
        final Event rest = new Event(name);
        for (int i = 0; i < count; i++) {
            if (!omitted.contains(fields[i])) {
                rest.with(fields[i], numbers[i], others[i]);
            }
        }
        return rest.toString();
    }

    boolean numbered() {
        return number("executionId") != 0;
    }

    @Override
    public boolean equals(final Object object) {
        if (!(object instanceof Event other) || !name.equals(other.name) || count != other.count) {
            return false;
        }
        for (int i = 0; i < count; i++) {
            final int at = other.find(fields[i]);
            if (at < 0 || numbers[i] != other.numbers[at] || !Objects.equals(others[i], other.others[at])) {
                return false;
            }
        }
        return true;
    }

    @Override
    public int hashCode() {
        return name.hashCode() + count;
    }

    @Override
    public String toString() {
        final StringBuilder text = new StringBuilder(name).append('{');
        for (int i = 0; i < count; i++) {
            text.append(i == 0 ? "" : ", ").append(fields[i]).append('=')
                .append(others[i] == null ? Long.toString(numbers[i]) : others[i]);
        }
        return text.append('}').toString();
    }
}
