package io.everbook.site.promotion;

import io.everbook.api.EverbookException;
import io.everbook.journal.JournalForce;
import io.everbook.logging.Log;
import io.everbook.site.access.CredentialVerifier;

import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.LongSupplier;

/**
 * Forces the journal to the disk beside its writer. The log of a new generation lacks the records before it, so its
 * members force them while clients wait: that should be few. The thread of {@code SiteRoleAgent}.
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

    /** Up to which sequence; any thread. */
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
