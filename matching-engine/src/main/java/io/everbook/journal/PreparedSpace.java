package io.everbook.journal;

import org.agrona.BitUtil;

import java.io.File;
import java.io.IOException;

/**
 * Preallocates disk blocks ahead of writes to a mapped file, so that a full disk causes an exception here and not a
 * torn record. The file's content and length do not change. It does nothing on systems without preallocation. It
 * does not allocate heap memory. It is used on the writer's thread, except for {@link #allocateAhead}.
 *
 * <p>The blocks are deliberately not filled with zeros, because the kernel faults pages in faster by itself, in larger
 * units ({@link PageToucher}).
 */
final class PreparedSpace implements AutoCloseable {
    static final int PAGE = 4096;
    /** How much there is behind a position at least: room for what the queue itself puts beside a record. */
    static final int MARGIN = 512 * 1024;

    private static final int CHUNK = 1 << 20;

    private File file;
    private int descriptor = Platform.NONE;
    /** The file has blocks up to here. Only the writer changes it. */
    private volatile long end;
    /** The file also has blocks up to here, which the writer need not allocate. */
    private volatile long endAhead;

    /**
     * Turns to another file.
     *
     * @param file     to prepare from now on.
     * @param position behind the last byte that was appended to it.
     * @throws IOException if the disk is full.
     */
    synchronized void file(final File file, final long position) throws IOException {
        close();
        endAhead = 0;
        this.file = file;
        descriptor = Platform.open(file.toPath(), true);
        end = position;
        cover(position);
    }

    /**
     * Ensures that everything up to a position is prepared, and what follows it.
     *
     * @param position behind what is about to be appended.
     * @return whether the position needed another chunk, which happens once per MiB.
     * @throws IOException if the disk is full.
     */
    boolean cover(final long position) throws IOException {
        final boolean isDue = position + MARGIN > end;
        if (isDue) {
            final long from = Math.max(end, endAhead);
            final long to = BitUtil.align(position + MARGIN, CHUNK);
            if (from < to) {
                allocate(from, to - from);
            }
            end = to;
        }
        return isDue;
    }

    /**
     * Allocates further blocks on another thread, which saves {@link #cover} a system call of about 100 microseconds.
     * If the disk is full, the writer's own attempt reports it. The lock keeps the descriptor open.
     *
     * @param length how many bytes to allocate beyond those that the writer has asked for.
     */
    synchronized void allocateAhead(final long length) {
        final long covered = end;
        final long from = Math.max(covered, endAhead);
        if (from < covered + length && Platform.preallocate(descriptor, from, covered + length - from)) {
            endAhead = covered + length;
        }
    }

    private void allocate(final long offset, final long length) throws IOException {
        if (!Platform.preallocate(descriptor, offset, length)) {
            throw new IOException("no space is left on the disk of " + file);
        }
    }

    @Override
    public synchronized void close() {
        Platform.close(descriptor);
        descriptor = Platform.NONE;
    }
}
