package io.everbook.journal;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;

/**
 * Finds the bytes of a sparse file that are not zero. Queue files are mostly unallocated, so it skips holes where the
 * system reports them. Elsewhere it must read them.
 */
final class SparseFile implements AutoCloseable {
    static final long NONE = Platform.NONE;

    private static final int PIECE = 256 << 10;

    private final ByteBuffer piece = ByteBuffer.allocateDirect(PIECE);
    private final ByteBuffer zeros = ByteBuffer.allocate(PIECE);
    private final FileChannel channel;
    private final int descriptor;

    SparseFile(final Path file) throws IOException {
        channel = FileChannel.open(file);
        descriptor = Platform.open(file, false);
    }

    /** Returns the position of the first byte from the given one that is not zero, or {@link #NONE}. */
    long nextData(final long from) throws IOException {
        long position = Platform.nextData(descriptor, from);
        while (position != NONE && channel.read(piece.clear(), position) > 0) {
            final int found = piece.flip().mismatch(zeros.limit(piece.limit()));
            if (found >= 0) {
                return position + found;
            }
            position = Platform.nextData(descriptor, position + piece.limit());
        }
        return NONE;
    }

    @Override
    public void close() throws IOException {
        Platform.close(descriptor);
        channel.close();
    }
}
