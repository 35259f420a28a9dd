package io.everbook.embedded;

import io.everbook.api.EverbookException;
import io.everbook.api.internal.GuardedFuture;
import io.everbook.journal.JournalForce;

import java.nio.file.Path;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/**
 * Writes snapshots in the background, so that matching never pauses for one. A second engine replays the journal from
 * the newest snapshot and compares its events with the stored ones. When it reaches a requested sequence, the journal
 * is synced up to that sequence and the second engine's state is written.
 *
 * <p>It runs on its own thread, which starts with the first {@link #take}. Running inside the exchange's process
 * ensures that it cannot read a journal that is being repaired, cannot be started twice, and needs no separate
 * configuration. It shares only the journal files with the matching thread. It doubles the engine's memory use, and
 * pauses after each batch so that catching up uses at most half a core.
 *
 * <p>With a custom risk policy, the second engine is restored from each snapshot that it writes. A policy that omits
 * state from snapshots, or reads a clock, is therefore detected at the first command that it decides differently, and
 * not at a restart months later.
 *
 * <p>A divergence, a damaged journal or a disk failure stops the thread with an error that names the sequence. Matching
 * continues, but no more snapshots are written. If only one snapshot cannot be written, that is reported and the next
 * one is attempted. All methods are thread-safe, but {@link #take} must not be called with a sequence that the journal
 * has already passed.
 *
 * <p><b>Deprecated:</b> this type is internal, and stays public only for compatibility. Use
 * {@link EmbeddedConfig.Builder#snapshotEvery} or {@link EmbeddedExchange#snapshot()} instead.
 *
 * @hidden
 */
public final class SnapshotFollower implements AutoCloseable {
    private static final int PIECE = 256;
    private static final long REST_NS = TimeUnit.MICROSECONDS.toNanos(100);
    private static final long IDLE_NS = TimeUnit.MILLISECONDS.toNanos(20);

    private final Queue<Request> requests = new ConcurrentLinkedQueue<>();
    private final FollowerSettings settings;
    private final SyncListener forced;
    private final Runnable onStart;
    private volatile Finished newest = Finished.NONE;
    private volatile Throwable failure;
    private volatile boolean closed;
    private Thread thread;
    private boolean isPolicyTried;

    /**
     * A finished snapshot.
     *
     * @param sequence the snapshot's sequence, or 0 if there is none yet.
     * @param fullHash the hash of the engine's state.
     * @param file the snapshot file, or null if there is none.
     */
    public record Finished(long sequence, long fullHash, Path file) {
        /** The value before the first snapshot. */
        public static final Finished NONE = new Finished(0, 0, null);
    }

    private record Request(long sequence, CompletableFuture<Finished> answer) {
    }

    /**
     * Creates the snapshot writer without starting its thread.
     *
     * @param settings the settings.
     */
    public SnapshotFollower(final FollowerSettings settings) {
        this(settings, (sequence, chain) -> { }, () -> { });
    }

    SnapshotFollower(final FollowerSettings settings, final SyncListener forced, final Runnable onStart) {
        this.settings = settings;
        this.forced = forced;
        this.onStart = onStart;
    }

    /**
     * Records the snapshot from which the exchange was restored as the newest one.
     *
     * @param snapshot the restored snapshot.
     */
    public void restored(final Finished snapshot) {
        newest = snapshot;
    }

    /**
     * Requests a snapshot without waiting for it.
     *
     * @param sequence the journal's last sequence, which must not be below that of an earlier request.
     * @return a future that completes on the snapshot thread.
     */
    public CompletableFuture<Finished> take(final long sequence) {
        final CompletableFuture<Finished> answer = new GuardedFuture<>(() -> Thread.currentThread() == thread);
        requests.add(new Request(sequence, answer));
        start();
        wake();
        if (failure != null || closed) {
            refuseAll();
        }
        return answer;
    }

    /** {@return the newest finished snapshot, or {@link Finished#NONE}} */
    public Finished newest() {
        return newest;
    }

    /** {@return the failure that stopped the snapshot thread, or null} */
    public Throwable failure() {
        return failure;
    }

