package io.everbook.site.generation;

import java.io.IOException;
import java.net.BindException;
import java.net.DatagramSocket;
import java.net.InetSocketAddress;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;

/** Finds free loopback endpoints for an isolated site, as drills and the warm-up use. Stateless. */
public final class Loopback {
    private static final String ADDRESS = "127.0.0.1";
    private static final int PORTS = 6;
    /** The ports are below the ephemeral range, from which another socket could take one before the site binds it. */
    private static final int LOWEST = 1_100;
    private static final int RANGE = 7_800;
    private static final AtomicLong TAKEN = new AtomicLong();

    private Loopback() {
    }

    /** {@return six currently unused endpoints per site; each process starts its search at a different port} */
    public static Iterator<String> endpoints(final int sites) throws IOException {
        final long first = ProcessHandle.current().pid() * PORTS + TAKEN.getAndAdd(PORTS * sites);
        final List<String> free = IntStream.range(0, RANGE).map(i -> LOWEST + (int) ((first + i) % RANGE))
            .filter(Loopback::isFree).limit(PORTS * sites).mapToObj(port -> ADDRESS + ":" + port).toList();
        if (free.size() < PORTS * sites) {
            throw new BindException("too few UDP ports of " + ADDRESS + " are free");
        }
        return free.iterator();
    }

    private static boolean isFree(final int port) {
        try (DatagramSocket socket = new DatagramSocket(new InetSocketAddress(ADDRESS, port))) {
            return socket.isBound();
        } catch (final IOException taken) {
            return false;
        }
    }
}
