package io.everbook.testkit.verify;

import io.everbook.cli.support.ExitCode;

import java.util.List;

/** The result of a verification run, with its exit code. */
enum Verdict {
    /** Every invariant was checked and held. */
    VALID(ExitCode.DONE),
    /** An invariant was violated, or not checked at all. */
    INVALID(ExitCode.CHECK_FAILED),
    /** The host cannot run the checks, the rig failed, or too many commands are unresolved. */
    UNKNOWN(ExitCode.NOT_ABLE);

    private final int exitCode;

    Verdict(final int exitCode) {
        this.exitCode = exitCode;
    }

    /** The verdict of several runs. A violation outweighs a run without a result. */
    static Verdict of(final List<Verdict> runs) {
        return runs.contains(INVALID) ? INVALID : runs.contains(UNKNOWN) ? UNKNOWN : VALID;
    }

    int exitCode() {
        return exitCode;
    }
}
