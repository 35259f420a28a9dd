package io.everbook.testkit.verify.journal;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;

/** Leaves a copy of the newest journal file in the same directory, as an operator might before an experiment. */
final class StrayFile {
    private static final List<String> NAMES = List.of("%s (1).cq4", "backup.cq4", "Copy of %s.cq4");

    private final Path journal;
    private int copies;

    StrayFile(final Path journal) {
        this.journal = journal;
    }

    void put() {
        try {
            final Path newest = newest();
            if (newest != null) {
                final String name = newest.getFileName().toString().replace(".cq4", "");
                Files.copy(newest, journal.resolve(NAMES.get(copies++ % NAMES.size()).formatted(name)),
                    StandardCopyOption.REPLACE_EXISTING);
            }
        } catch (final IOException e) {
            throw new UncheckedIOException("cannot copy a file of " + journal, e);
        }
    }

    private Path newest() throws IOException {
        Path newest = null;
        if (Files.exists(journal)) {
            try (DirectoryStream<Path> files = Files.newDirectoryStream(journal, "[0-9]*F.cq4")) {
                for (final Path file : files) {
                    newest = newest == null || file.compareTo(newest) > 0 ? file : newest;
                }
            }
        }
        return newest;
    }
}
