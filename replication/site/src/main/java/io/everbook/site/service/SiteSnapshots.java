package io.everbook.site.service;

import io.everbook.api.EverbookException;
import io.everbook.embedded.FollowerSettings;
import io.everbook.embedded.SnapshotFollower;
import io.everbook.embedded.SnapshotFollower.Finished;
import io.everbook.engine.MatchingEngine;
import io.everbook.logging.Log;
import io.everbook.site.SiteConfig;
import io.everbook.site.state.SiteState;
import org.agrona.CloseHelper;

import java.io.UncheckedIOException;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;

/**
 * Obtains a site's engine snapshots, either from its own second engine or from the member that writes them for all
 * (design rule 9).
 *
 * <p>A shared snapshot reaches every member, so a fault in it would too. The writer therefore offers it only if its
 * matching engine had the same full hash at that sequence. A fetched hash is never reported or compared (rule 11).
 *
 * <p>A site fetches only while it has no second engine, which would run past the sequence in the meantime. If the fetch
 * fails, a new second engine starts from the newest snapshot. Snapshots finish in the order of their requests.
 *
 * <p>The thread that applies the records calls {@link #take}. The lock is never held during I/O.
 */
final class SiteSnapshots implements AutoCloseable {
    private static final Log LOGGER = Log.of(SiteSnapshots.class);

    /** Requests that arrived during a fetch. They cancel it, because they need a second engine anyway. */
    private final Queue<Request> deferred = new ConcurrentLinkedQueue<>();
    private final int self;
    private final long terms;
    private final SiteState state;
    private final MatchingEngine engine;
    private final FollowerSettings settings;
    private final SnapshotFetcher fetcher;
    private volatile SnapshotFollower follower;
    private volatile Finished newest;
    private volatile long newestBytes;
    private volatile long newestMs;
    private volatile long promised;
    private volatile long offered;
    private volatile boolean isSuspect;
    private volatile boolean isClosed;
    private CompletableFuture<Void> fetching;
    private Request latest;

    private record Request(long sequence, boolean isShareable, CompletableFuture<Finished> result) {
    }

    SiteSnapshots(
        final SiteConfig config, final SiteState state, final EngineSnapshot start, final FollowerSettings settings,
        final SnapshotFetcher fetcher) {
        this.state = state;
        this.settings = settings;
        this.fetcher = fetcher;
        self = config.member();
        engine = start.engine();
        terms = SnapshotSharing.terms(config.snapshots(), engine.maxLogicVersion());
        store(start.finished());
        // A snapshot that can be shared may have been fetched before the restart.
        if (newest.sequence() > 0 && !SnapshotSharing.allows(engine)) {
            state.hashed(newest.sequence(), newest.fullHash());
        }
        state.figures().add(SnapshotSharing.TERMS, this::terms);
        state.figures().add(SnapshotSharing.PROMISED, () -> promised);
        state.figures().add(SnapshotSharing.OFFERED, () -> offered);
        state.figures().add("snapshotSequence", state::snapshotSequence);
        state.figures().add("snapshotMs", () -> newestMs);
        state.figures().add("snapshotEngine", () -> follower == null || hasFailed() ? 0 : 1);
    }

    Finished newest() {
        return newest;
    }

    /**
     * Requests a snapshot at the engine's sequence.
     *
     * @param chain the checksum of the record at that sequence.
     * @param mayShare false if every site is to compute it.
     * @return a future that completes on a background thread, when the snapshot and the journal are synced.
     */
    synchronized CompletableFuture<Finished> take(final long chain, final boolean mayShare) {
        final Request request =
            new Request(engine.sequence(), SnapshotSharing.allows(engine), new CompletableFuture<>());
        final int writer = mayShare ? writer(request) : SnapshotSharing.NONE;
        latest = request;
        if (fetching != null) {
            deferred.add(request);
        } else if (writer == self) {
            writeForAll(request, engine.fullHash());
        } else if (writer == SnapshotSharing.NONE || follower != null) {
            compute(request, true);
        } else {
            fetching = CompletableFuture.runAsync(() -> fetch(request, writer, chain), task -> {
                final Thread thread = new Thread(task, "snapshot-fetcher");
                thread.setDaemon(true);
                thread.start();
            });
        }
        return request.result;
    }

