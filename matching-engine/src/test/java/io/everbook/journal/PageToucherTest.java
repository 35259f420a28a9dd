package io.everbook.journal;

import org.agrona.BufferUtil;
import org.agrona.IoUtil;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.MappedByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

import static org.assertj.core.api.Assertions.assertThat;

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
        try (PageToucher pages = new PageToucher()) {
            pages.follow(start + FROM, start + LENGTH);
            while (residentBytes() < 2 << 20) {
                Thread.onSpinWait();
            }
            assertThat(residentBytes()).isLessThan(FROM);
        } finally {
            IoUtil.unmap(mapping);
        }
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
