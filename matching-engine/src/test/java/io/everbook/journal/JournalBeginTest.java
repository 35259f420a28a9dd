package io.everbook.journal;

import io.everbook.api.EverbookException;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/**
 * A journal that begins with another record than the first of all.
 */
class JournalBeginTest {
    private static final long FIRST = 101;

    @TempDir
    Path root;

    private final SampleRecords records = new SampleRecords();
    private Path journal;
    private long chain;

    @BeforeEach
    void writeWhatComesBefore() {
        journal = root.resolve("journal");
        try (JournalWriter writer = JournalWriter.open(SampleRecords.config(root.resolve("other")))) {
            records.append(writer, 1, FIRST - 1);
            chain = writer.chain();
        }
    }

    @Test
    void shouldBeReadFromThereAndVerified() {
        try (JournalWriter writer = JournalWriter.open(SampleRecords.config(journal));
            JournalReader early = JournalReader.open(journal)) {
            assertThat(early.lastSequence()).isZero();
            writer.beginAt(FIRST, chain);
            records.append(writer, FIRST, 200);
        }
        try (JournalReader reader = JournalReader.open(journal)) {
            assertThat(reader.firstSequence()).isEqualTo(FIRST);
            assertThat(reader.chain()).isEqualTo(chain);
            assertThat(records.read(reader, FIRST)).isEqualTo(200);
            assertThatThrownBy(() -> reader.seek(1)).isInstanceOf(RecordsRemovedException.class);
        }
        records.write(journal, 210);
    }

    @Test
    void shouldBeginThereThoughItWasClosedBeforeTheFirstRecord() {
        try (JournalWriter writer = JournalWriter.open(SampleRecords.config(journal))) {
            writer.beginAt(FIRST, chain);
        }
        try (JournalReader reader = JournalReader.open(journal);
            JournalWriter writer = JournalWriter.open(SampleRecords.config(journal))) {
            assertThat(writer.lastSequence()).isEqualTo(FIRST - 1);
            assertThat(writer.chain()).isEqualTo(chain);
            records.append(writer, FIRST, 110);
            assertThat(records.read(reader, FIRST)).isEqualTo(110);
        }
    }

    @Test
    void shouldBeginThereAfterAPowerCut() throws IOException {
        final JournalWriter cut = JournalWriter.open(JournalConfig.builder().directory(journal).bootId(1).conclude());
        cut.beginAt(FIRST, chain);
        cut.close();
        Files.writeString(journal.resolve(WriterRun.FILE_NAME), "1"); // A power cut leaves the writer's boot id behind.
        try (JournalWriter writer =
            JournalWriter.open(JournalConfig.builder().directory(journal).bootId(2).conclude())) {
            assertThat(writer.lastSequence()).isEqualTo(FIRST - 1);
            assertThat(writer.chain()).isEqualTo(chain);
            records.append(writer, FIRST, 110);
        }
        try (JournalReader reader = JournalReader.open(journal)) {
            assertThat(records.read(reader, FIRST)).isEqualTo(110);
        }
    }

    @Test
    void shouldNotLoseRecordsToABeginning() {
        records.write(journal, 5);
        try (JournalWriter writer = JournalWriter.open(SampleRecords.config(journal))) {
            assertThatThrownBy(() -> writer.beginAt(FIRST, chain)).isInstanceOf(EverbookException.class)
                .hasMessageContaining("its last sequence is 5");
        }
    }

    @Test
    void shouldMissWhatWasForcedBehindTheBeginning() throws IOException {
        try (JournalWriter writer = JournalWriter.open(SampleRecords.config(journal))) {
            writer.beginAt(FIRST, chain);
            records.append(writer, FIRST, 110);
        }
        for (final Path file : QueueFiles.cycleFiles(journal)) {
            Files.delete(file);
        }
        assertThatThrownBy(() -> JournalWriter.open(SampleRecords.config(journal)))
            .isInstanceOf(EverbookException.class).hasMessageContaining("was synced to disk up to sequence 110");
    }

    @Test
    void shouldKeepAFileAMinute() {
        final SampleRecords quick = new SampleRecords().intervalNs(TimeUnit.SECONDS.toNanos(20));
        try (JournalWriter writer = JournalWriter.open(
            JournalConfig.builder().directory(journal).cycle(JournalCycle.MINUTELY).conclude())) {
            quick.append(writer, 1, 30);
        }
        assertThat(QueueFiles.cycleFiles(journal)).hasSizeBetween(10, 11);
        try (JournalReader reader = JournalReader.open(journal)) {
            reader.seek(17);
            assertThat(quick.read(reader, 17)).isEqualTo(30);
        }
        quick.write(journal, 40);
    }
}
