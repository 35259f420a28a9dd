package io.everbook.publish;

import io.everbook.api.EverbookException;
import io.everbook.files.PrivateDirectories;
import org.agrona.CloseHelper;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Path;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.WRITE;

/**
 * Ensures that only one process runs readers in a directory. The operating system releases the lock when the process
 * ends, even after a crash.
 */
final class ReadersLock implements AutoCloseable {
    private final FileChannel channel;

    private ReadersLock(final FileChannel channel) {
        this.channel = channel;
    }

    static ReadersLock acquire(final Path directory) {
        final Path file = directory.resolve("readers.lock");
        FileChannel channel = null;
        try {
            PrivateDirectories.create(directory);
            channel = FileChannel.open(file, CREATE, WRITE);
            if (channel.tryLock() != null) {
                return new ReadersLock(channel);
            }
        } catch (final IOException e) {
            CloseHelper.quietClose(channel);
            throw new EverbookException("cannot lock " + file + ": " + e, e);
        } catch (final OverlappingFileLockException heldByThisProcess) {
            CloseHelper.quietClose(channel);
            throw new EverbookException("readers are already running in this process and have locked " + file,
                heldByThisProcess);
        }
        CloseHelper.quietClose(channel);
        throw new EverbookException("another process runs readers and has locked " + file + "; stop it first");
    }

    @Override
    public void close() {
        CloseHelper.quietClose(channel);
    }
}
