package io.everbook.site.service;

import io.everbook.api.EverbookException;
import io.everbook.embedded.FollowerSettings;
import io.everbook.embedded.SnapshotFile;
import io.everbook.embedded.SnapshotFollower.Finished;
import io.everbook.journal.JournalForce;
import io.everbook.site.SiteConfig;
import io.everbook.site.service.SnapshotSharing.Step;
import io.everbook.site.state.SiteState;
import org.agrona.concurrent.NanoClock;

import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

/** Waits for the writer's snapshot, copies it and verifies it. It blocks, and is used by one thread at a time. */
final class SnapshotFetcher {
    private static final long MIN_TIMEOUT_NS = TimeUnit.SECONDS.toNanos(30);
    private static final long POLL_NS = TimeUnit.MILLISECONDS.toNanos(20);

    private final SiteState state;
    private final Path journal;
    private final Path copy;
    private final long timeoutNs;
    private final NanoClock clock;
    private final Transfer transfer;

    /** Copies a member's newest snapshot at or before a sequence, and returns whether all of it has arrived. */
    @FunctionalInterface
    interface Transfer {
        boolean copy(int member, long sequence, Path to, BooleanSupplier isCancelled);
    }

    SnapshotFetcher(
        final SiteConfig config, final SiteState state, final FollowerSettings settings, final NanoClock clock,
        final Transfer transfer) {
        this.state = state;
        this.clock = clock;
        this.transfer = transfer;
        journal = settings.journal();
        copy = settings.snapshots().resolve("fetched" + SnapshotFile.UNFINISHED);
        timeoutNs = Math.max(MIN_TIMEOUT_NS, TimeUnit.MILLISECONDS.toNanos(config.snapshots().intervalMs()) / 2);
    }

    /**
     * Stores the writer's snapshot of a sequence, after syncing the journal on which it relies.
     *
     * @param chain this site's own checksum at that sequence.
     * @throws EverbookException if the snapshot is not available, is damaged or belongs to another history.
     * @throws java.io.UncheckedIOException if the journal cannot be synced.
     */
    Finished fetch(final int writer, final long sequence, final long chain, final BooleanSupplier isCancelled) {
        final long startNs = clock.nanoTime();
        final BooleanSupplier isOver = () -> isCancelled.getAsBoolean() || clock.nanoTime() - startNs > timeoutNs;
        awaitOffer(writer, sequence, isOver);
        try {
            require(transfer.copy(writer, sequence, copy, isOver), "the copy did not complete");
            final SnapshotFile file = SnapshotFile.load(copy);
            require(file.sequence() == sequence && file.chain() == chain, "the copy has sequence " + file.sequence()
                + " and chain 0x" + Long.toHexString(file.chain()) + "; expected chain 0x" + Long.toHexString(chain));
            JournalForce.all(journal);
            return new Finished(sequence, file.fullHash(), SnapshotFile.adopt(copy).path());
        } finally {
            copy.toFile().delete();
        }
    }

    private void awaitOffer(final int writer, final long sequence, final BooleanSupplier isOver) {
        Step step = SnapshotSharing.step(state.readyPeers(), writer, sequence);
        while (step == Step.WAIT) {
            require(!isOver.getAsBoolean(), "the writer has not finished it in time");
            LockSupport.parkNanos(POLL_NS);
            step = SnapshotSharing.step(state.readyPeers(), writer, sequence);
        }
        require(step == Step.FETCH, "the writer does not offer it, or a member is not ready");
    }

    private static void require(final boolean holds, final String otherwise) {
        if (!holds) {
            throw new EverbookException(otherwise);
        }
    }
}
