package io.everbook.testkit.process;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** Locates the jar of the newest release, for tests that run it together with this build. */
public final class ReleasedBuild {
    private static final String VARIABLE = "EVERBOOK_RELEASED";
    /** The main class of a site in this build, and in the releases up to e0f4ec1. */
    private static final List<String> SITE_MAINS =
        List.of(ControlledSite.class.getName(), "io.everbook.cli.trial.ControlledSite");

    private ReleasedBuild() {
    }

    /** {@return the configured path of the jar} */
    public static Path jar() {
        return Path.of(System.getenv().getOrDefault(VARIABLE, "../shared/released/3d74e7a/everbook.jar"))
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
        final JavaCommand java = RunComponents.siteJava().classPath(jar().toString());
        return siteJava(java, jar()).orElse(java);
    }

    /**
     * {@return the command line of a site of any build, or nothing if the file is not an {@code everbook.jar}}
     *
     * @param java the JVM's flags.
     */
    public static Optional<JavaCommand> siteJava(final JavaCommand java, final Path jar) {
        try (URLClassLoader classes = new URLClassLoader(new URL[] {jar.toUri().toURL()}, null)) {
            return SITE_MAINS.stream().filter(main -> classes.findResource(main.replace('.', '/') + ".class") != null)
                .findFirst().map(main -> java.classPath(jar.toAbsolutePath().toString()).main(main));
        } catch (final IOException ex) {
            throw new UncheckedIOException("cannot read " + jar, ex);
        }
    }

    /** {@return the command line of a program of this build whose libraries are the release's} */
    public static JavaCommand clientJava() {
        return RunComponents.siteJava().classPathFirst(jar());
    }
}
