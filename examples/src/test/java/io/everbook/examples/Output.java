package io.everbook.examples;

import io.everbook.testing.Suite;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

/** Captures what an example prints to standard output, until it is closed. */
final class Output implements AutoCloseable {
    private final PrintStream original = System.out;
    private final ByteArrayOutputStream printed = new ByteArrayOutputStream();

    interface Program {
        void main(String[] args) throws Exception;
    }

    Output() {
        System.setOut(new PrintStream(printed, true, UTF_8));
    }

    /** Runs a program to its end and returns the lines that it printed. */
    static List<String> of(final Program program, final Object... args) throws Exception {
        try (Output output = new Output()) {
            output.start(program, args).get();
            return output.lines();
        }
    }

    CompletableFuture<Void> start(final Program program, final Object... args) {
        return CompletableFuture.runAsync(() -> {
            try {
                program.main(Stream.of(args).map(String::valueOf).toArray(String[]::new));
            } catch (final Exception ex) {
                throw new CompletionException(ex);
            }
        }, Suite.NEW_THREAD);
    }

    /** Waits until the running program has printed the text. */
    void await(final CompletableFuture<Void> program, final String text) {
        final long deadlineNs = System.nanoTime() + TimeUnit.SECONDS.toNanos(90);
        while (!printed.toString(UTF_8).contains(text) && !program.isDone() && System.nanoTime() < deadlineNs) {
            LockSupport.parkNanos(1_000_000);
        }
        program.getNow(null); // Throws if the program has failed.
        assertThat(printed.toString(UTF_8)).contains(text);
    }

    List<String> lines() {
        return printed.toString(UTF_8).lines().toList();
    }

    @Override
    public void close() {
        System.setOut(original);
    }
}
