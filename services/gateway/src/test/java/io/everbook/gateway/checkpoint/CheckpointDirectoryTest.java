package io.everbook.gateway.checkpoint;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.List;

import static org.assertj.core.api.Assertions.assertThat;

class CheckpointDirectoryTest {
    @Test
    void shouldKeepARecentCheckpointWhenAPromotionLosesTheNewest(@TempDir final Path gateway) throws IOException {
        final CheckpointDirectory directory = new CheckpointDirectory(gateway);
        final List<Path> written = new ArrayList<>();
        for (int i = 0; i < 50; i++) {
            written.add(0, Files.setLastModifiedTime(Files.createFile(directory.next()), FileTime.fromMillis(i)));
            directory.prune();

            final List<Integer> ages = directory.list().stream().map(written::indexOf).toList();
            assertThat(ages).hasSizeLessThanOrEqualTo(6);
            if (i >= 16) {
                assertThat(ages).startsWith(0, 1, 2).anyMatch(age -> age >= 8 && age < 16);
            }
        }
    }
}
