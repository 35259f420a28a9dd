package io.everbook.testkit.fault.network;

import io.everbook.testkit.process.RigException;
import org.agrona.concurrent.UnsafeBuffer;

import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.function.Consumer;

/**
 * Reads lines from a file descriptor only when input is available, so that one thread can serve several descriptors.
 */
final class LineInput {
    private static final int LENGTH = 16_384;
    private final UnsafeBuffer buffer = new UnsafeBuffer(ByteBuffer.allocateDirect(LENGTH));
    private final ByteArrayOutputStream line = new ByteArrayOutputStream();
    private final int fd;

    LineInput(final int fd) {
        this.fd = fd;
    }

    /**
     * Reads the available input.
     *
     * @param onLine called with every line that is complete.
     * @return whether there is more to come; false at the end.
     */
    boolean read(final Consumer<String> onLine) {
        final int length = (int) LibC.INSTANCE.read(fd, buffer.addressOffset(), LENGTH);
        if (length < 0 && LibC.errno() != LibC.EINTR) {
            throw new RigException("cannot read the control input: errno " + LibC.errno());
        }
        for (int i = 0; i < length; i++) {
            take(buffer.getByte(i), onLine);
        }
        return length != 0;
    }

    private void take(final byte next, final Consumer<String> onLine) {
        if (next != '\n') {
            line.write(next);
        } else {
            final String text = line.toString(StandardCharsets.UTF_8);
            line.reset();
            onLine.accept(text);
        }
    }
}
