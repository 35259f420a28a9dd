package io.everbook.embedded;

import io.everbook.api.EverbookException;
import io.everbook.api.internal.GuardedFuture;
import io.everbook.api.internal.Internal;
import io.everbook.engine.FrozenState;
import io.everbook.engine.MatchingEngine;
import io.everbook.journal.CpuAvoider;
import io.everbook.journal.JournalForce;
import org.agrona.CloseHelper;

import java.nio.file.Path;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/**
 * Writes snapshots in the background, so that matching does not wait for one. It syncs the journal up to a snapshot's
 * sequence, and then writes the state from one of two sources:
 * <ul>
 * <li>A {@link FrozenState} of the matching engine, which costs nothing between snapshots.</li>
 * <li>A second engine, which replays the journal from the newest snapshot and compares its events with the stored
 * ones. It doubles the engine's memory use, and pauses after each batch so that catching up uses at most half a core.
 * With a custom risk policy it is restored from each snapshot that it writes. A policy that omits state from
 * snapshots, or reads a clock, is therefore detected at the first command that it decides differently, and not at a
 * restart months later.</li>
 * </ul>
 *
 * <p>It runs on its own thread, which starts with the first {@link #take}. Running inside the exchange's process
 * ensures that it cannot read a journal that is being repaired, cannot be started twice, and needs no separate
 * configuration.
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
    private final CpuAvoider cpus = new CpuAvoider();
    private volatile Path engineTask;
    private volatile Finished newest = Finished.NONE;
    private volatile Throwable failure;
    private volatile boolean closed;
    private volatile FollowedEngine followed;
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

    /** Without a frozen state, the second engine writes the snapshot, and may then stay for the next one. */
    private record Request(
        long sequence, FrozenState frozen, long chain, boolean keepsEngine, CompletableFuture<Finished> answer) {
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
     * Requests a snapshot from the second engine, without waiting for it.
     *
     * @param sequence the journal's last sequence, which must not be below that of an earlier request.
     * @return a future that completes on the snapshot thread.
     */
    public CompletableFuture<Finished> take(final long sequence) {
        return request(sequence, null, 0, true);
    }

    /**
     * Requests a snapshot of an engine's present state, without waiting for it. It is called on the engine's thread.
     *
     * @param engine the engine, whose last record the journal must hold.
     * @param chain the checksum of that record.
     * @param verifies whether the second engine writes the snapshot.
     * @return a future that completes on the snapshot thread.
     * @hidden
     */
    @Internal
    public CompletableFuture<Finished> take(final MatchingEngine engine, final long chain, final boolean verifies) {
        engineTask = CpuAvoider.currentTask();
        // A frozen state can take as much memory as the engine, so only one may wait beside the one being written.
        final boolean freezes = !verifies && requests.isEmpty();
        return request(engine.sequence(), freezes ? freeze(engine) : null, chain, verifies);
    }

    private FrozenState freeze(final MatchingEngine engine) {
        try {
            return engine.freeze();
        } catch (final RuntimeException | OutOfMemoryError ex) {
            settings.messages().accept("a second engine writes the snapshot of sequence " + engine.sequence()
                + ", because the state could not be copied: " + ex);
            return null;
        }
    }

    /**
     * {@return whether a second engine is running}
     *
     * @hidden
     */
    @Internal
    public boolean hasSecondEngine() {
        return followed != null;
    }

    private CompletableFuture<Finished> request(
        final long sequence, final FrozenState frozen, final long chain, final boolean keepsEngine) {
        final CompletableFuture<Finished> answer = new GuardedFuture<>(() -> Thread.currentThread() == thread);
        requests.add(new Request(sequence, frozen, chain, keepsEngine, answer));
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
        try (cpus) {
            SnapshotRetention.removeUnfinished(settings.snapshots());
            while (!closed) {
                // A dependent action may have set the interrupt status, which would close the next snapshot's file.
                Thread.interrupted();
                LockSupport.parkNanos(work() ? REST_NS : followed == null ? Long.MAX_VALUE : IDLE_NS);
            }
        } catch (final Throwable t) {
            failure = t;
            settings.messages().accept("FATAL the snapshot writer stopped; no snapshots are written until the next"
                + " start: " + t + policyHint(t));
        } finally {
            refuseAll();
            stopFollowing();
        }
    }

    private boolean work() {
        final Request request = requests.peek();
        if (request != null && request.frozen != null) {
            answer(request);
            return true;
        }
        if (request != null && followed == null) {
            followed = new FollowedEngine(settings);
        }
        return followed != null && follow();
    }

    /**
     * Replays records, but never past a sequence that may still be requested. To ensure this, it reads the journal's
     * end before it reads the requests.
     */
    private boolean follow() {
        final long last = followed.knownEnd();
        final Request request = requests.peek();
        final long to = request == null ? last : Math.min(last, request.sequence);
        advance(Math.min(to, followed.sequence() + PIECE));
        if (request != null && followed.sequence() >= request.sequence) {
            answer(request);
            return true;
        }
        return request != null || followed.sequence() < to;
    }

    private void advance(final long to) {
        boolean there = true;
        while (there && followed.sequence() < to) {
            there = followed.next();
        }
    }

    private void stopFollowing() {
        CloseHelper.quietClose(followed);
        followed = null;
    }

    private void answer(final Request request) {
        if (!requests.remove(request)) {
            return;
        } else if (request.frozen == null && followed.sequence() > request.sequence) {
            request.answer.completeExceptionally(new EverbookException("the snapshot of sequence " + request.sequence
                + " was requested too late: the snapshot writer is at " + followed.sequence()));
            return;
        }
        try {
            newest = write(request);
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

    private Finished write(final Request request) {
        cpus.avoid(engineTask);
        try (FrozenState frozen = request.frozen) {
            final long chain = frozen != null ? request.chain : followed.chain();
            JournalForce.all(settings.journal());
            forced.upTo(request.sequence, chain);
            final Path file = frozen == null
                ? SnapshotFile.write(followed.engine(), chain, settings.snapshots(), settings.stopPoints())
                : SnapshotFile.write(
                    request.sequence, sink -> frozen.write(chain, sink), settings.snapshots(), settings.stopPoints());
            SnapshotRetention.keep(settings.snapshots(), settings.keep());
            isPolicyTried |= request.keepsEngine && followed.tryPolicy(file);
            return new Finished(
                request.sequence, frozen == null ? followed.engine().fullHash() : frozen.fullHash(), file);
        } finally {
            final Request next = requests.peek();
            if (!request.keepsEngine && (next == null || next.frozen != null)) {
                stopFollowing();
            }
        }
    }

    private String policyHint(final Throwable t) {
        return t instanceof DivergenceException && isPolicyTried
            ? "; the engine was restored from its own snapshot, so its risk policy either has state that write and"
                + " read do not preserve, or depends on something other than its arguments" : "";
    }

    private void refuseAll() {
        for (Request request = requests.poll(); request != null; request = requests.poll()) {
            CloseHelper.close(request.frozen);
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
