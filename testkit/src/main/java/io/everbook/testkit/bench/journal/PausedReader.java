package io.everbook.testkit.bench.journal;

import io.everbook.api.EverbookException;
import io.everbook.cli.support.SystemCommand;
import io.everbook.testkit.bench.support.JournalFollower;
import io.everbook.testkit.process.ChildProcess;
import io.everbook.testkit.process.JavaCommand;
import io.everbook.testkit.process.Waiting;

import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicBoolean;

/** A journal reader process that is suspended while it tails the journal. */
final class PausedReader implements AutoCloseable {
    private static final long START_MS = 30_000;
    private final ChildProcess process;

    /**
     * Starts the reader, waits until it tails the journal, and suspends it.
     *
     * @param logs directory of the process's output.
     */
    PausedReader(final Path journal, final Path logs) {
        final AtomicBoolean reads = new AtomicBoolean();
        process = ChildProcess.start("paused-reader", new JavaCommand().flag("-Xmx64m").flag("-XX:+UseSerialGC")
            .of(JournalFollower.class.getName(), journal.toString()), logs, line -> reads.set(true));
        try {
            Waiting.until(reads::get, START_MS, () -> "the reader of the journal to start");
            SystemCommand.run("kill", "-STOP", Long.toString(process.pid()));
        } catch (final RuntimeException e) {
            process.kill();
            throw e;
        }
    }

    /** Fails if the reader has exited. */
    void requireThere() {
        if (!process.isAlive()) {
            throw new EverbookException("the paused reader has exited");
        }
    }

    /** Stops the reader early. */
    void leave() {
        process.kill();
    }

    @Override
    public void close() {
        leave();
    }
}
