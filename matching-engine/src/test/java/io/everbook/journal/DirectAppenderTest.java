package io.everbook.journal;

import io.everbook.api.EverbookException;
import io.everbook.testing.Suite;
import net.openhft.chronicle.bytes.BytesStore;
import net.openhft.chronicle.bytes.PointerBytesStore;
import net.openhft.chronicle.queue.ExcerptAppender;
import net.openhft.chronicle.queue.impl.single.SingleChronicleQueue;
import net.openhft.chronicle.queue.impl.single.SingleChronicleQueueBuilder;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

class DirectAppenderTest {
    private static final int LARGE = 200_000;
    private static final int SPACING = QueueFiles.INDEX_SPACING;
    private static final int RECORDS_PER_INDEX_ARRAY = QueueFiles.INDEX_COUNT * SPACING;

    @TempDir
    Path directory;

    private final UnsafeBuffer noise = new UnsafeBuffer(ByteBuffer.allocateDirect(2 * LARGE));
    private final PointerBytesStore pointer = BytesStore.nativePointer();
    private final long seed = Suite.seed();
    private final SplittableRandom random = new SplittableRandom(seed);
    private long timeNs = SampleRecords.START_NS;

    @ParameterizedTest
    @EnumSource(JournalCycle.class)
    @Tag(Suite.MEDIUM)
    void shouldWriteTheSameFilesAsChronicleOverBlocksRollsAndReopening(final JournalCycle cycle) throws IOException {
        for (int opening = 0; opening < 3; opening++) {
            appendToBoth(cycle, 1_500, 700, 100);
        }
    }

    @Test
    @Tag(Suite.MEDIUM)
    void shouldWriteTheSameFilesAsChronicleOverTheEndOfAnIndexArray() throws IOException {
        appendToBoth(JournalCycle.DAILY, RECORDS_PER_INDEX_ARRAY + 100, Integer.MAX_VALUE, 100_000);
    }

    @Test
    void shouldKeepTheIndexSpacingOfAFileThatRelease02Created() throws IOException {
        for (final String name : List.of("ours", "theirs")) {
            try (SingleChronicleQueue queue = SingleChronicleQueueBuilder.binary(directory.resolve(name))
                .rollCycle(JournalCycle.DAILY.rollCycle()).indexCount(16 * 1024).indexSpacing(16)
                .blockSize(config(name, JournalCycle.DAILY).blockSize())
                .timeProvider(() -> TimeUnit.NANOSECONDS.toMillis(timeNs)).build();
                ExcerptAppender appender = queue.createAppender()) {
                appender.writeText("first");
            }
        }
        timeNs++;

        appendToBoth(JournalCycle.DAILY, 10 * SPACING, Integer.MAX_VALUE, 100_000);
    }

    @Test
    void shouldShowEachRecordAtOnceAndOverwriteTheRemainsOfAKill() throws IOException {
        final SampleRecords records = new SampleRecords();
        try (JournalWriter writer = JournalWriter.open(SampleRecords.config(directory))) {
            records.append(writer, 1, 1);
            final Path file = QueueFiles.cycleFiles(directory).get(0);
            try (RandomAccessFile bytes = new RandomAccessFile(file.toFile(), "rw")) {
                bytes.seek(CycleScanTest.offset(file, 1) + records.encode(1) + Long.BYTES + Integer.BYTES);
                bytes.write("\1\0\0\0".repeat(300).getBytes(StandardCharsets.US_ASCII));
            }
            try (JournalReader reader = JournalReader.open(directory)) {
                for (long sequence = 2; sequence < 3 * SPACING; sequence++) {
                    records.append(writer, sequence, sequence);
                    assertThat(reader.lastSequence()).isEqualTo(sequence);
                    reader.seek(sequence);
                    assertThat(records.read(reader, sequence)).isEqualTo(sequence);
                }
            }
        }
    }

    @Test
    void shouldNotWriteToTheMappingOfAClosedJournal() {
        final SampleRecords records = new SampleRecords();
        final JournalWriter writer = JournalWriter.open(SampleRecords.config(directory));
        records.append(writer, 1, 2);
        writer.close();

        assertThatThrownBy(() -> records.append(writer, 3, 3)).isInstanceOf(EverbookException.class);
    }

    /** A wrong length or number has the same effect as a Chronicle version that frames or counts differently. */
    @ParameterizedTest
    @CsvSource({"64, 0, 63", "60, 0, 0", "64, 1, 0"})
    void shouldAppendUpToTheNextIndexEntryOnlyAfterTheExpectedBytes(
        final int length, final long number, final int expected) {
        try (SingleChronicleQueue queue = queue(SampleRecords.config(directory));
            ExcerptAppender appender = queue.createAppender()) {
            pointer.set(noise.addressOffset(), 64);
            appender.writeBytes(pointer);
            final List<String> warnings = new ArrayList<>();
            final DirectAppender direct = new DirectAppender(warnings::add);
            direct.indexSpacing(SPACING);
            for (int i = 0; i < 1_000; i++) {
                direct.begin(appender.wire().bytes(), appender.wire().bytes(), length, number);
            }
            int appended = 0;
            while (direct.append(noise.addressOffset(), 64)) {
                appended++;
            }

            assertThat(appended).isEqualTo(expected);
            assertThat(warnings).hasSize(expected == 0 ? 1 : 0);
            assertThat(queue.lastIndex()).isEqualTo(appender.lastIndexAppended() + expected);
        }
    }

    /** Compares the files while both are open, which is the state that a reader sees and that a kill leaves. */
    private void appendToBoth(final JournalCycle cycle, final int count, final int perFile, final int perLarge)
        throws IOException {
        for (int i = 0; i < noise.capacity(); i += Long.BYTES) {
            noise.putLong(i, random.nextLong());
        }
        try (QueueAppender ours = new QueueAppender(config("ours", cycle));
            SingleChronicleQueue queue = queue(config("theirs", cycle));
            ExcerptAppender theirs = queue.createAppender()) {
            ours.start(timeNs == SampleRecords.START_NS ? 0 : timeNs, 0);
            for (int i = 1; i <= count; i++) {
                timeNs += i % perFile == 0 ? TimeUnit.DAYS.toNanos(1) : 1;
                final int length = random.nextInt(perLarge) == 0
                    ? random.nextInt(1, LARGE) : Integer.BYTES * random.nextInt(8, 24);
                final long address = noise.addressOffset() + random.nextInt(LARGE);
                ours.append(timeNs, address, length);
                pointer.set(address, length);
                theirs.writeBytes(pointer);
            }
            for (final Path file : QueueFiles.cycleFiles(directory.resolve("theirs"))) {
                assertThat(Files.mismatch(file, directory.resolve("ours").resolve(file.getFileName())))
                    .as("first difference in %s, seed %d", file, seed).isEqualTo(-1);
            }
        }
    }

    private SingleChronicleQueue queue(final JournalConfig config) {
        return QueueFiles.writable(config, () -> TimeUnit.NANOSECONDS.toMillis(timeNs));
    }

    private JournalConfig config(final String name, final JournalCycle cycle) throws IOException {
        return JournalConfig.builder().directory(Files.createDirectories(directory.resolve(name))).cycle(cycle)
            .exactBlockSize(SampleRecords.BLOCK_SIZE).conclude();
    }
}
