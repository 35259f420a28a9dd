package io.everbook.engine.reference;

import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;

/**
 * Counts what a run did, each thing by its kind and its name: {@code command NewOrder}, {@code check I13}.
 */
final class Tally {
    private final Map<String, Map<String, long[]>> counts = new HashMap<>();

    void count(final String kind, final String name) {
        add(kind, name, 1);
    }

    /** Counts a check, and throws an AssertionError with the details if it fails. */
    void require(final String check, final boolean holds, final Supplier<String> details) {
        count("check", check);
        if (!holds) {
            throw new AssertionError(check + ": " + details.get());
        }
    }

    private void add(final String kind, final String name, final long times) {
        counts.computeIfAbsent(kind, any -> new HashMap<>()).computeIfAbsent(name, any -> new long[1])[0] += times;
    }

    void addAll(final Tally other) {
        other.counts.forEach((kind, names) -> names.forEach((name, count) -> add(kind, name, count[0])));
    }

    /** How often something was counted, by kind and name with a space between. */
    long of(final String what) {
        final int space = what.indexOf(' ');
        final long[] count = counts.getOrDefault(what.substring(0, space), Map.of()).get(what.substring(space + 1));
        return count == null ? 0 : count[0];
    }

    /** Every count, sorted, by kind and name with a space between. */
    Map<String, Long> all() {
        final Map<String, Long> all = new TreeMap<>();
        counts.forEach((kind, names) -> names.forEach((name, count) -> all.put(kind + " " + name, count[0])));
        return all;
    }

    @Override
    public String toString() {
        final StringBuilder text = new StringBuilder();
        all().forEach((what, count) -> text.append("  ").append(what).append(": ").append(count).append('\n'));
        return text.toString();
    }
}
