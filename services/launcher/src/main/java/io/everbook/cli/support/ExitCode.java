package io.everbook.cli.support;

/** The exit codes of all commands. */
public final class ExitCode {
    /** The command succeeded and all checks passed. */
    public static final int DONE = 0;
    /** A check failed or a request was rejected. */
    public static final int CHECK_FAILED = 1;
    /** A usage error occurred, or the command could not run. */
    public static final int NOT_ABLE = 2;

    private ExitCode() {
    }
}
