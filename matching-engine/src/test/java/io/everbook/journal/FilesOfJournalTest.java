package io.everbook.journal;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDateTime;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FilesOfJournalTest {
    private static final int WARNED_AT = FilesOfJournal.MANY / 5 * 4;
    private static final LocalDateTime START = LocalDateTime.of(2026, 1, 1, 0, 0);
    private static final DateTimeFormatter NAME = DateTimeFormatter.ofPattern("yyyyMMdd-HHmm'.cq4'");

    @TempDir
    private Path directory;
    private final List<String> warnings = new ArrayList<>();

    @Test
    void shouldWarnOnceBeforeThereAreTooMany() throws IOException {
        final FilesOfJournal files = new FilesOfJournal(directory, warnings::add);
        files.checkCount();
        for (int i = 1; i < WARNED_AT + 10; i++) {
            Files.createFile(directory.resolve(NAME.format(START.plusMinutes(i))));
            files.checkCount();
            assertThat(warnings).hasSize(i < WARNED_AT ? 0 : 1);
        }
        assertThat(warnings.get(0)).contains("8000 files");
    }
}
