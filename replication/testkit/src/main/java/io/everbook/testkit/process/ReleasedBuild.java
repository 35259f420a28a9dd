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

    /** {@return where it is said to be} */
    public static Path jar() {
        return Path.of(System.getenv().getOrDefault(VARIABLE, "../shared/released/47fd193/everbook.jar"))
            .toAbsolutePath().normalize();
    }

    /**
     * {@return whether a file is its jar, by whatever links it is reached}
     *
     * @param file any.
     */
    public static boolean is(final Path file) {
        try {
            return Files.isSameFile(jar(), file);
        } catch (final IOException e) {
            return false;
        }
    }

    /** {@return why it can't be run, and what to do about it; null if it can} */
    public static String unavailable() {
        return Files.isRegularFile(jar()) ? null : "no " + jar() + ": set " + VARIABLE + " to the path of the released"
            + " everbook.jar";
    }

    /** {@return the command line of a site that has nothing of this build} */
    public static JavaCommand siteJava() {
        return RunComponents.siteJava().classPath(jar().toString());
    }

    /** {@return the command line of a program of this build whose libraries are the release's} */
    public static JavaCommand clientJava() {
        return RunComponents.siteJava().classPathFirst(jar());
    }
}
