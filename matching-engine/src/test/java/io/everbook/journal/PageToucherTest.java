package io.everbook.journal;

import io.everbook.testing.Suite;
import org.agrona.BufferUtil;
import org.agrona.IoUtil;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.math.BigInteger;
import java.nio.MappedByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.BitSet;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

class PageToucherTest {
    private static final int LENGTH = 32 << 20;
    private static final int FROM = 16 << 20;

    @TempDir
    private Path directory;

    @Test
    @Timeout(30)
    @EnabledOnOs(value = OS.LINUX, disabledReason = "only Linux takes advice about pages")
    void shouldBringInWhatFollowsAndNothingElse() throws IOException {
        final MappedByteBuffer mapping = IoUtil.mapNewFile(directory.resolve("mapped").toFile(), LENGTH, false);
        final long start = BufferUtil.address(mapping);
        try (PageToucher pages = new PageToucher(new PreparedSpace(), () -> { })) {
            pages.follow(start + FROM, start + LENGTH);
            while (residentBytes() < 2 << 20) {
                Thread.onSpinWait();
            }
            assertThat(residentBytes()).isLessThan(FROM);
        } finally {
            IoUtil.unmap(mapping);
        }
    }

    @Test
    @Timeout(30)
    @EnabledOnOs(value = OS.LINUX, disabledReason = "only Linux takes advice about pages")
    @Tag(Suite.MEDIUM)
    void shouldKeepAheadOfAFastWriterAlsoAfterItHasPaused() throws IOException, InterruptedException {
        final Path file = directory.resolve("mapped");
        final MappedByteBuffer mapping = IoUtil.mapNewFile(file.toFile(), LENGTH, false);
        final long start = BufferUtil.address(mapping);
        try (PageToucher pages = new PageToucher(new PreparedSpace(), () -> { })) {
            for (int position = 0; position < LENGTH - (2 << 20); position += 1 << 20) {
                // The thread stops polling during this pause.
                Thread.sleep(position == FROM ? 700 : 0);
                pages.follow(start + position, start + LENGTH);
                while (residentBytes() < position + (2 << 20)) {
                    Thread.sleep(1);
                }
            }
        } finally {
            IoUtil.unmap(mapping);
        }
    }

    @Test
    @Timeout(30)
    @EnabledOnOs(value = OS.LINUX, disabledReason = "only Linux pins threads")
    void shouldStayOffTheCpuOfTheWriterWhenThatMoves() throws InterruptedException {
        final BitSet all = Platform.cpus();
        assumeTrue(all.cardinality() > 1, "needs two CPUs");
        final MappedByteBuffer mapping = IoUtil.mapNewFile(directory.resolve("mapped").toFile(), LENGTH, false);
        final long start = BufferUtil.address(mapping);
        final CompletableFuture<Path> task = new CompletableFuture<>();
        final Runnable onStart = () -> {
            Platform.pin(all);
            task.complete(CpuAvoider.currentTask());
        };
        try (PageToucher pages = new PageToucher(new PreparedSpace(), onStart)) {
            long address = start;
            for (final int cpu : new int[] {all.length() - 1, all.nextSetBit(0), all.length() - 1}) {
                final BitSet own = new BitSet();
                own.set(cpu);
                assertThat(Platform.pin(own)).isTrue();
                pages.follow(address, start + LENGTH);
                address += 8 << 20;
                own.xor(all);
                while (!cpus(task.join()).equals(own)) {
                    Thread.sleep(1);
                }
            }
        } finally {
            Platform.pin(all);
            IoUtil.unmap(mapping);
        }
    }

    private static BitSet cpus(final Path task) {
        final BigInteger mask = Platform.lines(task.resolve("status")).stream()
            .filter(line -> line.startsWith("Cpus_allowed:"))
            .map(line -> new BigInteger(line.replaceAll(".*:|\\s|,", ""), 16)).findFirst().orElseThrow();
        return IntStream.range(0, mask.bitLength()).filter(mask::testBit).collect(BitSet::new, BitSet::set, BitSet::or);
    }

    /** How much of the mapping is in memory for this process. */
    private long residentBytes() throws IOException {
        final List<String> lines = Files.readAllLines(Path.of("/proc/self/smaps"));
        long kilobytes = 0;
        boolean isItsOwn = false;
        for (final String line : lines) {
            if (line.matches("\\p{XDigit}+-\\p{XDigit}+ .*")) {
                isItsOwn = line.contains(directory.toString());
            } else if (isItsOwn && line.startsWith("Rss:")) {
                kilobytes += Long.parseLong(line.replaceAll("\\D", ""));
            }
        }
        return kilobytes * 1024;
    }
}
