package io.everbook.testkit.process;

import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;

/**
 * Suspends threads of this process through the JVM's debug agent, until it is closed. Unlike a thread that the kernel
 * freezes, a suspended thread does not block safepoints, so all other threads keep running.
 *
 * <p>It speaks the wire protocol (JDWP) itself, because the JDK's client subscribes to every class load and would slow
 * down the site. Not thread-safe.
 */
public final class ThreadStall implements AutoCloseable {
    private static final int PORT = 8_000;
    /** Starts the agent. Its port is fixed and has no authentication, so the site needs its own network namespace. */
    public static final String FLAG =
        "-agentlib:jdwp=transport=dt_socket,server=y,suspend=n,quiet=y,address=127.0.0.1:" + PORT;
    private static final byte[] HANDSHAKE = "JDWP-Handshake".getBytes(StandardCharsets.US_ASCII);
    private static final int HEADER_LENGTH = 11;
    private static final short ALL_THREADS = 0x0104;
    private static final short NAME = 0x0B01;
    private static final short SUSPEND = 0x0B02;
    private final Socket socket = new Socket(InetAddress.getByName("127.0.0.1"), PORT);
    private final DataInputStream input = new DataInputStream(socket.getInputStream());

    ThreadStall() throws IOException {
        socket.setTcpNoDelay(true);
        socket.getOutputStream().write(HANDSHAKE);
        input.readFully(new byte[HANDSHAKE.length]);
    }

    /** Suspends every thread whose name contains a text, and returns their number. */
    int suspend(final String text) throws IOException {
        final ByteBuffer threads = call(ALL_THREADS);
        int suspended = 0;
        for (int left = threads.getInt(); left > 0; left--) {
            final long thread = threads.getLong();
            // The reply is empty if the thread has ended meanwhile.
            if (StandardCharsets.UTF_8.decode(call(NAME, thread)).toString().contains(text)) {
                call(SUSPEND, thread);
                suspended++;
            }
        }
        return suspended;
    }

    /** The agent resumes all threads when its connection ends. */
    @Override
    public void close() throws IOException {
        socket.close();
    }

    private ByteBuffer call(final short command, final long... ids) throws IOException {
        final ByteBuffer request = ByteBuffer.allocate(HEADER_LENGTH + ids.length * Long.BYTES);
        request.putInt(request.capacity()).putInt(0).put((byte) 0).putShort(command).asLongBuffer().put(ids);
        socket.getOutputStream().write(request.array());
        final byte[] reply = new byte[input.readInt() - HEADER_LENGTH];
        input.skipNBytes(HEADER_LENGTH - Integer.BYTES);
        input.readFully(reply);
        return ByteBuffer.wrap(reply);
    }
}
