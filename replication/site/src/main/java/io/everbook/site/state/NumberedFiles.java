package io.everbook.site.state;

import io.everbook.logging.Log;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/** Bounds the number of files or directories whose names differ in a number. Stateless. */
final class NumberedFiles {
    private static final Log LOGGER = Log.of(NumberedFiles.class);

    private NumberedFiles() {
    }

    /**
     * Deletes all but the lowest and the highest numbers. A failure is only logged, and links are not followed.
     *
     * @param names a pattern whose only digits are the number.
     */
    static void prune(final Path directory, final String names, final int lowest, final int highest) {
        try (Stream<Path> files = Files.list(directory)) {
            final List<Path> sorted = files.filter(file -> file.getFileName().toString().matches(names))
                .sorted(Comparator.comparingLong(NumberedFiles::number)).toList();
            for (int i = lowest; i < sorted.size() - highest; i++) {
                delete(sorted.get(i));
            }
        } catch (final IOException | UncheckedIOException ex) {
            LOGGER.warn("old files in " + directory + " were not deleted: " + ex);
        }
    }

    private static long number(final Path file) {
        return Long.parseLong(file.getFileName().toString().replaceAll("[^0-9]", ""));
    }

    private static void delete(final Path tree) throws IOException {
        try (Stream<Path> files = Files.walk(tree)) {
            for (final Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                Files.deleteIfExists(file);
            }
        }
    }
}
