package io.everbook.testkit.verify;

import io.everbook.cli.support.ExitCode;

/**
 * The result of a verification run, with its exit code.
 */
enum Verdict {
    /** Every invariant was checked and held. */
    VALID(ExitCode.DONE),
    /** An invariant was violated, or not checked at all. */
    INVALID(ExitCode.CHECK_FAILED),
    /** Too many commands are unresolved to reach a verdict. */
    UNKNOWN(ExitCode.NOT_ABLE);

    private final int exitCode;

    Verdict(final int exitCode) {
        this.exitCode = exitCode;
    }

    int exitCode() {
        return exitCode;
    }
}
