package io.everbook.site.state;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

import static org.assertj.core.api.Assertions.assertThat;

class OldLogsTest {
    @Test
    void shouldKeepTheNewestTwoLogsAndEverythingElse(@TempDir final Path site) throws IOException {
        for (final String name : List.of("log-0", "log-2", "log-9", "log-10", "log-1.saved", "evidence-1")) {
            Files.createFile(Files.createDirectories(site.resolve(name).resolve("archive")).resolve("0-0.rec"));
        }
        Files.createSymbolicLink(site.resolve("log-1"), site.resolve("log-1.saved"));

        OldLogs.prune(site);

        assertThat(site.toFile().list()).containsExactlyInAnyOrder("log-9", "log-10", "log-1.saved", "evidence-1");
        assertThat(site.resolve("log-1.saved/archive/0-0.rec")).exists();
    }
}
