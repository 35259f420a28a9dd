package io.everbook.jmh.engine;

import io.everbook.jmh.Defaults;
import io.everbook.journal.BareQueue;
import io.everbook.journal.JournalConfig;
import io.everbook.journal.JournalWriter;
import io.everbook.journal.RecordLayout;
import io.everbook.protocol.RecordHeaderEncoder;
import org.agrona.CloseHelper;
import org.agrona.IoUtil;
import org.agrona.concurrent.UnsafeBuffer;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.Level;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.TearDown;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Compares the append rate of the journal with that of a bare Chronicle Queue for equal record sizes. Each starts in an
 * empty directory under {@code java.io.tmpdir}, which needs a few gigabytes of free space.
 */
public class Records extends Defaults {
    private static final int COMMAND = 96;
    private static final int EVENTS = 160;
    private static final int LENGTH = RecordLayout.length(COMMAND, EVENTS);

    private final UnsafeBuffer record =
        new UnsafeBuffer(ByteBuffer.allocateDirect(LENGTH + RecordLayout.CHECKSUM_LENGTH));
    private final RecordHeaderEncoder header = new RecordHeaderEncoder();
    private Path directory;
    private JournalWriter journal;
    private BareQueue queue;
    private long sequence;

    /** Lays the record out. */
    public Records() {
        header.wrap(record, 0).epoch(1).commandLength(COMMAND).eventsLength(EVENTS).eventCount(2);
    }

    /**
     * Opens the journal and the queue. Each benchmark uses only one of them.
     *
     * @throws IOException if no directory can be made.
     */
    @Setup(Level.Trial)
    public void open() throws IOException {
        directory = Files.createTempDirectory("everbook-records-");
        journal = JournalWriter.open(JournalConfig.builder().directory(directory.resolve("journal")).conclude());
        final Path bare = Files.createDirectory(directory.resolve("queue"));
        queue = BareQueue.open(JournalConfig.builder().directory(bare).conclude());
    }

    /** Deletes the journal and the queue. */
    @TearDown(Level.Trial)
    public void close() {
        CloseHelper.closeAll(journal, queue);
        IoUtil.delete(directory.toFile(), false);
    }

    /** Appends a record to the journal. */
    @Benchmark
    public void journal() {
        sequence++;
        header.sequence(sequence).timeNs(sequence);
        journal.append(record, 0, LENGTH);
    }

    /** Appends a message of the same size to the bare queue. */
    @Benchmark
    public void queue() {
        queue.append(record, 0, LENGTH + RecordLayout.CHECKSUM_LENGTH);
    }
}
