package io.everbook.gateway.checkpoint;

import io.everbook.engine.EngineConfig;
import io.everbook.engine.MatchingEngine;
import io.everbook.engine.SnapshotSource;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import java.io.BufferedInputStream;
import java.io.ByteArrayInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.SequenceInputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.List;

/**
 * An engine snapshot in memory, so that the gateway's thread never waits for the disk. Each record follows its length,
 * and a length of zero ends the image.
 */
final class EngineImage {
    private static final int CHUNK_LENGTH = 1 << 18;

    private final Deque<ByteBuffer> chunks = new ArrayDeque<>();

    EngineImage(final MatchingEngine engine) {
        engine.writeSnapshot(this::append);
    }

    private void append(final DirectBuffer buffer, final int offset, final int length) {
        if (chunks.isEmpty() || chunks.getLast().remaining() < Integer.BYTES + length) {
            chunks.add(ByteBuffer.allocate(Math.max(CHUNK_LENGTH, Integer.BYTES + length)));
        }
        buffer.getBytes(offset, chunks.getLast().putInt(length), length);
    }

    /** Returns the length in bytes. */
    long length() {
        return chunks.stream().mapToLong(ByteBuffer::position).sum();
    }

    void write(final OutputStream out) throws IOException {
        for (final ByteBuffer chunk : chunks) {
            out.write(chunk.array(), 0, chunk.position());
        }
        out.write(new byte[Integer.BYTES]);
    }

    MatchingEngine restore(final EngineConfig config) {
        final List<InputStream> parts = new ArrayList<>();
        chunks.forEach(chunk -> parts.add(new ByteArrayInputStream(chunk.array(), 0, chunk.position())));
        parts.add(new ByteArrayInputStream(new byte[Integer.BYTES]));
        return read(new SequenceInputStream(Collections.enumeration(parts)), config);
    }

    static MatchingEngine read(final InputStream in, final EngineConfig config) {
        return MatchingEngine.restore(
            config, new Records(new DataInputStream(new BufferedInputStream(in)), new UnsafeBuffer(0, 0)));
    }

    private record Records(DataInputStream in, DirectBuffer buffer) implements SnapshotSource {
        @Override
        public boolean next() {
            try {
                buffer.wrap(in.readNBytes(in.readInt()));
                return length() > 0;
            } catch (final IOException ex) {
                throw new UncheckedIOException(ex);
            }
        }

        @Override
        public int offset() {
            return 0;
        }

        @Override
        public int length() {
            return buffer.capacity();
        }
    }
}
