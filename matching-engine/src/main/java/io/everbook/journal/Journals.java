package io.everbook.journal;

import io.everbook.api.EverbookException;

import java.nio.file.Path;

/**
 * Opens journals for reading through the {@link io.everbook.api.JournalReader} interface. For a reader whose position
 * is persistent, use {@link RegisteredReaders}. This class is stateless.
 */
public final class Journals {
    private Journals() {
    }

    /**
     * Opens a journal at its oldest available record. The exchange may run, stop or restart while the reader is open.
     *
     * @param directory the {@code journal} directory of an embedded exchange or a site.
     * @return the reader, which the caller must close.
     * @throws EverbookException if there is no journal, or opening detects damage.
     */
    public static io.everbook.api.JournalReader open(final Path directory) {
        return JournalReader.open(directory);
    }
}
