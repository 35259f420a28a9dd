package io.everbook.gateway.sandbox;

import org.agrona.CloseHelper;

import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.Socket;

/** A blocking client socket to a gateway on this host. One thread may read while another writes. */
public abstract class SocketClient implements AutoCloseable {
    private static final int TIMEOUT_MS = 15_000;

    private final Socket socket;
    private final InputStream in;
    private final OutputStream out;

    protected SocketClient(final Socket socket) {
        this.socket = socket;
        try {
            socket.setTcpNoDelay(true);
            socket.setSoTimeout(TIMEOUT_MS);
            in = new BufferedInputStream(socket.getInputStream(), 1 << 16);
            out = new BufferedOutputStream(socket.getOutputStream(), 1 << 16);
        } catch (final IOException ex) {
            throw new UncheckedIOException(ex);
        }
    }

    /** Connects to the port on loopback. */
    public static Socket connect(final int port) {
        try {
            return new Socket(InetAddress.getLoopbackAddress(), port);
        } catch (final IOException ex) {
            throw new UncheckedIOException(ex);
        }
    }

    /** Writes bytes, and flushes them if asked to. */
    public final void write(final byte[] bytes, final boolean flushes) {
        try {
            out.write(bytes);
            if (flushes) {
                out.flush();
            }
        } catch (final IOException ex) {
            throw new UncheckedIOException(ex);
        }
    }

    final byte[] read(final int length) {
        try {
            final byte[] bytes = in.readNBytes(length);
            if (bytes.length < length) {
                throw new EOFException("the gateway has closed the connection");
            }
            return bytes;
        } catch (final IOException ex) {
            throw new UncheckedIOException(ex);
        }
    }

    /** Reads up to and including the given text. */
    public final String readUntil(final String end) {
        final StringBuilder text = new StringBuilder();
        do {
            text.append((char) read(1)[0]);
        } while (text.indexOf(end, Math.max(0, text.length() - end.length())) < 0);
        return text.toString();
    }

    @Override
    public final void close() {
        CloseHelper.quietClose(socket);
    }
}
