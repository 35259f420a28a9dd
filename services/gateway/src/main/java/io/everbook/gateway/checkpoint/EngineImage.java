package io.everbook.gateway.checkpoint;

import io.everbook.engine.EngineConfig;
import io.everbook.engine.FrozenState;
import io.everbook.engine.MatchingEngine;
import io.everbook.engine.SnapshotSource;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;

/** The engine's snapshot in a checkpoint. Each record follows its length, and a length of zero ends the image. */
final class EngineImage {
    private EngineImage() {
    }

    /** Writes an image, and returns its length in bytes. */
    static long write(final FrozenState state, final OutputStream to) throws IOException {
        final DataOutputStream out = new DataOutputStream(new BufferedOutputStream(to));
        final long[] total = {0};
        state.write(0, (buffer, offset, length) -> {
            final byte[] record = new byte[length];
            buffer.getBytes(offset, record);
            total[0] += Integer.BYTES + length;
            try {
                out.writeInt(length);
                out.write(record);
            } catch (final IOException ex) {
                throw new UncheckedIOException(ex);
            }
        });
        out.writeInt(0);
        out.flush();
        return total[0];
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
