package io.everbook.site.aeron.validation;

import io.aeron.driver.media.ReceiveChannelEndpoint;
import io.everbook.client.connection.ConnectionToken;
import io.everbook.client.connection.RelayPacket;
import io.everbook.client.connection.ReturnPath;
import org.agrona.collections.Long2ObjectHashMap;
import org.agrona.collections.Object2IntHashMap;
import org.agrona.concurrent.UnsafeBuffer;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;

/**
 * The requesters behind NAT that have announced a {@link ReturnPath} to one media driver. An announcement gets no
 * response, and only the holder of a token can redirect the streams that carry its alias. One address gets at most half
 * of the free places. The driver's receiver writes, and any thread may look up a route.
 */
public final class RelayRoutes {
    private static final int PLACES = 1 << 15;
    private static final int NEW_AT_ONCE = 4_096;
    private static final int NEW_PER_SECOND = 1_024;
    private static final long LIFE_NS = TimeUnit.SECONDS.toNanos(30);
    private static final long SWEEP_NS = TimeUnit.SECONDS.toNanos(1);
    private static final int MAX_CONTROL = 2_048;

    private final Map<String, Route> byAlias = new ConcurrentHashMap<>();
    private final Long2ObjectHashMap<Route> byToken = new Long2ObjectHashMap<>();
    private final Object2IntHashMap<InetAddress> taken = new Object2IntHashMap<>(0);
    private final SourceRateLimiter added = new SourceRateLimiter(NEW_AT_ONCE, NEW_PER_SECOND);
    private final ByteBuffer control = ByteBuffer.allocate(MAX_CONTROL);
    private long sweptNs = System.nanoTime();

    /** The way back to one requester. */
    public static final class Route {
        /** The socket that sends each stream, by its session and stream id. */
        private final Map<Long, InetSocketAddress> senders = new ConcurrentHashMap<>();
        private final long token;
        private final InetAddress firstSource;
        private volatile ReceiveChannelEndpoint port;
        private volatile InetSocketAddress relay;
        private long announcedNs;

        Route(final long token, final InetAddress firstSource) {
            this.token = token;
            this.firstSource = firstSource;
        }

        boolean isAt(final InetAddress source) {
            return relay.getAddress().equals(source);
        }

        /** {@return the requester's token} */
        public long token() {
            return token;
        }

        /**
         * Passes the control frames of a stream to a local port from now on.
         *
         * @return the source address with which they will arrive there.
         */
        public InetSocketAddress attach(final long stream, final int senderPort) {
            final InetSocketAddress bound = port.udpChannel().remoteData();
            final InetAddress own =
                bound.getAddress().isAnyLocalAddress() ? InetAddress.getLoopbackAddress() : bound.getAddress();
            senders.put(stream, new InetSocketAddress(own, senderPort));
            return new InetSocketAddress(own, bound.getPort());
        }

        /** Forgets a stream. */
        public void detach(final long stream) {
            senders.remove(stream);
        }

        /** Sends a packet from the port that the requester sends to, which is the only source that its NAT admits. */
        public void send(final ByteBuffer packet) {
            port.sendTo(packet, relay);
        }
    }

    /** Creates an empty table. */
    public RelayRoutes() {
    }

    /** {@return the route for the alias of a response channel, or null} */
    public Route find(final String alias) {
        return byAlias.get(alias);
    }

    /** Handles a round-trip measurement if it is a {@link RelayPacket}, and returns whether it was one. */
    boolean onPacket(
        final ReceiveChannelEndpoint port,
        final UnsafeBuffer packet,
        final int length,
        final InetSocketAddress source,
        final long nowNs) {
        final int kind = packet.getInt(RelayPacket.KIND, ByteOrder.LITTLE_ENDIAN);
        if (kind == RelayPacket.ANNOUNCE && RelayPacket.isTranslated(packet, source)) {
            sweep(nowNs);
            for (int offset = RelayPacket.TOKENS; offset + Long.BYTES <= length; offset += Long.BYTES) {
                onToken(packet.getLong(offset, ByteOrder.LITTLE_ENDIAN), port, source, nowNs);
            }
        } else if (kind == RelayPacket.CONTROL) {
            onControl(port, packet, length - RelayPacket.FRAME);
        }
        return kind == RelayPacket.ANNOUNCE || kind == RelayPacket.CONTROL;
    }

    private void onToken(
        final long token, final ReceiveChannelEndpoint port, final InetSocketAddress source, final long nowNs) {
        final Route known = byToken.get(token);
        final InetAddress address = source.getAddress();
        if (known == null && (taken.getValue(address) >= PLACES - byToken.size() || !added.take(source, nowNs))) {
            return;
        }
        final Route route = known == null ? new Route(token, address) : known;
        route.port = port;
        route.relay = source;
        route.announcedNs = nowNs;
        if (known == null) {
            taken.put(address, taken.getValue(address) + 1);
            byToken.put(token, route);
            byAlias.put(ConnectionToken.aliasOf(token), route);
        }
    }

    private void onControl(final ReceiveChannelEndpoint port, final UnsafeBuffer packet, final int length) {
        final Route route = length < RelayPacket.MIN_FRAME || length > MAX_CONTROL ? null
            : byToken.get(packet.getLong(RelayPacket.TOKEN, ByteOrder.LITTLE_ENDIAN));
        final InetSocketAddress sender =
            route == null ? null : route.senders.get(RelayPacket.stream(packet, RelayPacket.FRAME));
        if (sender != null) {
            packet.getBytes(RelayPacket.FRAME, control.array(), 0, length);
            port.sendTo(control.clear().limit(length), sender);
        }
    }

    private void sweep(final long nowNs) {
        if (nowNs - sweptNs >= SWEEP_NS) {
            sweptNs = nowNs;
            byAlias.values().removeIf(
                route -> nowNs - route.announcedNs > LIFE_NS && route.senders.isEmpty() && forget(route));
        }
    }

    private boolean forget(final Route route) {
        byToken.remove(route.token);
        final int left = taken.removeKey(route.firstSource) - 1;
        if (left > 0) {
            taken.put(route.firstSource, left);
        }
        return true;
    }
}
