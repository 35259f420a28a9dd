package io.everbook.journal;

import io.everbook.testing.Suite;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;

import static java.nio.file.StandardCopyOption.REPLACE_EXISTING;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/**
 * What people do to a journal's directory: they put files into it, and take some away.
 */
class JournalFolderTest {
    private static final int COUNT = 100;

    @TempDir
    Path directory;

    private final SampleRecords records = new SampleRecords().intervalNs(TimeUnit.MINUTES.toNanos(7));

    /** Names that sort before, among and behind the journal's own, one as a journal of days would have it. */
    @ParameterizedTest
    @ValueSource(strings = {"%s (1).cq4", "%s - Copy.cq4", "Copy of %s.cq4", "backup.cq4", "0.cq4", "20991231F.cq4"})
    @Tag(Suite.MEDIUM)
    void shouldLeaveAloneWhatIsNoneOfItsFiles(final String name) throws IOException {
        records.write(directory, 20);
        final Path own = QueueFiles.cycleFiles(directory).get(0);
        final Path stray = directory.resolve(name.formatted(own.getFileName().toString().replace(".cq4", "")));
        try (JournalWriter writer = JournalWriter.open(SampleRecords.config(directory));
            JournalReader follower = JournalReader.open(directory)) {
            Files.copy(own, stray);
            records.append(writer, 21, COUNT);
            assertThat(records.read(follower, 1)).isEqualTo(COUNT);
        }
        records.write(directory, COUNT + 20);
        try (JournalReader reader = JournalReader.open(directory)) {
            assertThat(records.read(reader, 1)).isEqualTo(COUNT + 20);
        }

        assertThat(QueueFiles.foreignFiles(directory)).containsExactly(stray);
        assertThat(stray).hasSameBinaryContentAs(own);
    }

    @Test
    void shouldMissAFileFromTheMiddleAndGoOnOnceItIsBack() throws IOException {
        records.write(directory, COUNT);
        final List<Path> files = QueueFiles.cycleFiles(directory);
        final Path lost = files.get(5);
        final Path elsewhere = Files.move(lost, directory.resolve("elsewhere"));

        assertThatThrownBy(() -> JournalWriter.open(SampleRecords.config(directory)))
            .isInstanceOf(JournalException.class)
            .hasMessageContaining(files.get(4).getFileName().toString())
            .hasMessageContaining(files.get(6).getFileName().toString())
            .hasMessageContaining("restore it");

        Files.move(elsewhere, lost);
        records.write(directory, COUNT + 1);
    }

    /** Sites write the same records into files of the same names. */
    @Test
    void shouldGoOnWithAFileOfAnotherSitesJournal() throws IOException {
        final Path own = directory.resolve("own");
        final Path others = directory.resolve("others");
        records.write(own, COUNT);
        records.write(others, 50);
        records.write(others, COUNT);
        final Path lost = QueueFiles.cycleFiles(own).get(5);
        Files.copy(others.resolve(lost.getFileName()), lost, REPLACE_EXISTING);

        records.write(own, COUNT + 20);
        try (JournalReader reader = JournalReader.open(own)) {
            assertThat(records.read(reader, 1)).isEqualTo(COUNT + 20);
        }
    }

    @Test
    void shouldRefuseAFileFromAnotherTime() throws IOException {
        records.write(directory, COUNT);
        final List<Path> files = QueueFiles.cycleFiles(directory);
        Files.copy(files.get(2), files.get(5), REPLACE_EXISTING);

        assertThatThrownBy(() -> JournalWriter.open(SampleRecords.config(directory)))
            .isInstanceOf(JournalException.class).hasMessageContaining(files.get(5).getFileName().toString());
    }
}
