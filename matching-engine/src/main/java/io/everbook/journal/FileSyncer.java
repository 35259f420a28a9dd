package io.everbook.journal;

import net.openhft.chronicle.core.Jvm;
import org.agrona.CloseHelper;

import java.io.File;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;

import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.WRITE;

/**
 * Syncs (fsync) journal files through its own handles, which covers writes through any mapping, and throws if the disk
 * fails. After a roll it syncs the old file, the new file, the queue's metadata table and the directory.
 */
class FileSyncer implements AutoCloseable {
    private static final int FORMER_MAX = 8;

    private final Path directory;
    private final Deque<FileChannel> former = new ArrayDeque<>();
    private FileChannel current;
    private boolean directoryForced;

    FileSyncer(final Path directory) {
        this.directory = directory;
    }

    void file(final File file) throws IOException {
        if (current != null) {
            former.add(current);
            current = null;
        }
        current = open(file.toPath(), READ, WRITE);
        directoryForced = false;
        if (former.size() > FORMER_MAX) {
            forceFormer();
        }
    }

    /**
     * Syncs all.
     *
     * @return whether this was the first time since another file was begun.
     */
    boolean force() throws IOException {
        final boolean isFirst = !directoryForced;
        if (!former.isEmpty()) {
            forceFormer();
        }
        if (current != null) {
            current.force(false);
        }
        if (isFirst) {
            forceDirectory();
        }
        return isFirst;
    }

    private void forceFormer() throws IOException {
        while (!former.isEmpty()) {
            former.peek().force(false);
            former.remove().close();
        }
    }

    private void forceDirectory() throws IOException {
        forcePath(directory.resolve(QueueFiles.METADATA));
        forcePath(directory);
        directoryForced = true;
    }

    /** Opens a file that stays open when its thread is interrupted: else nobody would know what is on the disk. */
    static FileChannel open(final Path path, final OpenOption... options) throws IOException {
        final FileChannel channel = FileChannel.open(path, options);
        Jvm.doNotCloseOnInterrupt(FileSyncer.class, channel);
        return channel;
    }

    static void forcePath(final Path path) throws IOException {
        try (FileChannel channel = open(path, READ)) {
            channel.force(true);
        }
    }

    @Override
    public void close() {
        CloseHelper.closeAll(former);
        CloseHelper.close(current);
    }
}
