package io.everbook.perpetuals.reference;

import java.util.Objects;

/** Assertions that cost nothing while they hold. The text before a message's colon names the broken rule. */
final class Expect {
    private Expect() {
    }

    static void require(final boolean holds, final String rule, final Object subject) {
        if (!holds) {
            throw new AssertionError(rule + ": " + subject);
        }
    }

    static void equal(final String rule, final long expected, final long found) {
        if (expected != found) {
            throw new AssertionError(rule + ": expected " + expected + ", found " + found);
        }
    }

    static void equal(final String rule, final Object expected, final Object found) {
        if (!Objects.equals(expected, found)) {
            throw new AssertionError(rule + ": expected " + expected + ", found " + found);
        }
    }
}
