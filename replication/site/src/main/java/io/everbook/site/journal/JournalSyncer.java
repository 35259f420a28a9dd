package io.everbook.site.journal;

import io.everbook.api.EverbookException;
import io.everbook.journal.JournalForce;
import io.everbook.logging.Log;
import io.everbook.site.access.CredentialVerifier;

import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.LongSupplier;

/**
 * Syncs the journal in the background. A new generation's log does not contain the earlier records, so its members must
 * sync them while clients wait. Syncing ahead keeps that wait short. Called by the protocol thread.
 */
final class JournalSyncer {
    private static final Log LOGGER = Log.of(JournalSyncer.class);

    private final Executor disk;
    private final Path journal;
    private final LongSupplier written;
    private CompletableFuture<?> running = CompletableFuture.completedFuture(null);
    private volatile long forced;

    JournalSyncer(final Path journal, final LongSupplier written) {
        this(journal, written, CredentialVerifier.thread("journal-to-disk"));
    }

    JournalSyncer(final Path journal, final LongSupplier written, final Executor disk) {
        this.disk = disk;
        this.journal = journal;
        this.written = written;
    }

    /** Starts a sync if none is running and there are new records. Throws if the disk has failed. */
    void start() {
        if (running.isDone()) {
            running.join();
            final long sequence = written.getAsLong();
            running = sequence == forced ? running : CompletableFuture.runAsync(() -> force(sequence), disk);
        }
    }

    /** The last synced sequence. Thread safe. */
    long forced() {
        return forced;
    }

    /** A file that retention has just deleted is no failure. */
    private void force(final long sequence) {
        try {
            JournalForce.all(journal);
            forced = sequence;
        } catch (final EverbookException ex) {
            LOGGER.warn(ex.getMessage());
        }
    }
}
