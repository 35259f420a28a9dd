package io.everbook.client.connection;

import io.aeron.protocol.HeaderFlyweight;
import org.agrona.CloseHelper;
import org.agrona.collections.Long2ObjectHashMap;
import org.agrona.concurrent.UnsafeBuffer;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.PortUnreachableException;
import java.net.SocketAddress;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.DatagramChannel;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.util.List;

/**
 * Announces {@link ReturnPath}s to one port of a site, and forwards packets between that port and the local media
 * drivers. A packet that cannot be sent counts as lost, which Aeron repairs. Used by the {@link Relay}'s thread.
 */
final class RelayLink {
    private static final int TOKENS_A_PACKET = 128;
    private static final int SOCKET_BUFFER = 1 << 21;
    private static final int MAX_PORT = 0xFFFF;
    /** An open stream has heartbeats, so one that is silent for this many announcements has ended. */
    private static final int SILENT_ROUNDS = 60;

    private final Long2ObjectHashMap<ReturnPath> paths = new Long2ObjectHashMap<>();
    private final Long2ObjectHashMap<Receiver> streams = new Long2ObjectHashMap<>();
    private final ByteBuffer in = RelayPacket.allocate(Mtu.MAX);
    private final UnsafeBuffer received = new UnsafeBuffer(in);
    private final ByteBuffer out = RelayPacket.allocate(RelayPacket.FRAME + Mtu.MAX);
    private final InetSocketAddress site;
    private final Selector selector;
    private DatagramChannel toSite;
    /** Null until the site sends a stream, which it never does without NAT. */
    private DatagramChannel toDrivers;

    /** The local receiver of one stream. */
    private static final class Receiver {
        private final long token;
        private final InetSocketAddress address;
        private int silentRounds;

        Receiver(final long token, final InetSocketAddress address) {
            this.token = token;
            this.address = address;
        }
    }

    RelayLink(final InetSocketAddress site, final Selector selector) {
        this.site = site;
        this.selector = selector;
    }

    /** The socket is replaced after a failure, because this machine's address may have changed. */
    void announce(final List<ReturnPath> some) {
        some.forEach(path -> paths.put(path.token().value(), path));
        try {
            if (null == toSite) {
                toSite = open(this::fromSite);
                toSite.connect(site);
            }
            final InetSocketAddress own = (InetSocketAddress) toSite.getLocalAddress();
            for (int from = 0; from < some.size(); from += TOKENS_A_PACKET) {
                RelayPacket.begin(out, RelayPacket.ANNOUNCE, own.getPort()).put(RelayPacket.address(own));
                some.subList(from, Math.min(some.size(), from + TOKENS_A_PACKET))
                    .forEach(path -> out.putLong(path.token().value()));
                toSite.write(out.flip());
            }
        } catch (final PortUnreachableException siteIsDown) {
            return;
        } catch (final IOException | UnsupportedOperationException | IllegalArgumentException noRoute) {
            CloseHelper.quietClose(toSite);
            toSite = null;
        }
    }

    /** Called once for each regular announcement. */
    void forgetOld() {
        paths.values().removeIf(path -> path.endpoints().isEmpty());
        streams.values().removeIf(receiver -> ++receiver.silentRounds > SILENT_ROUNDS);
    }

    private DatagramChannel open(final Runnable reader) throws IOException {
        final DatagramChannel channel = DatagramChannel.open();
        try {
            channel.configureBlocking(false).register(selector, SelectionKey.OP_READ, reader);
            return channel.setOption(StandardSocketOptions.SO_RCVBUF, SOCKET_BUFFER);
        } catch (final IOException ex) {
            channel.close();
            throw ex;
        }
    }

    private void fromSite() {
        try {
            if (toSite.read(in.clear()) < RelayPacket.MIN_FRAME) {
                return;
            }
            in.flip();
            if (in.getShort(HeaderFlyweight.TYPE_FIELD_OFFSET) == HeaderFlyweight.HDR_TYPE_RTTM
                && in.getInt(RelayPacket.KIND) == RelayPacket.SETUP && !onSetup()) {
                return;
            }
            final Receiver receiver = streams.get(RelayPacket.stream(received, in.position()));
            if (null != receiver) {
                receiver.silentRounds = 0;
                toDrivers.send(in, receiver.address);
            }
        } catch (final IOException lost) {
            return;
        }
    }

    /** Learns a stream's receiver, and leaves the position at the setup frame. */
    private boolean onSetup() throws IOException {
        final int port = in.getInt(RelayPacket.PORT);
        final ReturnPath path = in.limit() < RelayPacket.FRAME + RelayPacket.MIN_FRAME || port <= 0 || port > MAX_PORT
            ? null : paths.get(in.getLong(RelayPacket.TOKEN));
        if (null == path) {
            return false;
        }
        toDrivers = null == toDrivers ? open(this::fromDriver) : toDrivers;
        streams.put(RelayPacket.stream(received, RelayPacket.FRAME),
            new Receiver(path.token().value(), new InetSocketAddress(HostNames.SYSTEM.address(path.host()), port)));
        in.position(RelayPacket.FRAME);
        return true;
    }

    private void fromDriver() {
        try {
            final SocketAddress source = toDrivers.receive(in.clear());
            final Receiver receiver =
                in.position() < RelayPacket.MIN_FRAME ? null : streams.get(RelayPacket.stream(received, 0));
            if (null != receiver && null != toSite && receiver.address.equals(source)) {
                toSite.write(
                    RelayPacket.begin(out, RelayPacket.CONTROL, 0).putLong(receiver.token).put(in.flip()).flip());
            }
        } catch (final IOException lost) {
            return;
        }
    }

    /** Returns true. */
    boolean close() {
        CloseHelper.quietCloseAll(toSite, toDrivers);
        return true;
    }
}
