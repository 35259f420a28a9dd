package io.everbook.testkit.bench.journal;

import io.everbook.journal.JournalWriter;
import io.everbook.testkit.process.ChildProcess;
import io.everbook.testkit.process.JavaCommand;
import io.everbook.testkit.process.Waiting;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * A process that appends to a journal at full speed, so that readers can be measured against an active writer. It exits
 * when its standard input closes.
 */
public final class BusyWriter {
    private static final int PIECE = 1_000;
    private static final long START_MS = 30_000;

    private BusyWriter() {
    }

    /**
     * Starts the process and waits until it is writing.
     *
     * @param records the number of existing records.
     * @param recordsAFile how many of them a file holds.
     * @param logs directory of the process's output.
     */
    static ChildProcess start(final Path journal, final long records, final long recordsAFile, final Path logs) {
        final AtomicBoolean writes = new AtomicBoolean();
        final ChildProcess process = ChildProcess.start("writer", new JavaCommand().of(BusyWriter.class.getName(),
            journal.toString(), Long.toString(records), Long.toString(recordsAFile)), logs, line -> writes.set(true));
        try {
            Waiting.until(writes::get, START_MS, () -> "the writer of the journal to start");
            return process;
        } catch (final RuntimeException e) {
            process.kill();
            throw e;
        }
    }

    /**
     * Runs the writer.
     *
     * @param args the directory, the number of existing records, and the records per file.
     * @throws IOException if standard input cannot be read.
     */
    public static void main(final String[] args) throws IOException {
        final GrownJournal more = GrownJournal.behind(Long.parseLong(args[1]), Long.parseLong(args[2]));
        final Thread writing = new Thread(() -> write(Path.of(args[0]), more), "writer");
        writing.setDaemon(true);
        writing.start();
        System.in.transferTo(OutputStream.nullOutputStream());
        Runtime.getRuntime().halt(0);
    }

    private static void write(final Path journal, final GrownJournal more) {
        try (JournalWriter writer = JournalWriter.open(GrownJournal.config(journal, 2))) {
            more.append(writer, PIECE);
            System.out.println("WRITING");
            while (!Thread.interrupted()) {
                more.append(writer, PIECE);
            }
        }
    }
}
