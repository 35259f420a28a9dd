package io.everbook.site.protocol;

import io.everbook.api.Epoch;
import io.everbook.client.history.Lineage;
import io.everbook.site.SiteDurability;
import io.everbook.site.generation.Attribution;
import io.everbook.site.generation.Generation;
import io.everbook.site.generation.Origin;
import io.everbook.site.state.DirectoryDisk;
import io.everbook.site.state.SiteDirectory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;

import static io.everbook.site.protocol.LogPosition.START;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

class HistoryTest {
    private static final History MOVED = History.FIRST.withExchangeId(-5).extend(planned(32, 50), 0, List.of());
    private static final History PROMOTED = MOVED.extend(
        new Generation(67, 8, 100, -7, false, true, new Attribution("alice", "Feuer\nlink=1 \u00e4")), 9, List.of());

    @TempDir
    private Path root;
    private SiteDirectory directory;
    private Ports.Disk disk;

    @BeforeEach
    void open() {
        directory = SiteDirectory.open(root);
        disk = new DirectoryDisk(directory, root, SiteDurability.MEMORY_QUORUM);
    }

    @AfterEach
    void close() {
        directory.close();
    }

    @Test
    void shouldTellACopyFromFilesWhoseOwnerWasSetAgain() throws IOException {
        final Path anchor = root.resolve("original.anchor");
        disk.claim();
        final Object changed = Files.getAttribute(anchor, "unix:ctime");
        while (Files.getAttribute(anchor, "unix:ctime").equals(changed)) {
            Files.setOwner(anchor, Files.getOwner(anchor));
        }
        assertThat(disk.isCopy()).isFalse();

        Files.move(Files.copy(anchor, root.resolve("copy")), anchor, StandardCopyOption.REPLACE_EXISTING);
        assertThat(disk.isCopy()).isTrue();
        disk.claim();
        assertThat(disk.isCopy()).isFalse();
    }

    @Test
    void shouldRecogniseTheCopyOfAnEarlierRelease() throws IOException {
        final Path anchor = Files.writeString(root.resolve("original.anchor"), "released");
        disk.write("original", Files.getAttribute(anchor, "unix:ctime").toString());
        assertThat(disk.isCopy()).isFalse();

        disk.write("original", "2026-01-01T00:00:00Z");
        assertThat(disk.isCopy()).isTrue();
    }

    @Test
    void shouldStoreTheAncestryAndTheFileThatOlderBuildsRead() {
        PROMOTED.write(disk);

        assertThat(History.read(disk, "dir")).isEqualTo(PROMOTED);
        assertThat(Generation.read(root)).isEqualTo(PROMOTED.generation());
    }

    @Test
    void shouldStoreTheOriginThatARestoreGivesItAndPassItOn() {
        final Origin embedded = new Origin(7, true);
        MOVED.with(embedded).extend(planned(64, 60), 0, List.of()).write(disk);

        final History read = History.read(disk, "dir");
        assertThat(read.generation().origin()).isEqualTo(embedded);
        assertThat(read.isMoveFrom(MOVED)).isTrue();
    }

    @Test
    void shouldReadAFileThatWasCopiedThroughWindows() throws IOException {
        PROMOTED.write(disk);
        final Path file = root.resolve("history");
        Files.writeString(file, "\ufeff" + Files.readString(file).replace("\n", "\r\n"));

        assertThat(History.read(disk, "dir")).isEqualTo(PROMOTED);
    }

    @Test
    void shouldDeriveTheSameAncestryFromTheDirectoryOfAnOlderBuild() {
        MOVED.generation().write(root);

        assertThat(History.read(disk, "dir")).isEqualTo(MOVED.withExchangeId(0));
    }

    @Test
    void shouldContinueFromAGenerationThatAnOlderBuildEnteredAfterARollback() {
        MOVED.write(disk);
        PROMOTED.generation().write(root);

        final Lineage read = History.read(disk, "dir").lineage();
        assertThat(read.exchangeId()).isEqualTo(-5);
        assertThat(read.relationTo(PROMOTED.lineage())).isEqualTo(Lineage.Relation.SAME);
        assertThat(read.relationTo(MOVED.lineage())).isEqualTo(Lineage.Relation.NEWER);
    }

    @ParameterizedTest
    @CsvSource({"history, is damaged", "generation, does not describe a generation"})
    void shouldNotTakeAnEmptyFileForANewExchange(final String file, final String message) throws IOException {
        Files.createFile(root.resolve(file));

        assertThatThrownBy(() -> History.read(disk, "dir")).hasMessageContaining("dir/" + file + " " + message);
    }

    @ParameterizedTest
    @CsvSource({"0, 49, 1, true", "0, 51, 1, false", "32, 99, 1, true", "32, 100, -7, true", "32, 100, 1, false",
        "32, 101, -7, false", "35, 60, 1, false", "67, 101, 1, true"})
    void shouldContainOnlyWhatEachGenerationKeptOfItsParent(
        final int generation, final long sequence, final long checksum, final boolean contains) {
        assertThat(PROMOTED.contains(new JournalEnd(generation, sequence, checksum, START), Lineage.FIRST))
            .isEqualTo(contains);
    }

    @Test
    void shouldSeeAForkWhateverTheNumbersAreUntilAGenerationReplacesBothBranches() {
        final History stale =
            History.FIRST.extend(new Generation(35, 8, 40, 1, false, true, Attribution.NONE), 10, List.of());
        final History resolved = stale.extend(planned(99, 70), 11, PROMOTED.lineage().links());

        assertThat(stale.lineage().relationTo(PROMOTED.lineage())).isEqualTo(Lineage.Relation.FORK);
        assertThat(stale.lineage().outranks(PROMOTED.lineage())).isTrue();
        assertThat(PROMOTED.lineage().relationTo(resolved.lineage())).isEqualTo(Lineage.Relation.OLDER);
        assertThat(resolved.contains(new JournalEnd(32, 60, 1, START), MOVED.lineage())).isFalse();
        assertThat(resolved.contains(new JournalEnd(35, 60, 1, START), stale.lineage())).isTrue();
    }

    @Test
    void shouldStillReplaceAGenerationThatItHasForgotten() {
        History newest = MOVED;
        for (int count = 2; count < 2 * Lineage.MAX_LINKS; count++) {
            newest = newest.extend(planned(count * Epoch.SITES, count * 50L), 0, List.of());
        }

        assertThat(newest.lineage().links()).hasSize(Lineage.MAX_LINKS);
        assertThat(MOVED.lineage().relationTo(newest.lineage())).isEqualTo(Lineage.Relation.OLDER);
        assertThat(newest.contains(new JournalEnd(32, 60, 1, START), MOVED.lineage())).isTrue();
    }

    private static Generation planned(final int number, final long sequence) {
        return Generation.planned(number, 7, sequence, 3);
    }
}
