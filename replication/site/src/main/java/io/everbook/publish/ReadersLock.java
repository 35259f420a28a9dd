package io.everbook.publish;

import io.everbook.api.EverbookException;
import io.everbook.files.PrivateDirectories;
import io.everbook.journal.OsLock;

import java.io.IOException;
import java.nio.file.Path;

/**
 * Ensures that only one process runs readers in a directory. The operating system releases the lock when the process
 * ends, even after a crash.
 */
final class ReadersLock {
    private ReadersLock() {
    }

    static OsLock acquire(final Path directory) {
        final Path file = directory.resolve("readers.lock");
        try {
            PrivateDirectories.create(directory);
            final OsLock lock = OsLock.tryAcquire(file);
            if (lock == null) {
                throw new EverbookException(OsLock.isHeldByThisProcess(file)
                    ? "readers are already running in this process and have locked " + file
                    : "another process runs readers and has locked " + file + "; stop it first");
            }
            return lock;
        } catch (final IOException e) {
            throw new EverbookException("cannot lock " + file + ": " + e, e);
        }
    }
}
