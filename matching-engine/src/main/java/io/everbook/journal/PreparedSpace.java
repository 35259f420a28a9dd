package io.everbook.journal;

import org.agrona.BitUtil;

import java.io.File;
import java.io.IOException;

/**
 * Preallocates disk blocks ahead of writes to a mapped file, so that a full disk causes an exception here and not a
 * torn record. The file's content and length do not change. It does nothing on systems without preallocation. It is
 * used on the writer's thread and does not allocate heap memory.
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
    private long end;

    /**
     * Turns to another file.
     *
     * @param file     to prepare from now on.
     * @param position behind the last byte that was appended to it.
     * @throws IOException if the disk is full.
     */
    void file(final File file, final long position) throws IOException {
        close();
        this.file = file;
        descriptor = Platform.open(file.toPath(), true);
        end = position;
        cover(position);
    }

    /**
     * Ensures that everything up to a position is prepared, and what follows it.
     *
     * @param position behind what is about to be appended.
     * @return whether there was anything to do.
     * @throws IOException if the disk is full.
     */
    boolean cover(final long position) throws IOException {
        final boolean isDue = position + MARGIN > end;
        if (isDue) {
            final long from = end;
            end = BitUtil.align(position + MARGIN, CHUNK);
            allocate(from, end - from);
        }
        return isDue;
    }

    private void allocate(final long offset, final long length) throws IOException {
        if (!Platform.preallocate(descriptor, offset, length)) {
            throw new IOException("no space is left on the disk of " + file);
        }
    }

    @Override
    public void close() {
        Platform.close(descriptor);
        descriptor = Platform.NONE;
    }
}
