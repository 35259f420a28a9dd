package io.everbook.site;

import io.everbook.api.Command;
import io.everbook.api.CommandBatchWriter;
import io.everbook.api.DefineParticipant;
import io.everbook.api.DefineSession;
import io.everbook.api.EventDispatcher;
import io.everbook.api.EventListener;
import io.everbook.embedded.StopPoint;
import io.everbook.embedded.StopPoints;
import io.everbook.engine.Genesis;
import io.everbook.journal.JournalReader;
import io.everbook.journal.RecordView;
import io.everbook.protocol.CommandRefusedDecoder;
import io.everbook.protocol.LogonEncoder;
import io.everbook.protocol.MessageHeaderEncoder;
import io.everbook.protocol.Reason;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * A site takes the commands of one message as if each had come alone.
 */
class CommandBatchesTest {
    private static final int PARTITION = 1;
    /** A term, two connections and a report came before. */
    private static final int FIRST = 5;

    private final CommandBatchWriter batch = new CommandBatchWriter(PARTITION);
    private final UnsafeBuffer command = new UnsafeBuffer(new byte[Command.MAX_ENCODED_LENGTH]);
    @TempDir
    private Path directory;

    @Test
    void shouldMakeARecordOfEachCommandWithTheMessagesPosition() {
        try (LoneLeader site = lead(directory, StopPoints.NONE)) {
            bringDefinitions(site);
            assertThat(site.halts).isEmpty();
            assertThat(site.egress).as("messages").hasSize(1);
        }

        assertThat(records(directory)).extracting(each -> each.position)
            .containsExactly(0L, 0L, 0L, 0L, 1_000L, 1_000L, 1_000L, 1_000L, 1_000L);
        assertThat(records(directory)).extracting(each -> each.events).containsExactly(0, 0, 1, 0, 1, 1, 1, 1, 1);
    }

    @Test
    void shouldDecideEachAsIfItHadComeAlone(@TempDir final Path other) {
        try (LoneLeader site = lead(directory, StopPoints.NONE); LoneLeader alone = lead(other, StopPoints.NONE)) {
            bringDefinitions(site);
            definitions().forEach(each -> alone.bring(new UnsafeBuffer(each), 0, each.length));
        }

        assertThat(records(directory)).extracting(each -> each.command)
            .containsExactlyElementsOf(records(other).stream().map(each -> each.command).toList());
        assertThat(records(directory)).extracting(each -> each.events)
            .containsExactlyElementsOf(records(other).stream().map(each -> each.events).toList());
    }

    @Test
    void shouldRefuseAMessageWhoseFramesAreWrongAsOneCommand() {
        final List<Reason> reasons = new ArrayList<>();
        try (LoneLeader site = lead(directory, StopPoints.NONE)) {
            definitions().forEach(each -> batch.add(new UnsafeBuffer(each), 0, each.length));
            site.bring(batch.buffer(), 0, batch.length() - 1);
            assertThat(site.halts).isEmpty();
            site.egress.forEach(message -> new EventDispatcher().dispatch(
                new UnsafeBuffer(message), 0, new EventListener() {
                    @Override
                    public void onCommandRefused(final CommandRefusedDecoder event) {
                        reasons.add(event.reason());
                    }
                }));
        }

        assertThat(reasons).containsExactly(Reason.UNKNOWN_TEMPLATE);
        assertThat(records(directory)).hasSize(FIRST);
    }

    /** The log brings the whole message again; what the journal holds of it is compared, and the rest appended. */
    @ParameterizedTest
    @EnumSource(names = {"BEFORE_APPEND", "AFTER_APPEND", "AFTER_COMMIT_BEFORE_EGRESS"})
    void shouldGoOnInTheMiddleOfAMessageWhereItEnded(final StopPoint where, @TempDir final Path other) {
        try (LoneLeader whole = lead(other, StopPoints.NONE)) {
            bringDefinitions(whole);
        }
        final long when = FIRST + 3;
        try (LoneLeader site = lead(directory, (point, sequence) -> {
            if (point == where && sequence == when) {
                throw new IllegalStateException("told to end here");
            }
        })) {
            bringDefinitions(site);
            assertThat(site.halts).isNotEmpty();
        }
        assertThat(records(directory)).hasSize((int) when - (where == StopPoint.BEFORE_APPEND ? 1 : 0));

        try (LoneLeader site = lead(directory, StopPoints.NONE)) {
            bringDefinitions(site);
            assertThat(site.halts).isEmpty();
        }
        assertThat(records(directory)).isEqualTo(records(other));
    }

    private static LoneLeader lead(final Path directory, final StopPoints stopPoints) {
        return new LoneLeader(directory, Genesis.OPERATOR_PARTICIPANT, stopPoints);
    }

    private void bringDefinitions(final LoneLeader site) {
        batch.clear();
        definitions().forEach(each -> assertThat(batch.add(new UnsafeBuffer(each), 0, each.length)).isTrue());
        site.bring(batch.buffer(), batch.offset(), batch.length());
    }

    /** A logon, two commands with something that is none between them, and one that is rejected. */
    private List<byte[]> definitions() {
        command.setMemory(0, command.capacity(), (byte) 0);
        new LogonEncoder().wrapAndApplyHeader(command, 0, new MessageHeaderEncoder())
            .header().session(Genesis.OPERATOR_SESSION).partition(PARTITION);
        final byte[] logon = bytes(MessageHeaderEncoder.ENCODED_LENGTH + LogonEncoder.BLOCK_LENGTH);
        final DefineParticipant participant = new DefineParticipant().participant(2);
        return List.of(logon, encode(participant, 1), new byte[] {1, 2, 3},
            encode(new DefineSession().newSession(10).participant(2).window(64), 2), encode(participant, 3));
    }

    private byte[] encode(final Command<?> define, final long number) {
        return bytes(define.encode(command, 0, PARTITION, Genesis.OPERATOR_SESSION, number, 0));
    }

    private byte[] bytes(final int length) {
        final byte[] bytes = new byte[length];
        command.getBytes(0, bytes);
        return bytes;
    }

    private static List<Kept> records(final Path site) {
        final List<Kept> records = new ArrayList<>();
        final RecordView record = new RecordView();
        try (JournalReader reader = JournalReader.open(site.resolve("journal"))) {
            while (reader.next(record)) {
                final byte[] command = new byte[record.commandLength()];
                record.buffer().getBytes(record.commandOffset(), command);
                records.add(new Kept(
                    record.checksum(), record.logPosition(), record.eventCount(), new UnsafeBuffer(command)));
            }
        }
        return records;
    }

    private record Kept(long checksum, long position, int events, UnsafeBuffer command) {
    }
}
