package io.everbook.engine.freeze;

import io.everbook.api.internal.NotInlined;
import org.agrona.UnsafeApi;

import java.util.concurrent.atomic.AtomicReferenceArray;
import java.util.function.IntFunction;

/**
 * The pieces of a table as they were at a {@link Freeze}, for a table that changes them in place. The engine saves a
 * piece before it first changes it. The reader copies a piece from the live table without a lock, and asks afterwards
 * whether it has been saved. If it has not, the engine had not begun to change it, and the reader's copy is right.
 */
public final class SavedPieces {
    private static final int PAGE_SHIFT = 10;
    private static final int PAGE_LENGTH = 1 << PAGE_SHIFT;
    /** Stands for a piece that the reader has kept, and that therefore need not be saved. */
    private static final Object TAKEN = new Object();

    private final Freeze freeze;
    private final int count;
    /** Pages are made when they are needed, so that a freeze does not take time for each piece. */
    private volatile AtomicReferenceArray<AtomicReferenceArray<Object>> pages;
    private volatile IntFunction<Object> copier;
    private SavedPieces earlier;

    /** The copier never returns null. The pieces of an earlier freeze of the same table may be null. */
    public SavedPieces(
        final Freeze freeze, final int count, final IntFunction<Object> copier, final SavedPieces earlier) {
        this.freeze = freeze;
        this.count = count;
        this.copier = copier;
        this.earlier = earlier == null ? null : earlier.save(Integer.MAX_VALUE);
        pages = new AtomicReferenceArray<>((count >> PAGE_SHIFT) + 1);
        freeze.onEnd(this::release);
    }

    /** Is called by the engine before it changes a piece. Returns what to call the next time, or null. */
    @NotInlined
    public SavedPieces save(final int piece) {
        if (earlier != null) {
            earlier = earlier.save(piece);
        }
        final AtomicReferenceArray<AtomicReferenceArray<Object>> all = pages;
        final IntFunction<Object> copies = copier;
        if (all == null || copies == null || freeze.isDone()) {
            return earlier;
        }
        if (piece < count) {
            saveIfNew(all, copies, piece);
        }
        return this;
    }

    private void saveIfNew(
        final AtomicReferenceArray<AtomicReferenceArray<Object>> all, final IntFunction<Object> copies,
        final int piece) {
        try {
            final AtomicReferenceArray<Object> page = page(all, piece);
            if (page.get(piece % PAGE_LENGTH) == null) {
                page.compareAndSet(piece % PAGE_LENGTH, null, copies.apply(piece));
                UnsafeApi.storeFence();
            }
        } catch (final OutOfMemoryError | IllegalStateException ex) {
            freeze.fail(ex);
        }
    }

    /** Is called by the reader after it has copied a piece. Returns the engine's copy, or null if its own is right. */
    public Object saved(final int piece) {
        UnsafeApi.loadFence();
        return page(pages, piece).get(piece % PAGE_LENGTH);
    }

    /** Does the same for a reader that keeps its copy, and does not ask for that piece again. */
    public Object take(final int piece) {
        UnsafeApi.loadFence();
        return page(pages, piece).getAndSet(piece % PAGE_LENGTH, TAKEN);
    }

    /** Is called by the reader when it needs no more pieces. */
    public void release() {
        pages = null;
        copier = null;
    }

    private static AtomicReferenceArray<Object> page(
        final AtomicReferenceArray<AtomicReferenceArray<Object>> all, final int piece) {
        if (all.get(piece >> PAGE_SHIFT) == null) {
            all.compareAndSet(piece >> PAGE_SHIFT, null, new AtomicReferenceArray<>(PAGE_LENGTH));
        }
        return all.get(piece >> PAGE_SHIFT);
    }
}
