package io.everbook.site;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

class SiteSeedTest {
    @Test
    void shouldAcceptANewFileSystemAsEmpty(@TempDir final Path root) throws IOException {
        Files.createDirectory(root.resolve("lost+found"));
        SiteSeed.requireEmpty(root);

        Files.createDirectory(root.resolve("snapshots"));
        assertThatThrownBy(() -> SiteSeed.requireEmpty(root)).hasMessageContaining("it contains snapshots");
    }
}
