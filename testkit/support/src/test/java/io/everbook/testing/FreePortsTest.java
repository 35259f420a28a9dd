package io.everbook.testing;

import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.net.BindException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.stream.IntStream;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

class FreePortsTest {
    private static final InetAddress LOOPBACK = InetAddress.getLoopbackAddress();

    @Test
    void shouldNeverHandOutAPortTwice() {
        final int first = FreePorts.reserve(25);

        assertThat(FreePorts.reserve(1)).isGreaterThanOrEqualTo(first + 25);
    }

    @Test
    void shouldShowItsReservationToOtherJvms() {
        final int port = FreePorts.reserve(1);

        assertThatThrownBy(() -> new ServerSocket(port, 1, LOOPBACK).close()).isInstanceOf(BindException.class);
    }

    @Test
    void shouldSkipARunThatContainsAPortInUse() throws IOException {
        try (DatagramSocket used = bindFrom(FreePorts.reserve(10) + 23)) {
            final int first = FreePorts.reserve(30);

            assertThat(used.getLocalPort()).isNotIn(IntStream.range(first, first + 30).boxed().toList());
        }
    }

    /** Another build on this machine may use the port. */
    private static DatagramSocket bindFrom(final int port) throws IOException {
        try {
            return new DatagramSocket(port, LOOPBACK);
        } catch (final BindException taken) {
            return bindFrom(port + 1);
        }
    }
}
