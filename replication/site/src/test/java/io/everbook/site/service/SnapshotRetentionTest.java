package io.everbook.site.service;

import io.aeron.cluster.ConsensusModule;
import io.aeron.cluster.RecordingLog;
import io.everbook.api.DefineParticipant;
import io.everbook.embedded.SnapshotFile;
import io.everbook.embedded.StopPoints;
import io.everbook.site.SiteConfigTest;
import io.everbook.site.state.SiteDirectory;
import io.everbook.site.state.SiteParts;
import io.everbook.site.state.SiteState;
import org.agrona.CloseHelper;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Path;
import java.util.List;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * A member restarts from its newest log snapshot, so retention must keep an engine snapshot at or before that one.
 */
class SnapshotRetentionTest {
    private static final long MEMBER = 1;
    private static final long STANDBY = 0;

    private SiteDirectory files;
    private SiteRecords records;
    private RecordingLog log;

    @BeforeEach
    void open(@TempDir final Path directory) {
        files = SiteDirectory.open(directory);
        records = SiteRecords.open(SiteConfigTest.load("site.dir", directory.toString()), files,
            SiteParts.real(StopPoints.NONE, status -> { }, System.out), new SiteState(), null);
        log = new RecordingLog(files.cluster().toFile(), true);
        log.appendTerm(0, 0, 0, 1);
    }

    @AfterEach
    void close() {
        CloseHelper.closeAll(log, records, files);
    }

    @Test
    void shouldDeleteNothingThatARestartNeedsWhileLogSnapshotsFail() {
        takeEngineSnapshots(2, MEMBER);
        enterLogSnapshot();

        takeEngineSnapshots(4, MEMBER);
        assertThat(kept()).containsExactly(6L, 5L, 4L, 3L, 2L);

        enterLogSnapshot();
        takeEngineSnapshots(1, MEMBER);
        assertThat(kept()).containsExactly(7L, 6L, 5L);
    }

    @Test
    void shouldDeleteNothingBeforeTheFirstLogSnapshot() {
        takeEngineSnapshots(4, MEMBER);

        assertThat(kept()).containsExactly(4L, 3L, 2L, 1L);
    }

    @Test
    void shouldIgnoreTheLogOfAFormerMemberOnAStandby() {
        takeEngineSnapshots(4, STANDBY);

        assertThat(kept()).containsExactly(4L, 3L, 2L);
    }

    private void takeEngineSnapshots(final int count, final long nextConnection) {
        final UnsafeBuffer command = new UnsafeBuffer(new byte[256]);
        final int length = new DefineParticipant().participant(2).encode(command, 0, records.partition(), 1, 1, 0);
        for (int i = 0; i < count; i++) {
            final long timeAndPosition = 1_000 * (records.sequence() + 1);
            records.process(timeAndPosition, timeAndPosition, 1, command, 0, length);
            records.snapshotBeside(timeAndPosition, nextConnection).join();
        }
    }

    private void enterLogSnapshot() {
        final long timeAndPosition = 1_000 * records.sequence();
        log.appendSnapshot(1, 0, 0, timeAndPosition, timeAndPosition, 0);
        log.appendSnapshot(2, 0, 0, timeAndPosition, timeAndPosition, ConsensusModule.Configuration.SERVICE_ID);
    }

    private List<Long> kept() {
        return SnapshotFile.list(files.snapshots()).stream().map(SnapshotFile::sequenceOf).toList();
    }
}
