package io.everbook.cli.support;

import io.everbook.api.EverbookException;
import io.everbook.journal.Platform;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** Runs external programs and waits for them to exit. Thread-safe. */
public final class SystemCommand {
    private SystemCommand() {
    }

    /**
     * Runs a command that must succeed.
     *
     * @param command the program and its arguments.
     * @return its standard output and standard error.
     * @throws Failure if the exit code is not 0; the message includes the output.
     */
    public static String run(final String... command) {
        return feed("", command);
    }

    /**
     * Runs a command that must succeed, with text on its standard input.
     *
     * @param input the text, which must be short because it is written before any output is read.
     * @param command the program and its arguments.
     * @return its standard output and standard error.
     * @throws Failure if the exit code is not 0; the message includes the output.
     */
    public static String feed(final String input, final String... command) {
        final Exit ended = end(input, command);
        if (ended.code != 0) {
            throw new Failure(
                String.join(" ", command) + " exited with " + ended.code + ": " + ended.output.strip(), null);
        }
        return ended.output;
    }

    /**
     * Runs a command that may fail.
     *
     * @param command the program and its arguments.
     * @return whether the exit code was 0.
     */
    public static boolean succeeds(final String... command) {
        return end("", command).code == 0;
    }

    /**
     * Whether a program is on the path.
     *
     * @param program to find.
     * @return true if it can be run by its name.
     */
    public static boolean exists(final String program) {
        return Stream.of(System.getenv().getOrDefault("PATH", "").split(":"))
            .map(directory -> Path.of(directory, program))
            .anyMatch(Files::isExecutable);
    }

    /** {@return whether this process runs as root} */
    public static boolean isRoot() {
        return Platform.isRoot();
    }

    private static Exit end(final String input, final String... command) {
        try {
            final Process process = new ProcessBuilder(List.of(command)).redirectErrorStream(true).start();
            try (OutputStream out = process.getOutputStream()) {
                out.write(input.getBytes(StandardCharsets.UTF_8));
            }
            final String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            return new Exit(process.waitFor(), output);
        } catch (final IOException e) {
            throw new Failure("cannot run " + String.join(" ", command), e);
        } catch (final InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new EverbookException("interrupted while running " + String.join(" ", command), e);
        }
    }

    /** A program could not be started, or its exit code was not 0. */
    public static final class Failure extends EverbookException {
        private static final long serialVersionUID = 1L;

        private Failure(final String message, final Throwable cause) {
            super(message, cause);
        }
    }

    private record Exit(int code, String output) {
    }
}
