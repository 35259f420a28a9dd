package io.everbook.site.aeron.log;

import io.aeron.Aeron;
import io.aeron.CommonContext;
import io.aeron.Publication;
import io.aeron.archive.Archive;
import io.aeron.archive.ArchiveThreadingMode;
import io.aeron.archive.client.AeronArchive;
import io.aeron.cluster.ConsensusModule;
import io.aeron.driver.MediaDriver;
import io.aeron.driver.ThreadingMode;
import io.everbook.site.aeron.driver.SiteDriver;
import io.everbook.site.state.LogExtent;
import io.everbook.testing.Suite;
import org.agrona.CloseHelper;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BooleanSupplier;

import static org.assertj.core.api.Assertions.assertThat;

class LogRecordingTest {
    @TempDir
    private Path directory;

    @Test
    @Tag(Suite.MEDIUM)
    void shouldOutwaitAnArchiveThatAnswersLate() {
        try (MediaDriver driver = driver();
            Aeron aeron = Aeron.connect(new Aeron.Context().aeronDirectoryName(driver.aeronDirectoryName()));
            LogRecording recording = new LogRecording(aeron, session().messageTimeoutNs(TimeUnit.SECONDS.toNanos(1)))) {
            final Archive late = archive(driver);
            try {
                assertThat(recording.extent()).isEqualTo(LogExtent.NOTHING);
            } finally {
                CloseHelper.closeAll(recording, late);
            }
        }
    }

    @Test
    void shouldFindTheEndOfARecordingThatStopsBetweenTwoRequests() {
        final Queue<Runnable> afterRequest = new ArrayDeque<>();
        final Lock lock = new ReentrantLock() {
            @Override
            public void unlock() {
                super.unlock();
                Optional.ofNullable(afterRequest.poll()).ifPresent(Runnable::run);
            }
        };
        try (MediaDriver driver = driver();
            Archive archive = archive(driver);
            AeronArchive client =
                AeronArchive.connect(session().lock(lock).aeronDirectoryName(archive.context().aeronDirectoryName()))) {
            final Publication log =
                client.addRecordedPublication(CommonContext.IPC_CHANNEL, ConsensusModule.Configuration.logStreamId());
            await(() -> log.offer(new UnsafeBuffer(new byte[1])) > 0);
            await(() -> LogExtent.of(client).end() == log.position());
            afterRequest.add(() -> {
                client.stopRecording(log);
                await(() -> client.getStopPosition(0) > 0);
            });

            assertThat(LogExtent.of(client)).isEqualTo(new LogExtent(0, log.position()));
        }
    }

    private static void await(final BooleanSupplier condition) {
        final long startNs = System.nanoTime();
        while (!condition.getAsBoolean()) {
            assertThat(System.nanoTime() - startNs).as("the wait in ns").isLessThan(TimeUnit.MINUTES.toNanos(1));
            Thread.yield();
        }
    }

    private static AeronArchive.Context session() {
        return new AeronArchive.Context().messageTimeoutNs(TimeUnit.MINUTES.toNanos(1))
            .controlRequestChannel(CommonContext.IPC_CHANNEL).controlResponseChannel(CommonContext.IPC_CHANNEL);
    }

    private MediaDriver driver() {
        return MediaDriver.launch(new MediaDriver.Context().threadingMode(ThreadingMode.SHARED)
            .aeronDirectoryName(directory.resolve("aeron").toString()).ipcTermBufferLength(SiteDriver.TERM_LENGTH));
    }

    private Archive archive(final MediaDriver driver) {
        return Archive.launch(new Archive.Context().aeronDirectoryName(driver.aeronDirectoryName())
            .archiveDir(directory.resolve("archive").toFile()).threadingMode(ArchiveThreadingMode.SHARED)
            .controlChannelEnabled(false).replicationChannel("aeron:udp?endpoint=127.0.0.1:0")
            .archiveClientContext(new AeronArchive.Context().controlResponseChannel(CommonContext.IPC_CHANNEL)));
    }
}
