package io.everbook.embedded;

import io.everbook.journal.JournalForce;
import io.everbook.journal.JournalWriter;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/**
 * Syncs the journal for the safe mark on a thread of its own, which exists only while it is needed. It is called on the
 * exchange's thread.
 */
final class BackgroundSync implements AutoCloseable {
    private static final long KEEP_ALIVE_S = 60;

    private final ThreadPoolExecutor disk;
    private final JournalWriter journal;
    private final GroupCommit commits;
    private CompletableFuture<?> running = CompletableFuture.completedFuture(null);
    private volatile long synced;

    BackgroundSync(final JournalWriter journal, final GroupCommit commits, final ThreadCpus cpus) {
        disk = new ThreadPoolExecutor(0, 1, KEEP_ALIVE_S, TimeUnit.SECONDS, new LinkedBlockingQueue<>(),
            work -> cpus.newBackgroundThread(work, "everbook-sync"));
        this.journal = journal;
        this.commits = commits;
    }

    /** Returns the last synced sequence, and starts a sync if that is below the awaited one. */
    long poll(final long awaited) {
        if (running.isDone() && synced < awaited) {
            final long sequence = journal.lastSequence();
            final long chain = journal.chain();
            if (running.isCompletedExceptionally()) {
                // Retention may have deleted a file. The writer's own sync decides whether the disk has failed.
                commits.forceJournal();
                synced = sequence;
                running = CompletableFuture.completedFuture(null);
            } else {
                running = CompletableFuture.runAsync(() -> sync(sequence, chain), disk);
            }
        }
        return synced;
    }

    @Override
    public void close() {
        running.exceptionally(failure -> null).join();
        disk.shutdown();
    }

    private void sync(final long sequence, final long chain) {
        JournalForce.all(journal.directory());
        journal.forced(sequence, chain);
        synced = sequence;
    }
}