    @Override
    public void close() {
        final CompletableFuture<Void> running;
        synchronized (this) {
            isClosed = true;
            running = fetching;
        }
        if (running != null) {
            running.exceptionally(failure -> null).join();
        }
        CloseHelper.close(follower);
    }

    /** A dispute between sites is settled only by hashes that each of them has computed. */
    private long terms() {
        return isSuspect || hasFailed() || state.figures().value("sitesDiffering") > 0 ? 0 : terms;
    }

    private boolean hasFailed() {
        final SnapshotFollower running = follower;
        return running != null && running.failure() != null;
    }

    private int writer(final Request request) {
        return !request.isShareable ? SnapshotSharing.NONE
            : SnapshotSharing.writer(self, state.leader() == self, terms(), state.readyPeers(), newestBytes);
    }

    private synchronized SnapshotFollower follower() {
        if (follower == null) {
            follower = new SnapshotFollower(settings);
            if (isClosed) {
                follower.close();
            }
        }
        return follower;
    }

    private void compute(final Request request, final boolean mayRelease) {
        follower().take(request.sequence).whenComplete((snapshot, failure) -> {
            if (failure != null) {
                request.result.completeExceptionally(failure);
                return;
            }
            state.hashed(snapshot.sequence(), snapshot.fullHash());
            finish(request, snapshot);
            final int writer = writer(request);
            if (mayRelease && writer != SnapshotSharing.NONE && writer != self) {
                releaseAfter(request);
            }
        });
    }

    private void writeForAll(final Request request, final long expectedHash) {
        promised = request.sequence;
        follower().take(request.sequence).whenComplete((snapshot, failure) -> {
            if (failure == null && snapshot.fullHash() == expectedHash) {
                offered = snapshot.sequence();
                state.reportedHash(snapshot.sequence(), snapshot.fullHash());
                finish(request, snapshot);
            } else {
                promised = 0;
                request.result.completeExceptionally(
                    failure == null ? discard(request, snapshot, expectedHash) : failure);
            }
        });
    }

    /** It is unknown which of the two engines is wrong. */
    private EverbookException discard(final Request request, final Finished snapshot, final long expectedHash) {
        final String message = "at sequence " + snapshot.sequence() + " this site's engine has the full hash 0x"
            + Long.toHexString(expectedHash) + ", but its second engine has 0x" + Long.toHexString(snapshot.fullHash())
            + ". The snapshot is discarded and sharing stops. Check this host's memory and restart the site";
        isSuspect = true;
        LOGGER.error(snapshot.file().toFile().delete() ? message : message + " after deleting " + snapshot.file());
        releaseAfter(request);
        return new EverbookException(message);
    }

    private void releaseAfter(final Request request) {
        final SnapshotFollower released;
        synchronized (this) {
            if (request != latest) {
                return;
            }
            released = follower;
            follower = null;
        }
        released.close();
    }

    private void fetch(final Request request, final int writer, final long chain) {
        try {
            finish(request, fetcher.fetch(writer, request.sequence, chain, () -> isClosed || !deferred.isEmpty()));
        } catch (final UncheckedIOException ex) {
            // A second fsync could succeed although the records are lost. A closed follower refuses all requests.
            isSuspect = true;
            follower().close();
            LOGGER.fatal("no snapshots are written until the next start: " + ex);
        } catch (final Throwable ex) {
            if (!isClosed) {
                LOGGER.warn("computing the snapshot of sequence " + request.sequence + " here, because it was not"
                    + " fetched from member " + writer + ": " + ex.getMessage());
            }
        } finally {
            endFetch(request);
        }
    }

    private synchronized void endFetch(final Request request) {
        fetching = null;
        if (!request.result.isDone()) {
            compute(request, false);
        }
        for (Request next = deferred.poll(); next != null; next = deferred.poll()) {
            compute(next, true);
        }
    }

    private void finish(final Request request, final Finished snapshot) {
        store(snapshot);
        request.result.complete(snapshot);
    }

    private void store(final Finished snapshot) {
        newest = snapshot;
        newestBytes = snapshot.file() == null ? 0 : snapshot.file().toFile().length();
        newestMs = snapshot.file() == null ? 0 : snapshot.file().toFile().lastModified();
        state.snapshotSequence(snapshot.sequence());
    }
}
