package io.everbook.files;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

class AtomicFilesTest {
    @TempDir
    private Path directory;

    @Test
    void shouldSyncTheDraftBeforeTheRenameAndTheDirectoryAfterIt() throws IOException {
        final Path file = Files.writeString(directory.resolve("file"), "old");
        final Path draft = Files.writeString(directory.resolve("draft"), "new");
        final List<String> syncs = new ArrayList<>();
        AtomicFiles.commit(draft, file, path -> syncs.add(path + " " + Files.readString(file)));
        assertThat(syncs).containsExactly(draft + " old", directory + " new");
    }

    @Test
    void shouldKeepTheOldContentUntilAWriteSucceeds() throws IOException {
        final Path file = Files.writeString(directory.resolve("file"), "old");
        final Path draft = directory.resolve("draft");
        assertThatThrownBy(() -> AtomicFiles.write(draft, file, channel -> {
            channel.write(UTF_8.encode("incomplete"));
            throw new IOException("disk full");
        })).hasMessage("disk full");
        assertThat(file).hasContent("old");

        AtomicFiles.write(draft, file, channel -> channel.write(UTF_8.encode("new")));
        assertThat(file).hasContent("new");
        assertThat(draft).doesNotExist();
    }
}
