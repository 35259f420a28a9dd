package io.everbook.site.aeron.log;

import io.aeron.Publication;
import io.aeron.archive.Archive;
import io.aeron.archive.ArchiveThreadingMode;
import io.aeron.archive.client.AeronArchive;
import io.aeron.archive.codecs.PurgeRecordingRequestDecoder;
import io.aeron.cluster.ConsensusModule;
import io.aeron.cluster.RecordingLog;
import io.aeron.driver.MediaDriver;
import io.aeron.driver.ThreadingMode;
import io.everbook.site.Deadline;
import io.everbook.site.state.DeletedLog;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.LongSupplier;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

class LogPurgeTest {
    private static final int PURGED_EARLIER = 50;

    private final AtomicInteger purges = new AtomicInteger();

    @TempDir
    private Path directory;

    @Test
    void shouldPurgeOnlySnapshotsThatTheArchiveStillHas() throws IOException {
        final int keep = 3;
        try (MediaDriver driver = MediaDriver.launch(new MediaDriver.Context().threadingMode(ThreadingMode.SHARED)
            .aeronDirectoryName(directory.resolve("aeron").toString()).ipcTermBufferLength(1 << 16));
            Archive server = launchArchive(driver);
            AeronArchive archive = AeronArchive.connect(new AeronArchive.Context()
                .aeronDirectoryName(server.context().aeronDirectoryName())
                .controlRequestChannel("aeron:ipc").controlResponseChannel("aeron:ipc"));
            RecordingLog log = new RecordingLog(Files.createDirectory(directory.resolve("cluster")).toFile(), true)) {
            log.appendTerm(record(archive), 0, 0, 1);
            for (int i = 0; i <= PURGED_EARLIER + keep; i++) {
                log.appendSnapshot(i < PURGED_EARLIER ? 1_000 + i : record(archive), 0, 0, 32L * (i + 1), i,
                    ConsensusModule.Configuration.SERVICE_ID);
            }

            new LogPurge(directory, keep, new DeletedLog()).run(archive);
            new LogPurge(directory, keep, new DeletedLog()).run(archive);

            assertThat(purges).hasValue(1);
            assertThatThrownBy(() -> archive.getStartPosition(1)).hasMessageContaining("unknown recording");
        }
    }

    private Archive launchArchive(final MediaDriver driver) {
        return Archive.launch(new Archive.Context().aeronDirectoryName(driver.aeronDirectoryName())
            .archiveDir(directory.resolve("archive").toFile()).threadingMode(ArchiveThreadingMode.SHARED)
            .segmentFileLength(1 << 16).controlChannelEnabled(false)
            .replicationChannel("aeron:udp?endpoint=127.0.0.1:0")
            .archiveClientContext(new AeronArchive.Context().controlResponseChannel("aeron:ipc"))
            .authorisationServiceSupplier(() -> (protocol, action, type, principal) -> {
                purges.addAndGet(action == PurgeRecordingRequestDecoder.TEMPLATE_ID ? 1 : 0);
                return true;
            }));
    }

    private static long record(final AeronArchive archive) {
        try (Publication source = archive.addRecordedExclusivePublication("aeron:ipc", 999)) {
            final LongSupplier id = () -> archive.findLastMatchingRecording(0, "aeron:ipc", 999, source.sessionId());
            Deadline.await(30, () -> "a recording", () -> id.getAsLong() >= 0);
            archive.stopRecording(source);
            Deadline.await(30, () -> "its end", () -> archive.getStopPosition(id.getAsLong()) >= 0);
            return id.getAsLong();
        }
    }
}
