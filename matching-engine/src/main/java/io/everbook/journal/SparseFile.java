package io.everbook.journal;

import net.openhft.posix.OpenFlag;
import net.openhft.posix.PosixAPI;

import java.nio.file.Path;

/**
 * Finds the regions of a sparse file that hold data. Queue files are mostly unallocated, and reading those parts would
 * take longer than reading the records. Without file system support, the whole file counts as data.
 */
final class SparseFile implements AutoCloseable {
    static final long NONE = -1;

    private static final int NO_SUCH_PLACE = 6;
    /** Of Linux; the library's flag of that name has the number of SEEK_HOLE. */
    private static final int SEEK_DATA = 3;

    private final PosixAPI posix = PosixAPI.posix();
    private final int descriptor;

    SparseFile(final Path file) {
        descriptor = posix.open(file.toString(), OpenFlag.O_RDONLY, 0);
    }

    /**
     * Where the next data lies.
     *
     * @param from a place in the file.
     * @return that place, or one behind it; {@link #NONE} if there is no data from there on.
     */
    long nextData(final long from) {
        final long found = descriptor < 0 ? NONE : posix.lseek(descriptor, from, SEEK_DATA);
        if (found >= 0) {
            return found;
        }
        return descriptor >= 0 && posix.lastError() == NO_SUCH_PLACE ? NONE : from;
    }

    @Override
    public void close() {
        if (descriptor >= 0) {
            posix.close(descriptor);
        }
    }
}
