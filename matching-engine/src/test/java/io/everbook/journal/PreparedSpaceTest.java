package io.everbook.journal;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

import static org.assertj.core.api.Assertions.assertThat;

class PreparedSpaceTest {
    private static final int BLOCK = 512;
    private static final byte[] CONTENT = "what is there".getBytes();

    @TempDir
    private Path directory;

    @Test
    @EnabledOnOs(value = OS.LINUX, disabledReason = "only Linux preallocates")
    void shouldGiveBlocksAheadAndLeaveTheContentAlone() throws IOException {
        final Path file = Files.write(directory.resolve("grown"), CONTENT);
        try (PreparedSpace space = new PreparedSpace()) {
            space.file(file.toFile(), CONTENT.length);
            for (long position = CONTENT.length; position < 8 << 20; position += 100_003) {
                space.cover(position);
                assertThat(allocated(file)).as("at " + position)
                    .isBetween(position + PreparedSpace.MARGIN, position + 4L * PreparedSpace.MARGIN);
            }
        }
        assertThat(file).hasBinaryContent(CONTENT);
    }

    @Test
    void shouldHaveSomethingToDoOnceInAWhile() throws IOException {
        final Path file = Files.createFile(directory.resolve("some"));
        try (PreparedSpace space = new PreparedSpace()) {
            space.file(file.toFile(), 0);
            assertThat(space.cover(100)).isFalse();
            assertThat(space.cover(PreparedSpace.MARGIN + 1)).isTrue();
            assertThat(space.cover(PreparedSpace.MARGIN + 2)).isFalse();
        }
    }

    @Test
    @EnabledOnOs(value = OS.LINUX, disabledReason = "only Linux preallocates")
    void shouldLeaveNoGapAfterAllocatingAheadOrTurningToAnotherFile() throws IOException {
        final Path first = Files.createFile(directory.resolve("first"));
        final Path second = Files.createFile(directory.resolve("second"));
        try (PreparedSpace space = new PreparedSpace()) {
            space.file(first.toFile(), 0);
            space.allocateAhead(4 << 20);
            assertThat(allocated(first)).isBetween(5L << 20, 6L << 20);
            assertThat(space.cover(1 << 20)).isTrue();
            space.cover(7 << 20);
            assertThat(allocated(first)).isBetween(8L << 20, 9L << 20);

            space.file(second.toFile(), 0);
            assertThat(allocated(second)).isBetween(1L << 20, 2L << 20);
        }
    }

    /** What the file takes on the disk. */
    private static long allocated(final Path file) throws IOException {
        final Process stat = new ProcessBuilder("stat", "--format=%b", file.toString()).start();
        return BLOCK * Long.parseLong(new String(stat.getInputStream().readAllBytes()).trim());
    }
}
