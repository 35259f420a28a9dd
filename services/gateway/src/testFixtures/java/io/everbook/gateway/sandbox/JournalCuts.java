package io.everbook.gateway.sandbox;

import io.everbook.api.JournalRecord;
import io.everbook.embedded.EngineFile;
import io.everbook.embedded.EngineStart;
import io.everbook.embedded.JournalReplay;
import io.everbook.engine.EngineConfig;
import io.everbook.engine.EventBuffer;
import io.everbook.engine.MatchingEngine;
import io.everbook.journal.JournalConfig;
import io.everbook.journal.JournalReader;
import io.everbook.journal.JournalWriter;
import io.everbook.journal.RecordLayout;
import io.everbook.journal.RecordView;
import io.everbook.protocol.GenerationStartedEncoder;
import io.everbook.protocol.MessageHeaderEncoder;
import io.everbook.protocol.RecordHeaderEncoder;
import org.agrona.ExpandableArrayBuffer;
import org.agrona.IoUtil;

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
            copy(reader, writer, keptSequence);
            final long firstExecutionId = reader.next().firstExecutionId();
            final MatchingEngine engine = replay(directory, reader, keptSequence);
            final int length = MessageHeaderEncoder.ENCODED_LENGTH + GenerationStartedEncoder.BLOCK_LENGTH;
            final ExpandableArrayBuffer buffer = new ExpandableArrayBuffer(1_024);
            new GenerationStartedEncoder()
                .wrapAndApplyHeader(buffer, RecordLayout.HEADER_LENGTH, new MessageHeaderEncoder())
                .generation(generation).members(1).header().partition(1);
            final EventBuffer events = new EventBuffer();
            engine.apply(keptSequence + 1, engine.timeNs(), 0, buffer, RecordLayout.HEADER_LENGTH, length, events);
            new RecordHeaderEncoder().wrap(buffer, 0).sequence(engine.sequence()).epoch(engine.epoch())
                .timeNs(engine.timeNs()).firstExecutionId(firstExecutionId).commandLength(length)
                .eventsLength(events.eventsLength()).eventCount(events.count());
            buffer.putBytes(
                RecordLayout.length(length, 0), events.buffer(), events.eventsOffset(), events.eventsLength());
            writer.append(buffer, 0, RecordLayout.length(length, events.eventsLength()));
        }
    }

    private static MatchingEngine replay(final Path directory, final JournalReader reader, final long last) {
        final EngineConfig config = EngineFile.read(directory.resolve(EngineFile.NAME)).amongSites();
        final MatchingEngine engine = new EngineStart(config, directory.resolve("snapshots")).earliest(reader);
        reader.seek(1);
        final JournalReplay replay = new JournalReplay(engine, reader, sequence -> false);
        for (long sequence = 1; sequence <= last; sequence++) {
            replay.next(new RecordView());
        }
        return engine;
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

    private static void copy(final JournalReader reader, final JournalWriter writer, final long last) {
        final ExpandableArrayBuffer buffer = new ExpandableArrayBuffer();
        while (reader.nextSequence() <= last) {
            final JournalRecord record = reader.next();
            buffer.putBytes(0, record.buffer(), record.offset(), record.length());
            writer.append(buffer, 0, record.length() - RecordLayout.CHECKSUM_LENGTH);
        }
    }
}
