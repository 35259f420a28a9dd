package io.everbook.testing;

import java.nio.file.Files;
import java.nio.file.Path;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

/**
 * Finds recorded order flow, which is not part of the repository. It is in the directory that the environment variable
 * {@code EVERBOOK_DATA} names, or else in {@code shared/data} beside the checkout.
 */
public final class RecordedData {
    private RecordedData() {
    }

    /**
     * Finds a file, or skips the calling test with the reason.
     *
     * @param name the path of the file within the directory.
     * @return the file, which is readable.
     */
    public static Path file(final String name) {
        final String named = System.getenv("EVERBOOK_DATA");
        final Path directory = named == null
            ? Path.of(System.getProperty("everbook.root"), "..", "shared", "data").normalize()
            : Path.of(named);
        final Path file = directory.resolve(name);
        assumeTrue(Files.isReadable(file), file + " is missing; set EVERBOOK_DATA to the directory of recorded flow");
        return file;
    }
}
