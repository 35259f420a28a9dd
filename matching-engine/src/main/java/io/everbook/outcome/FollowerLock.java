package io.everbook.outcome;

import io.everbook.journal.OsLock;

import java.io.IOException;
import java.nio.file.Path;

/** The lock that allows one writer per outcome store. */
final class FollowerLock {
    static final String FILE_NAME = "follower.lock";

    private FollowerLock() {
    }

    static OsLock acquire(final Path directory) {
        final Path file = directory.resolve(FILE_NAME);
        try {
            final OsLock lock = OsLock.tryAcquire(file);
            if (lock == null) {
                throw StoreException.unusable("the store has a writer already, which holds " + file, null);
            }
            return lock;
        } catch (final IOException e) {
            throw StoreException.unusable("cannot lock " + file + ": " + e, e);
        }
    }
}
