package io.everbook.api.wallet;

import org.agrona.CloseHelper;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Admits one writer to a file. POSIX releases a process's lock when it closes any descriptor of the locked file, so the
 * lock is on a separate file, which this process never opens twice.
 */
final class WriterLock implements AutoCloseable {
    private static final Map<Path, WriterLock> HELD = new ConcurrentHashMap<>();

    private final Path path;
    private FileChannel file;

    WriterLock(final Path guarded) throws IOException {
        path = Path.of(guarded.toRealPath() + ".lock");
    }

    /** Returns whether the lock was free. The caller closes this object in either case. */
    boolean acquire() throws IOException {
        if (HELD.putIfAbsent(path, this) != null) {
            return false;
        }
        file = FileChannel.open(path, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
        return file.tryLock() != null;
    }

    @Override
    public void close() {
        CloseHelper.quietClose(file);
        HELD.remove(path, this);
    }
}
