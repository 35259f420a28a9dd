package io.everbook.testing;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

/** The programs other than the JDK that system tests use. */
public final class Tools {
    private Tools() {
    }

    /** Skips the calling test, with the reason, unless all the programs are on the {@code PATH}. */
    public static void assumeInstalled(final String... programs) {
        for (final String program : programs) {
            assumeTrue(Stream.of(System.getenv().getOrDefault("PATH", "").split(File.pathSeparator))
                .anyMatch(directory -> Files.isExecutable(Path.of(directory, program))),
                program + " is not on the PATH");
        }
    }

    /**
     * Runs a program to its end, and fails the calling test unless it exits with 0.
     *
     * @param command the program and its arguments.
     * @return its standard output and error.
     */
    public static String run(final String... command) {
        try {
            final Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
            final String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            assertEquals(0, process.onExit().join().exitValue(), () -> String.join(" ", command) + ": " + output);
            return output;
        } catch (final IOException ex) {
            throw new UncheckedIOException(ex);
        }
    }
}