    /** Stops the thread after any snapshot that is being written. All other pending requests fail. */
    @Override
    public void close() {
        final Thread running;
        synchronized (this) {
            closed = true;
            running = thread;
        }
        if (running != null && running != Thread.currentThread()) {
            join(running);
        }
        refuseAll();
    }

    private void run() {
        onStart.run();
        try (FollowedEngine followed = new FollowedEngine(settings)) {
            SnapshotRetention.removeUnfinished(settings.snapshots());
            while (!closed) {
                // A dependent action may have set the interrupt status, which would close the next snapshot's file.
                Thread.interrupted();
                LockSupport.parkNanos(follow(followed) ? REST_NS : IDLE_NS);
            }
        } catch (final Throwable t) {
            failure = t;
            settings.messages().accept("FATAL the snapshot writer stopped; no snapshots are written until the next"
                + " start: " + t + policyHint(t));
            refuseAll();
        }
    }

    /**
     * Replays records, but never past a sequence that may still be requested. To ensure this, it reads the journal's
     * end before it reads the requests.
     */
    private boolean follow(final FollowedEngine followed) {
        final long last = followed.knownEnd();
        final Request request = requests.peek();
        final long to = request == null ? last : Math.min(last, request.sequence);
        advance(followed, Math.min(to, followed.sequence() + PIECE));
        if (request != null && followed.sequence() >= request.sequence) {
            requests.remove();
            answer(followed, request);
            return true;
        }
        return request != null || followed.sequence() < to;
    }

    private static void advance(final FollowedEngine followed, final long to) {
        boolean there = true;
        while (there && followed.sequence() < to) {
            there = followed.next();
        }
    }

    private void answer(final FollowedEngine followed, final Request request) {
        if (followed.sequence() > request.sequence) {
            request.answer.completeExceptionally(new EverbookException("the snapshot of sequence " + request.sequence
                + " was requested too late: the snapshot writer is at " + followed.sequence()));
            return;
        }
        try {
            newest = write(followed);
            request.answer.complete(newest);
        } catch (final EverbookException ex) {
            request.answer.completeExceptionally(ex);
            settings.messages().accept("the snapshot of sequence " + request.sequence + " was not written: "
                + ex.getMessage());
        } catch (final Throwable t) {
            request.answer.completeExceptionally(t);
            throw t;
        }
    }

    private Finished write(final FollowedEngine followed) {
        JournalForce.all(settings.journal());
        forced.upTo(followed.sequence(), followed.chain());
        final Path file = SnapshotFile.write(
            followed.engine(), followed.chain(), settings.snapshots(), settings.stopPoints());
        SnapshotRetention.keep(settings.snapshots(), settings.keep());
        final Finished finished = new Finished(followed.sequence(), followed.engine().fullHash(), file);
        isPolicyTried |= followed.tryPolicy(file);
        return finished;
    }

    private String policyHint(final Throwable t) {
        return t instanceof DivergenceException && isPolicyTried
            ? "; the engine was restored from its own snapshot, so its risk policy either has state that write and"
                + " read do not preserve, or depends on something other than its arguments" : "";
    }

    private void refuseAll() {
        for (Request request = requests.poll(); request != null; request = requests.poll()) {
            request.answer.completeExceptionally(new EverbookException("no snapshot of sequence " + request.sequence
                + " is written: the snapshot writer " + (failure == null ? "is closed" : "stopped: " + failure),
                failure));
        }
    }

    private synchronized void start() {
        if (thread == null && !closed) {
            thread = new Thread(this::run, "snapshot-follower");
            thread.setDaemon(true);
            thread.start();
        }
    }

    private synchronized void wake() {
        LockSupport.unpark(thread);
    }

    /** Waits despite interrupts, because the journal must stay open while the thread reads it. */
    private static void join(final Thread running) {
        LockSupport.unpark(running);
        boolean isInterrupted = false;
        while (running.isAlive()) {
            try {
                running.join();
            } catch (final InterruptedException ex) {
                isInterrupted = true;
            }
        }
        if (isInterrupted) {
            Thread.currentThread().interrupt();
        }
    }

    /** Is notified of how far the journal is synced, before the snapshot that relies on it is written. */
    @FunctionalInterface
    interface SyncListener {
        void upTo(long sequence, long chain);
    }
}
