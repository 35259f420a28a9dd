package io.everbook.cli.doctor;

import io.everbook.site.IpEndpoint;
import io.everbook.site.SiteConfig;
import io.everbook.site.SiteMember;

import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** The doctor of another site as it seems from here, over a way that has a fault. */
final class FarDoctor implements AutoCloseable {
    private final List<DatagramSocket> sockets = new ArrayList<>();
    private final int settings;
    private final Way way;

    /** The ports from the first on that are let through, the longest packet that is, the delay, the far clock. */
    record Way(int ports, int longest, long delayMs, long aheadMs) {
        static final Way SOUND = new Way(6, Integer.MAX_VALUE, 0, 0);
    }

    FarDoctor(final SiteMember site, final SiteConfig config, final Way way) throws IOException {
        this.way = way;
        settings = Probes.hash(config.agreement());
        for (final String endpoint : Probes.endpoints(site).limit(way.ports()).toList()) {
            final DatagramSocket socket = new DatagramSocket(IpEndpoint.address(endpoint));
            sockets.add(socket);
            new Thread(() -> answer(socket)).start();
        }
    }

    private void answer(final DatagramSocket socket) {
        try {
            while (true) {
                final DatagramPacket packet = new DatagramPacket(new byte[2_048], 2_048);
                socket.receive(packet);
                final Probe probe = Probe.read(ByteBuffer.wrap(packet.getData(), 0, packet.getLength()));
                if (probe != null && packet.getLength() <= way.longest()) {
                    Thread.sleep(way.delayMs());
                    packet.setData(probe.answer(new Machine().wallNs() + TimeUnit.MILLISECONDS.toNanos(way.aheadMs()),
                        settings).write(packet.getLength()).array());
                    socket.send(packet);
                }
            }
        } catch (final IOException | InterruptedException closed) {
            socket.close();
        }
    }

    @Override
    public void close() {
        sockets.forEach(DatagramSocket::close);
    }
}
