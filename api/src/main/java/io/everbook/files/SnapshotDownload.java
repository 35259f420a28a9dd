package io.everbook.files;

import io.everbook.api.EverbookException;
import org.agrona.DirectBuffer;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.function.Consumer;

/**
 * A snapshot that arrives from a site in parts. Sites serve their newest snapshot at or below a sequence, from an
 * offset on. This class chooses both, so that an interrupted transfer continues in the same file even if the site has
 * written a newer one, and so that a damaged snapshot is followed by an older one. This class is not thread safe.
 */
public final class SnapshotDownload {
    private final Path file;
    private long ceiling;
    private long length;

    /**
     * Prepares a download.
     *
     * @param file        where to keep it; the first part overwrites the file.
     * @param maxSequence the highest sequence wanted.
     */
    public SnapshotDownload(final Path file, final long maxSequence) {
        this.file = file;
        ceiling = maxSequence;
    }

    /** {@return the sequence for the next request} */
    public long maxSequence() {
        final long begun = length == 0 ? 0 : SnapshotInput.peekSequence(file, ceiling);
        return begun == 0 ? ceiling : begun;
    }

    /** {@return the bytes received, which is the offset for the next request} */
    public long length() {
        return length;
    }

    /** {@return the file, or null if the site has sent nothing} */
    public Path file() {
        return length == 0 ? null : file;
    }

    /**
     * Appends a part.
     *
     * @param offset where it begins.
     * @param partLength in bytes.
     */
    public void append(final DirectBuffer buffer, final int offset, final int partLength) {
        final byte[] bytes = new byte[partLength];
        buffer.getBytes(offset, bytes);
        try {
            Files.write(file, bytes, StandardOpenOption.CREATE,
                length == 0 ? StandardOpenOption.TRUNCATE_EXISTING : StandardOpenOption.APPEND);
            length += partLength;
        } catch (final IOException e) {
            throw new EverbookException("cannot write a site's snapshot to " + file + ": " + e, e);
        }
    }

    /** Discards what was received, before another site is asked. */
    public void restart() {
        length = 0;
    }

    /**
     * Verifies the file after its last part. If it is damaged, the download restarts with an older snapshot.
     *
     * @return whether the download is finished, with a sound snapshot or with none.
     */
    public boolean finish(final Consumer<String> warnings) {
        try {
            if (length > 0) {
                SnapshotInput.verify(file);
            }
            return true;
        } catch (final EverbookException e) {
            warnings.accept("skipping a site's snapshot and trying an older one or the journal: " + e.getMessage());
            ceiling = SnapshotInput.peekSequence(file, ceiling) - 1;
            restart();
            return ceiling < 1;
        }
    }
}
