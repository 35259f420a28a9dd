package io.everbook.testkit.verify.gateway;

import org.agrona.CloseHelper;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * A TCP relay on loopback between one client and the gateways, which can fail as a network does. Like a load balancer,
 * it forwards each new connection to the next gateway. Thread safe.
 */
final class Relay implements AutoCloseable {
    private final Set<Socket> sockets = ConcurrentHashMap.newKeySet();
    private final ServerSocket server;
    private final List<Integer> targets;
    private volatile boolean isSilent;

    Relay(final List<Integer> targets) {
        this.targets = targets;
        try {
            server = new ServerSocket(0, 0, InetAddress.getLoopbackAddress());
        } catch (final IOException ex) {
            throw new UncheckedIOException(ex);
        }
        startThread(this::accept);
    }

    int port() {
        return server.getLocalPort();
    }

    /** Discards all traffic, hides each end's close from the other, and turns new connections away. */
    void silence() {
        isSilent = true;
    }

    /** Whether the client or a gateway still keeps its end of a connection open. */
    boolean hasOpenEnd() {
        return !sockets.isEmpty();
    }

    /** Closes the current connections and forwards new ones. */
    void reset() {
        CloseHelper.quietCloseAll(List.copyOf(sockets));
        isSilent = false;
    }

    private void accept() {
        for (int turn = 0; !server.isClosed(); turn++) {
            Socket client = null;
            try {
                client = server.accept();
                if (isSilent) {
                    client.close();
                } else {
                    join(client, new Socket(InetAddress.getLoopbackAddress(), targets.get(turn % targets.size())));
                }
            } catch (final IOException gatewayIsDown) {
                CloseHelper.quietClose(client);
            }
        }
    }

    private void join(final Socket client, final Socket gateway) {
        sockets.addAll(List.of(client, gateway));
        startThread(() -> forward(client, gateway));
        startThread(() -> forward(gateway, client));
    }

    private void forward(final Socket from, final Socket to) {
        final byte[] buffer = new byte[1 << 14];
        boolean isOpen = true;
        while (isOpen) {
            isOpen = copy(from, to, buffer);
        }
        CloseHelper.quietCloseAll(from, isSilent ? null : to);
        sockets.remove(from);
    }

    private boolean copy(final Socket from, final Socket to, final byte[] buffer) {
        try {
            final int length = from.getInputStream().read(buffer);
            if (length > 0 && !isSilent) {
                to.getOutputStream().write(buffer, 0, length);
            }
            return length >= 0;
        } catch (final IOException closed) {
            return false;
        }
    }

    private static void startThread(final Runnable task) {
        final Thread thread = new Thread(task, "relay");
        thread.setDaemon(true);
        thread.start();
    }

    @Override
    public void close() {
        CloseHelper.quietClose(server);
        reset();
    }
}
