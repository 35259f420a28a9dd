package io.everbook.testkit.process;

import java.io.BufferedReader;
import java.io.BufferedWriter;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * A child process that is controlled by lines on its standard input. A dedicated thread passes each line of its
 * standard output to a consumer and to a log file. The child is expected to exit when its standard input closes, which
 * happens however the parent ends.
 */
public final class ChildProcess implements AutoCloseable {
    private static final long POLITE_MS = 5_000;
    private final String name;
    private final Process process;
    private final BufferedWriter input;
    private final Thread follower;

    private ChildProcess(final String name, final Process process, final Path out, final Consumer<String> onLine) {
        this.name = name;
        this.process = process;
        this.input = process.outputWriter(StandardCharsets.UTF_8);
        this.follower = new Thread(() -> follow(out, onLine), name + "-follower");
        follower.setDaemon(true);
        follower.start();
    }

    /**
     * Starts a child process.
     *
     * @param name the name of the child, and of its files: {@code name.out}, {@code name.err}, which are appended to.
     * @param logs directory of its files.
     * @param onLine called with every line of its standard output, on a thread of the child's own.
     */
    public static ChildProcess start(
        final String name, final List<String> command, final Path logs, final Consumer<String> onLine) {
        try {
            final Process process = new ProcessBuilder(command)
                .redirectError(ProcessBuilder.Redirect.appendTo(logs.resolve(name + ".err").toFile()))
                .start();
            return new ChildProcess(name, process, logs.resolve(name + ".out"), onLine);
        } catch (final IOException e) {
            throw new UncheckedIOException("cannot start " + name + ": " + command.get(0), e);
        }
    }

    /** {@return the process id} */
    public long pid() {
        return process.pid();
    }

    /** {@return whether the process is running} */
    public boolean isAlive() {
        return process.isAlive();
    }

    public int exitCode() {
        return process.exitValue();
    }

    /** Writes a line to the child's standard input. Does nothing if the child has exited. */
    public synchronized void writeLine(final String line) {
        try {
            input.write(line);
            input.newLine();
            input.flush();
        } catch (final IOException e) {
            // The child is exiting or has exited.
        }
    }

    /** Sends SIGKILL and returns without waiting. */
    public void killNow() {
        process.destroyForcibly();
    }

    /** Kills the child, and waits until it has exited and all its output has been read. */
    public void kill() {
        killNow();
        if (!awaitExit(POLITE_MS)) {
            throw new IllegalStateException(name + ", process " + pid() + ", is still running after it was killed");
        }
    }

    /**
     * Waits until the child has exited and all its output has been read.
     *
     * @param timeoutMs the maximum time to wait.
     * @return whether the child exited before the timeout.
     */
    public boolean awaitExit(final long timeoutMs) {
        try {
            if (!process.waitFor(timeoutMs, TimeUnit.MILLISECONDS)) {
                return false;
            }
            follower.join(timeoutMs);
            return true;
        } catch (final InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    /** Closes the child's standard input and waits for it to exit. Kills it after a timeout. */
    @Override
    public void close() {
        try {
            input.close();
        } catch (final IOException e) {
            killNow();
        }
        if (!awaitExit(POLITE_MS)) {
            kill();
        }
    }

    private void follow(final Path out, final Consumer<String> onLine) {
        try (BufferedReader reader = process.inputReader(StandardCharsets.UTF_8);
            BufferedWriter writer = Files.newBufferedWriter(
                out, StandardOpenOption.CREATE, StandardOpenOption.APPEND)) {
            for (String line = reader.readLine(); line != null; line = reader.readLine()) {
                writer.write(line);
                writer.newLine();
                writer.flush();
                onLine.accept(line);
            }
        } catch (final IOException e) {
            onLine.accept("FOLLOWER " + e);
        }
    }
}
