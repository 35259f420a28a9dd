package io.everbook.cli.support;

import java.nio.file.Path;

/** Finds the git commit of the running program, so that a report can be reproduced. Stateless. */
public final class BuildCommit {
    private BuildCommit() {
    }

    /**
     * Queries git in the program's directory.
     *
     * @return the short hash, or {@code unknown} outside a repository.
     */
    public static String read() {
        final Path home = Path.of(System.getProperty("java.class.path").split(java.io.File.pathSeparator)[0])
            .toAbsolutePath().getParent();
        try {
            return SystemCommand.run("git", "-C", home.toString(), "rev-parse", "--short", "HEAD").strip();
        } catch (final RuntimeException e) {
            return "unknown";
        }
    }
}
