package io.everbook.site.state;

import io.everbook.logging.Log;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;

import static org.assertj.core.api.Assertions.assertThat;

class FailureLogTest {
    @Test
    void shouldKeepTheFirstAndTheLatestReportsOfARestartLoop(@TempDir final Path directory) throws IOException {
        for (int i = 1; i <= 150; i++) {
            Files.createFile(directory.resolve("failure-" + i + ".txt"));
        }
        Files.createFile(directory.resolve("notes.txt"));

        new FailureLog(directory, Log.to(new PrintStream(OutputStream.nullOutputStream())))
            .record("the engine", 1, 0, new IllegalStateException());

        assertThat(directory.toFile().list()).hasSize(101)
            .contains("notes.txt", "failure-1.txt", "failure-10.txt", "failure-62.txt")
            .doesNotContain("failure-11.txt", "failure-61.txt");
    }
}
