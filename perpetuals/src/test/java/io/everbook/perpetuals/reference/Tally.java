package io.everbook.perpetuals.reference;

import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;

/** Counts how often each path was reached with each outcome. */
final class Tally {
    private final Map<String, Map<Object, long[]>> counts = new HashMap<>();

    void add(final String path, final Object outcome) {
        counts.computeIfAbsent(path, key -> new HashMap<>()).computeIfAbsent(outcome, key -> new long[1])[0]++;
    }

    Map<String, Long> byName() {
        final Map<String, Long> named = new TreeMap<>();
        counts.forEach((path, all) -> all.forEach((outcome, count) -> named.put(path + " " + outcome, count[0])));
        return named;
    }
}
