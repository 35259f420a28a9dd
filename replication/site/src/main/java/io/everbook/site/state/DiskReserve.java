package io.everbook.site.state;

import io.everbook.files.AtomicFiles;
import io.everbook.journal.ReservedSpace;
import io.everbook.logging.Log;
import org.agrona.IoUtil;
import org.agrona.concurrent.Agent;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * Watches the free space of a site's disk, and holds a reserve that no other program can take. When less than the
 * reserve's size is free besides it, the site is short of space and releases the reserve, so that it can still record
 * cancels. Runs on the inquiry thread.
 */
public final class DiskReserve implements Agent {
    /** Below this much free space, the journal and the log's archive halt the site. */
    public static final long FLOOR_BYTES = 8 << 20;

    static final String FILE = "disk-reserve";

    private static final Log LOGGER = Log.of(DiskReserve.class);
    private static final long INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(10);

    private final Path directory;
    private final long size;
    private final DiskState state;
    private final LongSupplier freeBytes;
    private CompletableFuture<Void> first = CompletableFuture.completedFuture(null);
    private long nextNs = System.nanoTime();
    private boolean isHeld;

    /** Creates the agent. With a size of 0, the site is never short of space. */
    public DiskReserve(final Path directory, final int sizeMb, final DiskState state, final LongSupplier freeBytes) {
        this.directory = directory;
        this.state = state;
        this.freeBytes = freeBytes;
        size = (long) sizeMb << 20;
    }

    /**
     * The first reserve loads a native library. On a busy machine that can take longer than the timeout of the inquiry
     * thread's Aeron clients, so another thread does it.
     */
    @Override
    public void onStart() {
        first = CompletableFuture.runAsync(this::measure, task -> new Thread(task, FILE).start())
            .exceptionally(failure -> {
                LOGGER.warn("cannot reserve disk space for cancels: " + failure.getCause());
                return null;
            });
    }

    @Override
    public int doWork() {
        final long nowNs = System.nanoTime();
        if (nowNs - nextNs >= 0 && first.isDone()) {
            nextNs = nowNs + INTERVAL_NS;
            measure();
        }
        return 0;
    }

    /** A shortage ends half a reserve above where it began, so that the state does not flap. */
    void measure() {
        final long free = freeBytes.getAsLong();
        final long enough = 2 * size + size / 2;
        final boolean wasShort = state.missingBytes() > 0;
        final boolean isShort = free < (wasShort ? enough : isHeld ? size : 2 * size);
        state.measured(free, isShort ? enough - free : 0);
        if (isShort && !wasShort) {
            release();
            LOGGER.warn("the disk of " + directory + " is short of space: " + (free >> 20) + " MiB are free, and"
                + " site.diskReserveMb=" + (size >> 20) + " needs " + (enough >> 20) + " MiB. New orders are rejected"
                + " while a majority of the members is short: free disk space");
        } else if (!isShort && !isHeld && size > 0) {
            hold();
            if (wasShort) {
                LOGGER.info("the disk of " + directory + " has enough space again");
            }
        }
    }

    private void hold() {
        isHeld = true;
        try {
            ReservedSpace.allocate(directory.resolve(FILE), size);
        } catch (final IOException ex) {
            LOGGER.warn("cannot reserve disk space for cancels: " + ex);
        }
    }

    /** A journalling file system counts the blocks as free only once the deletion is synced. */
    private void release() {
        isHeld = false;
        try {
            if (Files.deleteIfExists(directory.resolve(FILE))) {
                AtomicFiles.force(directory);
            }
        } catch (final IOException ex) {
            LOGGER.warn("cannot release the reserved disk space: " + ex);
        }
    }

    @Override
    public void onClose() {
        first.join();
        IoUtil.delete(directory.resolve(FILE).toFile(), true);
    }

    @Override
    public String roleName() {
        return "disk";
    }
}
