package io.everbook.journal;

import io.everbook.api.ChangeLogicVersion;
import io.everbook.api.DefineParticipant;
import io.everbook.api.EventListener;
import io.everbook.api.JournalRecord;
import io.everbook.api.NewOrder;
import io.everbook.api.TradingSession;
import io.everbook.embedded.EmbeddedConfig;
import io.everbook.embedded.EmbeddedExchange;
import io.everbook.engine.EngineConfig;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

class CompactJournalTest {
    private static final int COUNT = 20_000;

    @TempDir
    Path directory;

    private final SampleRecords records = new SampleRecords().compact();

    @Test
    void shouldReadSeekAndSearchMixedFormatsAcrossBlocksAndFiles() {
        records.intervalNs(TimeUnit.MILLISECONDS.toNanos(200)).write(directory, COUNT / 2);
        records.write(directory, COUNT);

        assertThat(formats(directory)).contains("12", "21");
        try (JournalReader reader = JournalReader.open(directory)) {
            assertThat(reader.lastSequence()).isEqualTo(COUNT);
            assertThat(records.read(reader, 1)).isEqualTo(COUNT);
            for (long sequence = COUNT; sequence > 0; sequence -= 997) {
                assertThat(reader.seekTime(records.timeNs(sequence))).isEqualTo(sequence);
                assertThat(reader.seekExecution(sequence)).isEqualTo(sequence);
                assertThat(reader.next().sequence()).isEqualTo(sequence);
            }
        }
    }

    @Test
    void shouldStartCompactingWithTheRecordThatRaisesTheLogicVersionToSeven() throws IOException {
        final Path journal = directory.resolve("journal");
        try (EmbeddedExchange exchange = atVersionSix()) {
            final TradingSession operator = exchange.logon(1, new EventListener() { });
            operator.submit(new ChangeLogicVersion().logicVersion(8));
            assertThat(formats(journal)).matches("1+");

            operator.submit(new ChangeLogicVersion().logicVersion(7));
            assertThat(formats(journal)).matches("1+2");
        }
        try (EmbeddedExchange exchange = atVersionSix()) {
            exchange.logon(1, new EventListener() { });
        }
        assertThat(formats(journal)).matches("1+22+");
    }

    @Test
    void shouldKeepTheFormatsInCopiesAndInAnInterruptedStream() throws IOException {
        final Path journal = directory.resolve("journal");
        final long raised;
        try (EmbeddedExchange exchange = atVersionSix()) {
            final TradingSession operator = exchange.logon(1, new EventListener() { });
            operator.submit(new ChangeLogicVersion().logicVersion(7));
            raised = exchange.sequence();
            operator.submit(new DefineParticipant().participant(2));
            for (int version = 8; version <= 9; version++) {
                operator.submit(new ChangeLogicVersion().logicVersion(version));
                operator.submit(new NewOrder().instrument(1).limit(1).quantity(1));
            }
        }
        final String formats = formats(journal);
        assertThat(formats).as("format 3 only at version 9").matches("1+2+3");

        JournalCut.copy(journal, formats.length(), directory.resolve("copy"));
        stream(journal, directory.resolve("streamed"), raised);
        stream(journal, directory.resolve("streamed"), formats.length());

        assertThat(formats(directory.resolve("copy"))).isEqualTo(formats);
        assertThat(formats(directory.resolve("streamed"))).isEqualTo(formats);
    }

    @ParameterizedTest
    @CsvSource({"22, 2, 'has format 4, but this build reads formats 1 to 3'", "22, 3, do not add up",
        "24, 8, do not add up", "8, 1, the checksum is"})
    void shouldLocateDamage(final int offset, final int bits, final String message) throws IOException {
        records.write(directory, 10);
        final Path file = QueueFiles.cycleFiles(directory).get(0);
        final long position = CycleScanTest.offset(file, 5);
        try (RandomAccessFile bytes = new RandomAccessFile(file.toFile(), "rw")) {
            bytes.seek(position + offset);
            final int old = bytes.read();
            bytes.seek(position + offset);
            bytes.write(old ^ bits);
        }

        try (JournalReader reader = JournalReader.open(directory)) {
            assertThatThrownBy(() -> records.read(reader, 1)).hasMessageContaining(message)
                .isInstanceOfSatisfying(JournalException.class,
                    e -> assertThat(List.of(e.sequence(), e.offset())).containsExactly(5L, position));
        }
    }

    @Test
    void shouldNotMistakeAFileOfCompactRecordsForAnEmptyOne() {
        records.write(directory, 1);

        assertThat(formats(directory)).isEqualTo("2");
        assertThat(EmptyCycleFile.test(QueueFiles.cycleFiles(directory).get(0), 0)).isFalse();
    }

    private EmbeddedExchange atVersionSix() throws IOException {
        final EngineConfig engine = EngineConfig.builder().maxOrders(1 << 12).logicVersion(6).conclude();
        Files.writeString(directory.resolve("engine.config"), engine.canonical());
        return EmbeddedExchange.open(EmbeddedConfig.builder().directory(directory).engine(engine).conclude());
    }

    private static void stream(final Path from, final Path to, final long last) {
        try (JournalReader reader = JournalReader.open(from);
            JournalWriter writer = JournalWriter.open(SampleRecords.config(to))) {
            final StreamedRecords stream = new StreamedRecords(writer, "a peer");
            reader.seek(writer.lastSequence() + 1);
            while (writer.lastSequence() < last) {
                final JournalRecord record = reader.next();
                stream.onPart(record.buffer(), record.offset(), record.length());
            }
        }
    }

    /** Returns one digit per record. */
    private static String formats(final Path journal) {
        final StringBuilder formats = new StringBuilder();
        try (JournalReader reader = JournalReader.open(journal)) {
            final RecordView record = new RecordView();
            while (reader.next(record)) {
                formats.append(record.storedFormat());
            }
        }
        return formats.toString();
    }
}
