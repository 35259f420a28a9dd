package io.everbook.cli.journal;

import io.everbook.api.EverbookException;
import io.everbook.journal.JournalArchive;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.agrona.IoUtil;

/**
 * Gives uniform access to a journal directory or an archive. An archive is unpacked into a temporary directory, which
 * is deleted on close.
 */
final class ReadableJournal implements AutoCloseable {
    private final Path unpacked;
    private final Path directory;

    private ReadableJournal(final Path unpacked, final Path directory) {
        this.unpacked = unpacked;
        this.directory = directory;
    }

    static ReadableJournal of(final Path directory) {
        if (!JournalArchive.isIn(directory)) {
            return new ReadableJournal(null, directory);
        }
        try {
            final Path unpacked = Files.createTempDirectory("everbook-archive-");
            final ReadableJournal journal = new ReadableJournal(unpacked, unpacked.resolve("journal"));
            journal.unpack(directory);
            return journal;
        } catch (final IOException e) {
            throw new EverbookException("cannot unpack the archive " + directory + ": " + e, e);
        }
    }

    private void unpack(final Path archive) {
        try {
            new JournalArchive(archive).restore(directory, sequence -> { });
        } catch (final Throwable t) {
            close();
            throw t;
        }
    }

    Path directory() {
        return directory;
    }

    @Override
    public void close() {
        if (unpacked != null) {
            IoUtil.delete(unpacked.toFile(), true);
        }
    }
}
