package io.everbook.testkit.verify.run;

import java.util.Map;
import java.util.function.Supplier;

/** The range of lines that each site wrote to its error output while a fault was active or in recovery. */
final class LogWindow {
    private final Map<String, Integer> first;
    private final Supplier<Map<String, Integer>> lengths;
    private Map<String, Integer> end = Map.of();

    /**
     * Opens the window.
     *
     * @param first line of each site, counted from 0, by its name.
     * @param lengths how many lines each has by now.
     */
    LogWindow(final Map<String, Integer> first, final Supplier<Map<String, Integer>> lengths) {
        this.first = first;
        this.lengths = lengths;
    }

    void close() {
        end = lengths.get();
    }

    boolean holds(final String site, final int line) {
        return line >= first.get(site) && line < end.getOrDefault(site, Integer.MAX_VALUE);
    }
}
