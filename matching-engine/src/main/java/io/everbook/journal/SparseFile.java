package io.everbook.journal;

import java.nio.file.Path;

/**
 * Finds the regions of a sparse file that hold data. Queue files are mostly unallocated, and reading those parts would
 * take longer than reading the records. Without file system support, the whole file counts as data.
 */
final class SparseFile implements AutoCloseable {
    static final long NONE = Platform.NONE;

    private final int descriptor;

    SparseFile(final Path file) {
        descriptor = Platform.open(file, false);
    }

    /**
     * Where the next data lies.
     *
     * @param from a place in the file.
     * @return that place, or one behind it; {@link #NONE} if there is no data from there on.
     */
    long nextData(final long from) {
        return Platform.nextData(descriptor, from);
    }

    @Override
    public void close() {
        Platform.close(descriptor);
    }
}
