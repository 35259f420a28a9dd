package io.everbook.cli.doctor;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** Collects the results of the checks. */
final class Findings {
    private final List<Finding> all = new ArrayList<>();

    /** The result of one check. The fix, whose JSON key is {@code cure}, is null if the check passed. */
    record Finding(String check, String found, String cure) {
    }

    /** Adds a result and returns whether the check passed. */
    boolean add(final String check, final boolean passed, final String found, final String cure) {
        all.add(new Finding(check, found, passed ? null : cure));
        return passed;
    }

    void wrong(final String check, final String found, final String cure) {
        add(check, false, found, cure);
    }

    List<Finding> all() {
        return all;
    }

    List<Finding> wrong() {
        return all.stream().filter(finding -> finding.cure() != null).toList();
    }

    static String millis(final long nanoseconds) {
        return String.format(Locale.ROOT, "%.1f ms", nanoseconds / 1e6);
    }
}
