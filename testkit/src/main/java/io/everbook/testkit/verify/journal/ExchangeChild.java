package io.everbook.testkit.verify.journal;

import io.everbook.cli.support.SystemCommand;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** A running {@link CrashedExchange} process and its output. The process is killed if it exceeds a timeout. */
final class ExchangeChild implements AutoCloseable {
    private static final long LIFE_S = 120;

    private final Process process;
    private final BufferedReader output;
    private volatile boolean tooOld;

    private ExchangeChild(final Process process) {
        this.process = process;
        output = process.inputReader(StandardCharsets.UTF_8);
        CompletableFuture.delayedExecutor(LIFE_S, TimeUnit.SECONDS).execute(this::end);
    }

    private void end() {
        tooOld = process.isAlive();
        kill();
    }

    /** Returns whether the process was killed after its timeout. */
    boolean isTooOld() {
        return tooOld;
    }

    static ExchangeChild start(final List<String> command, final Path log) {
        try {
            Files.createDirectories(log.getParent());
            return new ExchangeChild(new ProcessBuilder(command)
                .redirectError(ProcessBuilder.Redirect.appendTo(log.toFile())).start());
        } catch (final IOException e) {
            throw new UncheckedIOException("cannot start " + command.get(0), e);
        }
    }

    /** {@return the next output line, or null once the process has exited and all output has been read} */
    String line() {
        try {
            return output.readLine();
        } catch (final IOException e) {
            return null;
        }
    }

    /** Suspends the process, so that it writes nothing more. */
    void freeze() {
        SystemCommand.run("kill", "-STOP", Long.toString(process.pid()));
    }

    /** Resumes the suspended process. */
    void thaw() {
        SystemCommand.run("kill", "-CONT", Long.toString(process.pid()));
    }

    void kill() {
        process.destroyForcibly();
    }

    @Override
    public void close() {
        kill();
        try {
            process.waitFor();
        } catch (final InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
