package io.everbook.gateway.sandbox;

import io.everbook.api.Epoch;
import io.everbook.api.JournalRecord;
import io.everbook.journal.JournalConfig;
import io.everbook.journal.JournalReader;
import io.everbook.journal.JournalWriter;
import io.everbook.journal.RecordLayout;
import io.everbook.protocol.GenerationStartedEncoder;
import io.everbook.protocol.MessageHeaderEncoder;
import io.everbook.protocol.RecordHeaderEncoder;
import org.agrona.ExpandableArrayBuffer;
import org.agrona.IoUtil;
import org.agrona.concurrent.UnsafeBuffer;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Changes a closed exchange's journal as retention or a promotion does.
 */
public final class JournalCuts {
    private JournalCuts() {
    }

    /** Deletes the records before a sequence. */
    public static void removeBefore(final Path directory, final long first) throws IOException {
        try (JournalReader reader = moveAside(directory); JournalWriter writer = create(directory)) {
            reader.seek(first);
            writer.beginAt(first, reader.chain());
            copy(reader, writer, reader.lastSequence());
        }
    }

    /** Keeps the records up to a sequence, and appends the first record of an unplanned generation. */
    public static void promote(final Path directory, final long keptSequence, final int generation)
        throws IOException {
        IoUtil.delete(directory.resolve("snapshots").toFile(), true);
        try (JournalReader reader = moveAside(directory); JournalWriter writer = create(directory)) {
            final long keptNs = copy(reader, writer, keptSequence);
            final JournalRecord record = reader.next();
            final int length = MessageHeaderEncoder.ENCODED_LENGTH + GenerationStartedEncoder.BLOCK_LENGTH;
            final UnsafeBuffer buffer = new UnsafeBuffer(new byte[1_024]);
            new RecordHeaderEncoder().wrap(buffer, 0).sequence(record.sequence()).epoch(Epoch.of(generation, 0))
                .timeNs(keptNs).firstExecutionId(record.firstExecutionId()).commandLength(length);
            new GenerationStartedEncoder()
                .wrapAndApplyHeader(buffer, RecordLayout.HEADER_LENGTH, new MessageHeaderEncoder())
                .generation(generation).members(1).header().partition(1);
            writer.append(buffer, 0, RecordLayout.length(length, 0));
        }
    }

    /** Deletes the records after a sequence, as a power cut does. */
    public static void removeAfter(final Path directory, final long last) throws IOException {
        IoUtil.delete(directory.resolve("snapshots").toFile(), true);
        try (JournalReader reader = moveAside(directory); JournalWriter writer = create(directory)) {
            copy(reader, writer, last);
        }
    }

    private static JournalReader moveAside(final Path directory) throws IOException {
        IoUtil.delete(directory.resolve("old-journal").toFile(), true);
        return JournalReader.open(Files.move(directory.resolve("journal"), directory.resolve("old-journal")));
    }

    private static JournalWriter create(final Path directory) {
        return JournalWriter.open(JournalConfig.builder().directory(directory.resolve("journal")).conclude());
    }

    /** Returns the time of the last record that was copied. */
    private static long copy(final JournalReader reader, final JournalWriter writer, final long last) {
        final ExpandableArrayBuffer buffer = new ExpandableArrayBuffer();
        long timeNs = 0;
        while (reader.nextSequence() <= last) {
            final JournalRecord record = reader.next();
            buffer.putBytes(0, record.buffer(), record.offset(), record.length());
            writer.append(buffer, 0, record.length() - RecordLayout.CHECKSUM_LENGTH);
            timeNs = record.timeNs();
        }
        return timeNs;
    }
}
