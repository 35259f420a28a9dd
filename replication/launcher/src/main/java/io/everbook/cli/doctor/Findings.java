package io.everbook.cli.doctor;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** What the checks have found. */
final class Findings {
    private final List<Finding> all = new ArrayList<>();

    /** The cure is null where all is well. */
    record Finding(String check, String found, String cure) {
    }

    /** {@return whether it is well} */
    boolean add(final String check, final boolean isWell, final String found, final String cure) {
        all.add(new Finding(check, found, isWell ? null : cure));
        return isWell;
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
