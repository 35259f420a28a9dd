package io.everbook.journal;

import net.openhft.posix.OpenFlag;
import net.openhft.posix.PosixAPI;
import org.agrona.BitUtil;

import java.io.File;
import java.io.IOException;

/**
 * Preallocates disk blocks ahead of writes to a mapped file, so that a full disk causes an exception here and not a
 * torn record. The file's content and length do not change. It does nothing on file systems without preallocation. It
 * is used on the writer's thread and does not allocate heap memory.
 *
 * <p>The blocks are deliberately not filled with zeros, because the kernel faults pages in faster by itself, in larger
 * units ({@link PageToucher}).
 */
final class PreparedSpace implements AutoCloseable {
    static final int PAGE = 4096;
    /** How much there is behind a position at least: room for what the queue itself puts beside a record. */
    static final int MARGIN = 512 * 1024;

    private static final int CHUNK = 1 << 20;
    private static final int KEEP_SIZE = 1;
    private static final int ENOSPC = 28;
    private static final int EDQUOT = 122;
    private static final int NONE = -1;

    private final PosixAPI posix = PosixAPI.posix();
    private File file;
    private int descriptor = NONE;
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
        descriptor = posix.open(file.getPath(), OpenFlag.O_RDWR, 0);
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
        final int error = descriptor == NONE ? 0 : error(offset, length);
        if (error == ENOSPC || error == EDQUOT) {
            throw new IOException("no space is left on the disk of " + file);
        }
    }

    private int error(final long offset, final long length) {
        try {
            return posix.fallocate(descriptor, KEEP_SIZE, offset, length) == 0 ? 0 : posix.lastError();
        } catch (final RuntimeException unsupported) {
            return 0;
        }
    }

    @Override
    public void close() {
        if (descriptor != NONE) {
            posix.close(descriptor);
            descriptor = NONE;
        }
    }
}
