package io.everbook.history.sql;

import javax.net.SocketFactory;

import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.SocketAddress;

/**
 * Gives each host of a PostgreSQL URL its own time to accept a connection. The driver has one timeout for all, so a
 * dead host would leave the next one a millisecond. The driver asks only for unconnected sockets.
 */
public final class HostSockets extends SocketFactory {
    /** The time that each host has at least. */
    public static final int CONNECT_TIMEOUT_SECONDS = 5;

    @Override
    public Socket createSocket() {
        return new Socket() {
            @Override
            public void connect(final SocketAddress address, final int timeoutMs) throws IOException {
                super.connect(address, Math.max(timeoutMs, 1_000 * CONNECT_TIMEOUT_SECONDS));
            }
        };
    }

    @Override
    public Socket createSocket(final String host, final int port) {
        throw new UnsupportedOperationException();
    }

    @Override
    public Socket createSocket(final InetAddress host, final int port) {
        throw new UnsupportedOperationException();
    }

    @Override
    public Socket createSocket(final String host, final int port, final InetAddress local, final int localPort) {
        throw new UnsupportedOperationException();
    }

    @Override
    public Socket createSocket(final InetAddress host, final int port, final InetAddress local, final int localPort) {
        throw new UnsupportedOperationException();
    }
}
