package io.everbook.site.state;

import io.aeron.cluster.RecordingLog;
import io.everbook.api.EverbookException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Arrays;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

class SiteDirectoryTest {
    @TempDir
    private Path root;

    @Test
    void shouldRemoveTheMarksOfAKilledProcessAndNothingElse() throws IOException {
        Files.createDirectories(root.resolve("archive"));
        Files.createDirectories(root.resolve("cluster"));
        for (final String name : new String[] {"archive/archive-mark.dat", "archive/archive.catalog",
            "cluster/cluster-mark.dat", "cluster/cluster-mark-service-0.dat", "cluster/node-state.dat",
            "cluster/recording.log"}) {
            Files.createFile(root.resolve(name));
        }

        SiteDirectory.open(root).close();

        assertThat(root.resolve("archive")).isDirectoryContaining("glob:**.catalog");
        assertThat(root.resolve("archive").toFile().list()).containsExactly("archive.catalog");
        assertThat(root.resolve("cluster").toFile().list())
            .containsExactlyInAnyOrder("node-state.dat", "recording.log");
    }

    @Test
    @EnabledOnOs(value = OS.LINUX, disabledReason = "it reads /proc")
    void shouldStayLockedWhileItRecordsACleanStop() throws IOException {
        try (SiteDirectory directory = SiteDirectory.open(root)) {
            directory.markStopped();

            assertThat(Files.readString(Path.of("/proc/locks")))
                .contains(":" + Files.getAttribute(root.resolve("site.lock"), "unix:ino") + " ");
        }
    }

    /** The dangling link stands for missing permissions, which would not stop a test that runs as root. */
    @Test
    void shouldRecordACleanStopOnAMountPointWhoseLostAndFoundIsUnreadable() throws IOException {
        Files.createSymbolicLink(root.resolve("lost+found"), root.resolve("unreadable"));
        Files.createFile(root.resolve("running"));

        try (SiteDirectory directory = SiteDirectory.open(root)) {
            directory.markStopped();
        }

        assertThat(root.resolve("running")).doesNotExist();
    }

    @Test
    void shouldKeepANewDirectoryToItsOwner() throws IOException {
        final Path site = root.resolve("new/site");

        SiteDirectory.open(site).close();

        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(site))).isEqualTo("rwx------");
    }

    @Test
    void shouldBeFreshWhereAPowerCutLeftAnEmptyRecordingLog() throws IOException {
        Files.createDirectories(root.resolve("cluster"));
        final Path recordingLog = Files.createFile(root.resolve("cluster/recording.log"));
        assertThat(isFresh()).isTrue();
        Files.writeString(recordingLog, "a term");
        assertThat(isFresh()).isFalse();
    }

    /** Of Aeron's own writing, with the rest of a page in zeros. */
    @Test
    void shouldCutOffWhatAPowerCutLeftBehindTheRecordingLog() throws IOException {
        final Path cluster = Files.createDirectories(root.resolve("cluster"));
        try (RecordingLog log = new RecordingLog(cluster.toFile(), true)) {
            log.appendTerm(0, 0, 0, 1_000);
            log.appendTerm(0, 1, 4_096, 2_000);
        }
        final Path file = cluster.resolve(RecordingLog.RECORDING_LOG_FILE_NAME);
        final byte[] entries = Files.readAllBytes(file);
        Files.write(file, Arrays.copyOf(entries, 4_096));

        SiteDirectory.open(root).close();

        assertThat(file).hasBinaryContent(entries);
        Files.write(file, new byte[4_096]);
        assertThat(isFresh()).isTrue();
    }

    private boolean isFresh() {
        try (SiteDirectory directory = SiteDirectory.open(root)) {
            return directory.isFresh();
        }
    }

    @Test
    void shouldBeUsedByOneAtATime() {
        final SiteDirectory first = SiteDirectory.open(root);

        assertThatThrownBy(() -> SiteDirectory.open(root))
            .isInstanceOf(EverbookException.class)
            .hasMessageContaining("in use by process " + ProcessHandle.current().pid());

        first.close();
        SiteDirectory.open(root).close();
    }

    @Test
    void shouldKnowThatTheMachineWentDownUnderTheSite() {
        assertThat(runOnBoot("first", false)).isFalse();
        assertThat(runOnBoot("first", false)).isFalse();
        assertThat(runOnBoot("second", true)).isTrue();
        assertThat(runOnBoot("third", true)).isFalse();
    }

    @Test
    void shouldTakeEveryCrashForAPowerCutWithoutABootId() {
        assertThat(runOnBoot("", false)).isFalse();
        assertThat(runOnBoot("", true)).isTrue();
        assertThat(runOnBoot("", true)).isFalse();
    }

    @Test
    void shouldRememberTheDurabilityOfTheLastRun() {
        for (final boolean isSynced : new boolean[] {true, false, false, true}) {
            try (SiteDirectory directory = SiteDirectory.open(root, "first")) {
                directory.markSynced(isSynced);
            }
            try (SiteDirectory directory = SiteDirectory.open(root, "second")) {
                assertThat(directory.ranUnsynced()).isEqualTo(!isSynced);
            }
        }
    }

    private boolean runOnBoot(final String bootId, final boolean cleanStop) {
        try (SiteDirectory directory = SiteDirectory.open(root, bootId)) {
            final boolean rebooted = directory.rebootedWithoutStop();
            directory.markRunning();
            if (cleanStop) {
                directory.markStopped();
            }
            return rebooted;
        }
    }
}
