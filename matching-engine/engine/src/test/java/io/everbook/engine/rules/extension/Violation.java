package io.everbook.engine.rules.extension;

import java.util.Arrays;

/** A broken invariant. Its message starts with the invariant's name and a colon. */
final class Violation extends AssertionError {
    private static final long serialVersionUID = 1;

    private Violation(final String message) {
        super(message);
    }

    static void unless(final boolean holds, final String invariant, final Object... values) {
        if (!holds) {
            throw new Violation(invariant + ": " + Arrays.toString(values));
        }
    }
}
