package io.everbook.embedded;

import io.everbook.engine.EngineConfig;
import io.everbook.engine.MatchingEngine;
import io.everbook.journal.JournalConfig;
import io.everbook.journal.JournalReader;
import io.everbook.journal.JournalWriter;
import io.everbook.journal.RecordView;
import io.everbook.protocol.RecordHeaderDecoder;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.Map;

import static io.everbook.engine.MatchingEngine.LOGIC_VERSION;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/** The comparison of computed records with stored ones. */
class CommandPipelineTest {
    private static final int MOST_INLINED_BYTES = 325;
    private static final long TIME_NS = 1_000;
    private static final long POSITION = 64;

    @TempDir
    private Path directory;
    private final LogCommands commands = new LogCommands(new UnsafeBuffer(new byte[256]), 1);

    @Test
    void shouldDistinguishAnotherCommandFromAnotherResult() {
        try (JournalWriter journal = journal()) {
            process(journal, TIME_NS, POSITION, 0, commands.opened(1, 1));
            process(journal, TIME_NS, POSITION, 0, commands.opened(1, 1));

            assertAhead(journal, 96, 0, commands.opened(1, 1), "logPosition recorded 64, computed 96");
            assertAhead(journal, POSITION, 5, commands.opened(1, 1), "connection recorded 0, computed 5");
            assertAhead(journal, POSITION, 0, commands.timeAdvanced(), "commandLength recorded");
            assertAhead(journal, POSITION, 0, commands.opened(2, 1), "recorded 1, computed 2");
            assertThatThrownBy(() -> process(journal, 1_001, POSITION, 0, commands.opened(1, 1)))
                .hasMessageContainingAll("the replay diverged", "timeNs recorded 1000, computed 1001");
        }
    }

    @Test
    void shouldNameEachPartOfAResultThatDiffers() {
        try (JournalWriter journal = journal();
             CommandPipeline pipeline = new CommandPipeline(engine(), 0, journal, StopPoints.NONE)) {
            pipeline.process(TIME_NS, POSITION, 0, commands.buffer(), 0, commands.opened(1, 1));
            pipeline.process(TIME_NS, POSITION, 1, commands.buffer(), 0, commands.logon(1));
        }

        assertThat(differenceWithFlippedByte(-1)).as("the checksum is not a result").isNull();
        Map.of(
            RecordHeaderDecoder.epochEncodingOffset(), "epoch recorded",
            RecordHeaderDecoder.firstExecutionIdEncodingOffset(), "firstExecutionId recorded",
            RecordHeaderDecoder.eventCountEncodingOffset(), "eventCount recorded 0, computed 1",
            RecordHeaderDecoder.reservedEncodingOffset(), "reserved recorded 1, computed 0",
            RecordHeaderDecoder.eventsLengthEncodingOffset(), "eventsLength recorded",
            -Long.BYTES - 1, "event 1 of template 100, byte")
            .forEach((offset, text) -> assertThat(differenceWithFlippedByte(offset)).startsWith(text));
    }

    /** Replays the second record with one bit flipped. A negative offset counts from the end. */
    private String differenceWithFlippedByte(final int offset) {
        final CheckedEngine engine = new CheckedEngine(engine());
        final RecordView record = new RecordView();
        try (JournalReader reader = JournalReader.open(directory)) {
            reader.next(record);
            assertThat(engine.replay(record, false)).isNull();
            reader.next(record);
            final byte[] bytes = new byte[record.length()];
            record.buffer().getBytes(0, bytes);
            bytes[Math.floorMod(offset, bytes.length)] ^= 1;
            record.wrap(new UnsafeBuffer(bytes), 0, bytes.length);
            return engine.replay(record, false);
        }
    }

    @Test
    void shouldBePaddedByTheBuildSoThatItsStepsAreNotInlined() throws IOException {
        try (InputStream compiled = CommandPipeline.class.getResourceAsStream("CommandPipeline.class")) {
            assertThat(compiled.readAllBytes()).containsSequence(new byte[MOST_INLINED_BYTES]);
        }
    }

    private void assertAhead(
        final JournalWriter journal, final long position, final long connection, final int length, final String text) {
        assertThatThrownBy(() -> process(journal, TIME_NS, position, connection, length))
            .isInstanceOf(DivergenceException.class).hasMessageContainingAll("the journal is ahead of the log", text);
    }

    /** Processes the first command with a new engine. */
    private void process(
        final JournalWriter journal, final long timeNs, final long position, final long connection, final int length) {
        try (CommandPipeline pipeline = new CommandPipeline(engine(), 0, journal, StopPoints.NONE)) {
            pipeline.process(timeNs, position, connection, commands.buffer(), 0, length);
        }
    }

    private JournalWriter journal() {
        return JournalWriter.open(JournalConfig.builder().directory(directory).blockSize(1 << 22).conclude());
    }

    private static MatchingEngine engine() {
        return MatchingEngine.create(EngineConfig.builder().logicVersion(LOGIC_VERSION).maxOrders(1 << 10).conclude());
    }
}
