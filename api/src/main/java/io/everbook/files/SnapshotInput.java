package io.everbook.files;

import io.everbook.api.EverbookException;
import io.everbook.api.Xxh64;
import io.everbook.protocol.MessageHeaderDecoder;
import io.everbook.protocol.SnapshotEndDecoder;
import io.everbook.protocol.SnapshotStartDecoder;
import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Reads the records of an engine snapshot through a small buffer, so that the file may have any size. The layout is
 * drawn in {@code io.everbook.embedded.SnapshotFile}. The hash is at the end of the file: records can be trusted only
 * after {@link #verify}. Every failure is an {@link EverbookException} that names the file. This class is not thread
 * safe.
 */
public final class SnapshotInput implements AutoCloseable {
    /** The first eight bytes of a snapshot. */
    public static final long MAGIC = 0x31_6B_6F_6F_62_72_76_45L;
    /** The bytes in front of each record. */
    public static final int FRAME = 8;

    private static final int CAPACITY = 1 << 16;
    private static final int HEADER = MessageHeaderDecoder.ENCODED_LENGTH;

    private final byte[] bytes = new byte[CAPACITY];
    private final UnsafeBuffer buffer = new UnsafeBuffer(bytes);
    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final Path file;
    private final InputStream in;
    private long discarded;
    private int position;
    private int limit;
    private int length;
    private long hash;
    private boolean isAtEnd;

    /**
     * The metadata stored in a snapshot.
     *
     * @param sequence of the last command in the state.
     * @param chain the journal's checksum at that sequence.
     * @param fullHash of the engine's state.
     */
    public record Summary(long sequence, long chain, long fullHash) {
    }

    /** Opens a snapshot before its first record. */
    public SnapshotInput(final Path file) {
        this.file = file;
        try {
            in = Files.newInputStream(file);
        } catch (final IOException e) {
            throw unreadable(e);
        }
    }

    /**
     * Reads a whole snapshot and checks its hash.
     *
     * @return the snapshot's metadata.
     */
    public static Summary verify(final Path file) {
        try (SnapshotInput input = new SnapshotInput(file)) {
            final long sequence = input.readStart();
            Summary summary = null;
            while (input.next()) {
                if (input.is(SnapshotEndDecoder.TEMPLATE_ID, SnapshotEndDecoder.BLOCK_LENGTH)) {
                    final SnapshotEndDecoder end =
                        new SnapshotEndDecoder().wrapAndApplyHeader(input.buffer, input.offset(), input.header);
                    summary = new Summary(sequence, end.chain(), end.fullHash());
                }
            }
            input.check(summary != null, "its last record is missing");
            return summary;
        }
    }

    /**
     * Reads the sequence from the start of a snapshot that may be incomplete or damaged.
     *
     * @param maxSequence the highest sequence that it can have.
     * @return the unverified sequence, or 0 if it cannot be read or is out of range.
     */
    public static long peekSequence(final Path file, final long maxSequence) {
        try (SnapshotInput input = new SnapshotInput(file)) {
            final long sequence = input.readStart();
            return sequence > 0 && sequence <= maxSequence ? sequence : 0;
        } catch (final EverbookException e) {
            return 0;
        }
    }

    /**
     * Moves to the next record.
     *
     * @return false at the end of a file whose hash is right.
     */
    public boolean next() {
        if (isAtEnd) {
            return false;
        }
        if (discarded + position == 0) {
            check(fill(Long.BYTES) && buffer.getLong(0, ByteOrder.LITTLE_ENDIAN) == MAGIC,
                "it does not start with the magic number of a snapshot");
            position = Long.BYTES;
        }
        check(fill(FRAME + Long.BYTES), "it is truncated");
        length = buffer.getInt(position, ByteOrder.LITTLE_ENDIAN);
        if (length == 0) {
            check(!fill(FRAME + Long.BYTES + 1), "it has extra bytes after its last record");
            check(buffer.getLong(position + FRAME, ByteOrder.LITTLE_ENDIAN) == hash, "its hash does not match its"
                + " contents");
            isAtEnd = true;
            return false;
        }
        check(length >= HEADER && length <= CAPACITY - FRAME, "a record has an invalid length");
        check(fill(FRAME + length), "it is truncated");
        hash = Xxh64.hash(buffer, position, FRAME + length, hash);
        position += FRAME + length;
        return true;
    }

    /** {@return the buffer that holds the current record until the next move} */
    public DirectBuffer buffer() {
        return buffer;
    }

    /** {@return where the current record's message header begins} */
    public int offset() {
        return position - length;
    }

    /** {@return the length of the current record in bytes} */
    public int length() {
        return length;
    }

    @Override
    public void close() {
        CloseHelper.quietClose(in);
    }

    private long readStart() {
        check(next() && is(SnapshotStartDecoder.TEMPLATE_ID,
            SnapshotStartDecoder.sequenceEncodingOffset() + Long.BYTES), "its first record is missing");
        return new SnapshotStartDecoder().wrapAndApplyHeader(buffer, offset(), header).sequence();
    }

    private boolean is(final int templateId, final int minBlockLength) {
        return header.wrap(buffer, offset()).templateId() == templateId && length >= HEADER + minBlockLength;
    }

    /** Returns whether the buffer now holds that many bytes from the position on. */
    private boolean fill(final int needed) {
        if (limit - position < needed) {
            System.arraycopy(bytes, position, bytes, 0, limit - position);
            discarded += position;
            limit -= position;
            position = 0;
            try {
                limit += in.readNBytes(bytes, limit, CAPACITY - limit);
            } catch (final IOException e) {
                throw unreadable(e);
            }
        }
        return limit - position >= needed;
    }

    private void check(final boolean holds, final String otherwise) {
        if (!holds) {
            throw new EverbookException(
                "the snapshot " + file + " is damaged at offset " + (discarded + position) + ": " + otherwise);
        }
    }

    private EverbookException unreadable(final IOException cause) {
        return new EverbookException("cannot read the snapshot " + file + ": " + cause, cause);
    }
}
