package io.everbook.embedded;

import io.everbook.api.Xxh64;
import io.everbook.engine.SnapshotSink;
import io.everbook.files.SnapshotInput;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;

/** Frames and hashes the records of a {@link SnapshotFile}; {@link SnapshotInput} reads them. */
final class SnapshotFrames implements SnapshotSink {
    private static final int FRAME = SnapshotInput.FRAME;
    private static final int CAPACITY = 1 << 18;

    private final FileChannel channel;
    private final ByteBuffer bytes = ByteBuffer.allocateDirect(CAPACITY);
    private final UnsafeBuffer buffer = new UnsafeBuffer(bytes);
    private int length;
    private long hash;

    SnapshotFrames(final FileChannel channel) {
        this.channel = channel;
        buffer.putLong(0, SnapshotInput.MAGIC, ByteOrder.LITTLE_ENDIAN);
        length = Long.BYTES;
    }

    @Override
    public void record(final DirectBuffer record, final int offset, final int recordLength) {
        if (length + FRAME + recordLength + FRAME + Long.BYTES > CAPACITY) {
            flush();
        }
        final int start = length;
        putFrame(recordLength);
        buffer.putBytes(length, record, offset, recordLength);
        length += recordLength;
        hash = Xxh64.hash(buffer, start, length - start, hash);
    }

    void flush() {
        try {
            bytes.limit(length).position(0);
            while (bytes.hasRemaining()) {
                channel.write(bytes);
            }
            bytes.clear();
            length = 0;
        } catch (final IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    void finish() {
        putFrame(0);
        buffer.putLong(length, hash, ByteOrder.LITTLE_ENDIAN);
        length += Long.BYTES;
        flush();
    }

    private void putFrame(final int recordLength) {
        buffer.putInt(length, recordLength, ByteOrder.LITTLE_ENDIAN);
        buffer.putInt(length + Integer.BYTES, 0, ByteOrder.LITTLE_ENDIAN);
        length += FRAME;
    }
}
