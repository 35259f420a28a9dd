package io.everbook.site.log;

import io.aeron.Aeron;
import io.aeron.CommonContext;
import io.aeron.archive.Archive;
import io.aeron.archive.ArchiveThreadingMode;
import io.aeron.archive.client.AeronArchive;
import io.aeron.driver.MediaDriver;
import io.aeron.driver.ThreadingMode;
import io.everbook.site.driver.SiteDriver;
import io.everbook.site.state.LogExtent;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Path;
import java.util.concurrent.TimeUnit;

import static org.assertj.core.api.Assertions.assertThat;

class LogRecordingTest {
    @TempDir
    private Path directory;

    @Test
    void shouldOutwaitAnArchiveThatAnswersLate() {
        final AeronArchive.Context session = new AeronArchive.Context().messageTimeoutNs(TimeUnit.SECONDS.toNanos(1))
            .controlRequestChannel(CommonContext.IPC_CHANNEL).controlResponseChannel(CommonContext.IPC_CHANNEL);
        try (MediaDriver driver = MediaDriver.launch(new MediaDriver.Context().threadingMode(ThreadingMode.SHARED)
                .aeronDirectoryName(directory.resolve("aeron").toString()).ipcTermBufferLength(SiteDriver.TERM_LENGTH));
            Aeron aeron = Aeron.connect(new Aeron.Context().aeronDirectoryName(driver.aeronDirectoryName()));
            LogRecording recording = new LogRecording(aeron, session)) {
            final Archive late = Archive.launch(new Archive.Context().aeronDirectoryName(driver.aeronDirectoryName())
                .archiveDir(directory.resolve("archive").toFile()).threadingMode(ArchiveThreadingMode.SHARED)
                .controlChannelEnabled(false).replicationChannel("aeron:udp?endpoint=127.0.0.1:0")
                .archiveClientContext(new AeronArchive.Context().controlResponseChannel(CommonContext.IPC_CHANNEL)));
            try {
                assertThat(recording.extent()).isEqualTo(LogExtent.NOTHING);
            } finally {
                CloseHelper.closeAll(recording, late);
            }
        }
    }
}
