package io.everbook.outcome;

import io.everbook.journal.BootId;
import org.agrona.IoUtil;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;

/**
 * A synced copy of a store at a record boundary. The store resumes from it if its own files are unusable: a power loss
 * can lose any page of a mapped file, and a crash can leave a partial record. The store's thread periodically writes
 * the copy to the page cache, and a background thread syncs it.
 */
final class SyncedCopy implements AutoCloseable {
    private static final String FINISHED = "synced";
    private static final String UNFINISHED = "synced.new";
    private static final long INTERVAL_NS = TimeUnit.HOURS.toNanos(1);
    private static final int ROOM = 4;

    private final OutcomeConfig config;
    private final Path finished;
    private final Path unfinished;
    private CompletableFuture<Void> forced;
    private long sequence;
    private long taken;
    private long takenNs;
    private boolean restored;

    SyncedCopy(final OutcomeConfig config) {
        this.config = config;
        finished = config.directory().resolve(FINISHED);
        unfinished = config.directory().resolve(UNFINISHED);
        sequence = sequenceOf(finished);
        taken = sequence;
    }

    private long sequenceOf(final Path copy) {
        try (StoreState copied = open(copy)) {
            return copied == null ? 0 : copied.applied();
        }
    }

    /** The state of a copy that is whole, under these settings; null if there is none. */
    private StoreState open(final Path copy) {
        if (copy.resolve(StoreState.FILE_NAME).toFile().length() < StoreState.LENGTH) {
            return null;
        }
        final StoreState copied = StoreState.openForReading(copy);
        if (copied.isUsable(config, BootId.read()) && Generation.isInPlace(copy, copied.generation())) {
            return copied;
        }
        copied.close();
        return null;
    }

    /**
     * Replaces the store's files with the newest checkpoint that matches the journal.
     *
     * @param state the store's state, which continues from the checkpoint.
     * @param journal the reader, which is positioned after the checkpoint's last record.
     * @return the maps, or null if there is no such checkpoint.
     */
    Generation restore(final StoreState state, final JournalTail journal) {
        for (final Path copy : List.of(unfinished, finished)) {
            try (StoreState copied = open(copy)) {
                final Generation found = copied != null && journal.seekBehind(copied.applied(), copied.chain())
                    ? restoreOrDelete(copy, copied, state) : null;
                if (found != null) {
                    return found;
                }
            }
        }
        return null;
    }

    /** Chronicle Map throws many kinds of exception for a damaged checkpoint, and would fail again on a retry. */
    private Generation restoreOrDelete(final Path copy, final StoreState copied, final StoreState state) {
        try {
            return restore(copy, copied, state);
        } catch (final RuntimeException | Error e) {
            config.messages().accept("the outcome store cannot resume from " + copy + " and deletes that copy: " + e);
            IoUtil.delete(copy.toFile(), true);
            return null;
        }
    }

    private Generation restore(final Path copy, final StoreState copied, final StoreState state) {
        final long number = Generation.numberBehind(state.generation());
        state.retire();
        Generation.deleteAll(config.directory());
        Generation.copy(copy, copied.generation(), config.directory(), number);
        final Generation generation = Generation.recover(config.directory(), number, copied);
        state.resume(copied, number, BootId.read());
        sequence = copied.applied();
        taken = sequence;
        restored = true;
        return generation;
    }

    /** Whether the store has resumed from a checkpoint. */
    boolean isRestored() {
        return restored;
    }

    /**
     * Starts a checkpoint if enough records, or an hour of records, have been applied since the last.
     *
     * @param state of the store, between two records.
     */
    void takeIfDue(final StoreState state, final long timeNs) {
        takenNs = takenNs == 0 ? timeNs : takenNs;
        final long records = state.applied() - taken;
        if (forced == null && records > 0
            && (records >= config.recordsAgain() || timeNs - takenNs >= INTERVAL_NS)) {
            taken = state.applied();
            takenNs = timeNs;
            take(state.generation());
        }
    }

    private void take(final long generation) {
        try {
            IoUtil.delete(unfinished.toFile(), true);
            requireRoom(generation);
            Files.createDirectories(unfinished);
            Generation.copy(config.directory(), generation, unfinished, generation);
            Files.copy(config.directory().resolve(StoreState.FILE_NAME), unfinished.resolve(StoreState.FILE_NAME));
            final CompletableFuture<Void> done = new CompletableFuture<>();
            final Thread thread = new Thread(() -> force(generation, done), "outcomes-to-disk");
            thread.setDaemon(true);
            thread.start();
            forced = done;
        } catch (final IOException | StoreException e) {
            failed(e);
        }
    }

    private void requireRoom(final long generation) throws IOException {
        long length = 0;
        for (final Path file : Generation.files(config.directory(), generation)) {
            length += Files.size(file);
        }
        if (config.directory().toFile().getUsableSpace() / ROOM < length) {
            throw new IOException("the free disk space is less than " + ROOM + " times the " + length
                + " bytes that the copy needs");
        }
    }

    private void force(final long generation, final CompletableFuture<Void> done) {
        try {
            Generation.force(unfinished, generation);
            try (StoreState copied = StoreState.openOrCreate(unfinished)) {
                copied.onDisk();
            }
            IoUtil.delete(finished.toFile(), true);
            Files.move(unfinished, finished);
            Generation.forceFile(config.directory());
            done.complete(null);
        } catch (final IOException | RuntimeException | Error e) {
            done.completeExceptionally(e);
        }
    }

    /** Returns true, once, when the latest checkpoint has been synced to disk. */
    boolean isFinished() {
        if (forced == null || !forced.isDone()) {
            return false;
        }
        final CompletableFuture<Void> done = forced;
        forced = null;
        try {
            done.join();
            sequence = taken;
            return true;
        } catch (final CompletionException e) {
            failed(e.getCause());
            return false;
        }
    }

    /** The journal cannot wait for what may never come, nor the disk's room. */
    private void failed(final Throwable reason) {
        delete();
        config.messages().accept("the outcome store in " + config.directory() + " has no copy, so after a power cut it"
            + " would be rebuilt from the journal's first record: " + reason.getMessage());
    }

    /**
     * The last record that the copy on the disk holds.
     *
     * @return 0: there is none.
     */
    long sequence() {
        return sequence;
    }

    /** Deletes the checkpoint, for a store that is rebuilt or has failed after resuming from it. */
    void delete() {
        IoUtil.delete(unfinished.toFile(), true);
        IoUtil.delete(finished.toFile(), true);
        sequence = 0;
    }

    /** Waits for the sync in progress. */
    @Override
    public void close() {
        if (forced != null) {
            forced.handle((nothing, failure) -> nothing).join();
        }
    }
}
