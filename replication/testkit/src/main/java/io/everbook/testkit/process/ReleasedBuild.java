package io.everbook.testkit.process;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Locates the jar of the last release, for tests that run it together with this build.
 */
public final class ReleasedBuild {
    private static final String VARIABLE = "EVERBOOK_RELEASED";

    private ReleasedBuild() {
    }

    /** {@return the configured path of the jar} */
    public static Path jar() {
        return Path.of(System.getenv().getOrDefault(VARIABLE, "../shared/released/47fd193/everbook.jar"))
            .toAbsolutePath().normalize();
    }

    /**
     * {@return whether a file is the released jar, after resolving links}
     *
     * @param file the file to test.
     */
    public static boolean is(final Path file) {
        try {
            return Files.isSameFile(jar(), file);
        } catch (final IOException e) {
            return false;
        }
    }

    /** {@return why the released build cannot run and how to fix that, or null if it can} */
    public static String unavailable() {
        return Files.isRegularFile(jar()) ? null : "no " + jar() + ": set " + VARIABLE + " to the path of the released"
            + " everbook.jar";
    }

    /** {@return the command line of a site that uses only the released build} */
    public static JavaCommand siteJava() {
        return RunComponents.siteJava().classPath(jar().toString());
    }

    /** {@return the command line of a program of this build whose libraries are the release's} */
    public static JavaCommand clientJava() {
        return RunComponents.siteJava().classPathFirst(jar());
    }
}
