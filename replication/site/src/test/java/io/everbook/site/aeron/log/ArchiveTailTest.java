package io.everbook.site.aeron.log;

import io.aeron.Aeron;
import io.aeron.CommonContext;
import io.aeron.ExclusivePublication;
import io.aeron.archive.Archive;
import io.aeron.archive.ArchiveThreadingMode;
import io.aeron.archive.client.AeronArchive;
import io.aeron.archive.codecs.SourceLocation;
import io.aeron.archive.status.RecordingPos;
import io.aeron.driver.MediaDriver;
import io.aeron.driver.ThreadingMode;
import io.everbook.testing.Suite;
import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.concurrent.status.CountersReader;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.LongStream;
import java.util.stream.Stream;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * The archive of a killed process whose last message begins at the end of one page and ends on the next.
 */
class ArchiveTailTest {
    private static final int PAGE = 4096;
    private static final int HEADER = 32;
    private static final int STREAM = 7;
    private static final int SEGMENT = 1 << 21;
    private static final int FRAME = 1344;
    private static final long WHOLE = PAGE + HEADER;

    @TempDir
    Path directory;

    private final AtomicInteger cuts = new AtomicInteger();
    private MediaDriver driver;

    @BeforeEach
    void launch() {
        driver = MediaDriver.launch(new MediaDriver.Context()
            .aeronDirectoryName(CommonContext.generateRandomDirName())
            .threadingMode(ThreadingMode.SHARED).dirDeleteOnShutdown(true));
    }

    /** Two recordings: one that was stopped, whose message ends in zeros, and one that is under way. */
    private Path killed(final byte end, final long page) throws IOException {
        final Path killed = directory.resolve("killed");
        final Path live = directory.resolve("live");
        try (Archive archive = ArchiveTail.launch(live, () -> context(live), cuts::incrementAndGet);
            AeronArchive client = AeronArchive.connect(client())) {
            try (ExclusivePublication stopped = publication(client)) {
                client.stopRecording(record(client, stopped, (byte) 0, PAGE));
            }
            try (ExclusivePublication open = publication(client)) {
                record(client, open, end, page);
                copy(archive.context().archiveDir().toPath(), killed);
            }
        }
        return killed;
    }

    private static ExclusivePublication publication(final AeronArchive client) {
        return client.context().aeron().addExclusivePublication("aeron:ipc?term-length=2m", STREAM);
    }

    private static long record(
        final AeronArchive client, final ExclusivePublication publication, final byte end, final long page) {
        final long subscription = client.startRecording(
            "aeron:ipc?session-id=" + publication.sessionId(), STREAM, SourceLocation.LOCAL);
        final CountersReader counters = client.context().aeron().countersReader();
        int position = Aeron.NULL_VALUE;
        while (position == Aeron.NULL_VALUE) {
            position = RecordingPos.findCounterIdBySession(counters, publication.sessionId(), client.archiveId());
        }
        while (publication.position() + FRAME + 2 * HEADER <= page) {
            offer(publication, FRAME - HEADER, (byte) 1);
        }
        offer(publication, (int) (page - publication.position()), end);
        while (counters.getCounterValue(position) < publication.position()) {
            Thread.onSpinWait();
        }
        return subscription;
    }

    @AfterEach
    void close() {
        driver.close();
    }

    private static void offer(final ExclusivePublication publication, final int length, final byte end) {
        final UnsafeBuffer message = new UnsafeBuffer(new byte[length]);
        message.putLong(0, 1);
        message.putByte(length - 1, end);
        while (publication.offer(message) < 0) {
            Thread.onSpinWait();
        }
    }

    private static void copy(final Path from, final Path to) throws IOException {
        Files.createDirectories(to);
        final List<Path> files;
        try (Stream<Path> found = Files.list(from)) {
            files = found.filter(file -> !file.toString().endsWith("mark.dat")).toList();
        }
        for (final Path file : files) {
            Files.copy(file, to.resolve(file.getFileName()));
        }
    }

    private Archive.Context context(final Path archive) {
        return new Archive.Context().aeronDirectoryName(driver.aeronDirectoryName()).archiveDir(archive.toFile())
            .controlChannel("aeron:ipc?term-length=64k").replicationChannel("aeron:udp?endpoint=127.0.0.1:0")
            .archiveClientContext(new AeronArchive.Context().controlResponseChannel("aeron:udp?endpoint=127.0.0.1:0"))
            .controlChannelEnabled(false).recordingEventsEnabled(false).threadingMode(ArchiveThreadingMode.SHARED)
            .segmentFileLength(SEGMENT).errorHandler(error -> { });
    }

    private AeronArchive.Context client() {
        return new AeronArchive.Context().aeronDirectoryName(driver.aeronDirectoryName())
            .controlRequestChannel("aeron:ipc?term-length=64k").controlResponseChannel("aeron:ipc?term-length=64k")
            .controlRequestStreamId(AeronArchive.Configuration.localControlStreamId());
    }

    /** Where both recordings end, as the site would start with them. */
    private List<Long> ends(final Path killed) {
        try (Archive archive = ArchiveTail.launch(killed, () -> context(killed), cuts::incrementAndGet);
            AeronArchive client = AeronArchive.connect(client())) {
            assertThat(archive.context().archiveDir()).isEqualTo(killed.toFile());
            return List.of(client.getStopPosition(0), client.getStopPosition(1));
        }
    }

    /** Aeron reads a segment by the megabyte: pages in the first, at its end, behind it, and in the next segment. */
    static LongStream pages() {
        return LongStream.of(PAGE, 1 << 20, (1 << 20) + 5 * PAGE, SEGMENT + PAGE);
    }

    @ParameterizedTest
    @MethodSource("pages")
    @Tag(Suite.MEDIUM)
    void shouldKeepAMessageThatEndsInZeros(final long page) throws IOException {
        assertThat(ends(killed((byte) 0, page))).containsExactly(WHOLE, page + HEADER);
        assertThat(cuts).hasValue(0);
    }

    @ParameterizedTest
    @MethodSource("pages")
    @Tag(Suite.MEDIUM)
    void shouldCutAMessageThatWasWrittenInPart(final long page) throws IOException {
        final Path killed = killed((byte) 1, page);
        overwrite(killed, page, new byte[HEADER]);

        final List<Long> ends = ends(killed);
        assertThat(ends.get(0)).isEqualTo(WHOLE);
        assertThat(ends.get(1)).isBetween(page - FRAME - HEADER, page - HEADER);
        assertThat(ends(killed)).isEqualTo(ends);
        assertThat(cuts).hasValue(1);
    }

    @Test
    void shouldNotTakeOtherDamageForATornWrite() throws IOException {
        final Path killed = killed((byte) 1, PAGE);
        overwrite(killed, PAGE, new byte[] {7});

        assertThat(ends(killed)).containsExactly(WHOLE, WHOLE);
        assertThat(cuts).hasValue(0);
    }

    private static void overwrite(final Path archive, final long position, final byte[] bytes) throws IOException {
        final Path segment = archive.resolve("1-" + position / SEGMENT * SEGMENT + ".rec");
        try (FileChannel file = FileChannel.open(segment, StandardOpenOption.WRITE)) {
            file.write(ByteBuffer.wrap(bytes), position % SEGMENT);
        }
    }
}
