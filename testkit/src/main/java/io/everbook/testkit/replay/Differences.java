package io.everbook.testkit.replay;

import java.util.ArrayList;
import java.util.List;

/** Counts the differences between a replay and its recording, and keeps descriptions of the first few. */
final class Differences {
    private static final int KEPT = 10;

    private final List<String> first = new ArrayList<>();
    private long count;

    void add(final String words) {
        count++;
        if (first.size() < KEPT) {
            first.add(words);
        }
    }

    long count() {
        return count;
    }

    List<String> first() {
        return List.copyOf(first);
    }
}
