package io.everbook.testing;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.BindException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Reserves UDP ports on loopback, so that test JVMs and whole builds can run side by side. Thread safe.
 *
 * <p>A site binds its ports late and frees them whenever it is killed, so a port that is free now is not enough. A
 * reservation is therefore a TCP socket with the same port number, which other test JVMs respect and which the
 * operating system closes when this JVM ends. The range lies below the ephemeral ports and below those of the demo.
 */
public final class FreePorts {
    private static final int FIRST = 10_000;
    private static final int END = 23_000;
    private static final int BLOCK = 10;
    private static final InetAddress LOOPBACK = InetAddress.getLoopbackAddress();
    private static final List<ServerSocket> RESERVATIONS = new ArrayList<>();
    private static int next = FIRST;

    private FreePorts() {
    }

    /**
     * Reserves consecutive ports until this JVM ends.
     *
     * @return the first of them.
     * @throws IllegalStateException if the range has no such run of ports left.
     */
    public static synchronized int reserve(final int count) {
        int first = next;
        while (next - first < count) {
            if (next >= END) {
                throw new IllegalStateException(
                    "There are no " + count + " consecutive free ports left between " + FIRST + " and " + END + ".");
            }
            final boolean isReserved = reserveBlock(next);
            next += BLOCK;
            first = isReserved ? first : next;
        }
        return first;
    }

    /** {@return a reserved port on loopback, as {@code ADDRESS:PORT}} */
    public static String endpoint() {
        return "127.0.0.1:" + reserve(1);
    }

    private static boolean reserveBlock(final int first) {
        try {
            RESERVATIONS.add(new ServerSocket(first, 1, LOOPBACK));
        } catch (final BindException taken) {
            return false;
        } catch (final IOException ex) {
            throw new UncheckedIOException(ex);
        }
        return IntStream.range(first, first + BLOCK).allMatch(FreePorts::isFree);
    }

    private static boolean isFree(final int port) {
        try {
            new DatagramSocket(port, LOOPBACK).close();
            return true;
        } catch (final BindException taken) {
            return false;
        } catch (final IOException ex) {
            throw new UncheckedIOException(ex);
        }
    }
}
