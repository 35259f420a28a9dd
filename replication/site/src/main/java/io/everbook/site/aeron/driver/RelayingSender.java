package io.everbook.site.aeron.driver;

import io.aeron.CommonContext;
import io.aeron.driver.MediaDriver;
import io.aeron.driver.NetworkPublication;
import io.aeron.driver.media.UdpChannel;
import io.aeron.protocol.SetupFlyweight;
import io.everbook.client.connection.ConnectionToken;
import io.everbook.client.connection.RelayPacket;
import io.everbook.client.connection.ReturnPath;
import io.everbook.site.aeron.AeronField;
import io.everbook.site.aeron.validation.RelayRoutes;
import org.agrona.collections.Hashing;
import org.agrona.collections.Long2ObjectHashMap;
import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.concurrent.status.AtomicCounter;
import org.agrona.concurrent.status.Position;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.util.HashSet;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A send endpoint that sends a stream along its requester's {@link ReturnPath}, if that requester is behind NAT.
 *
 * <p>The way is chosen at each setup frame, and for each stream, because requesters behind different NATs may name the
 * same private endpoint. The control frames of a relayed stream come from a port of this driver, so the socket is then
 * not connected, and this class checks their source. Used by the sender's thread.
 */
public class RelayingSender extends ResolvingSender {
    private static final Pattern ALIAS = Pattern.compile("[?|]alias=([^|\\s]+)");

    private final Long2ObjectHashMap<Response> responses = new Long2ObjectHashMap<>();
    private final UnsafeBuffer packet = new UnsafeBuffer();
    private final Set<InetSocketAddress> relayPorts = new HashSet<>();
    private RelayRoutes routes;
    private boolean isRelaying;

    /** A stream whose channel has the alias of a token. */
    private static final class Response {
        private final String alias;
        private RelayRoutes.Route route;

        Response(final String alias) {
            this.alias = alias;
        }
    }

    RelayingSender(final UdpChannel channel, final AtomicCounter status, final MediaDriver.Context context) {
        super(channel, status, context);
    }

    /** Sets the driver's routes, before the endpoint is opened. Without them it relays nothing. */
    public final RelayingSender relaying(final RelayRoutes known) {
        routes = connectAddress == null ? null : known;
        isRelaying = routes != null
            && routes.find(udpChannel.channelUri().get(CommonContext.ALIAS_PARAM_NAME, "")) != null;
        return this;
    }

    /** Whether the socket must stay unconnected. */
    final boolean isRelaying() {
        return isRelaying;
    }

    /** There may be no route to a private address. */
    @Override
    public void openDatagramChannel(final AtomicCounter status) {
        final InetSocketAddress address = connectAddress;
        connectAddress = isRelaying ? null : address;
        super.openDatagramChannel(status);
        connectAddress = address;
    }

    /**
     * The cluster's sessions share a publication if they name the same endpoint and stream. Such a publication is
     * relayed only on its token's own stream, so that nobody can obtain the events of another session.
     */
    @Override
    public void registerForSend(final NetworkPublication publication) {
        super.registerForSend(publication);
        final String alias = routes == null ? "" : alias(publication);
        if (ConnectionToken.isAlias(alias) && (AeronField.IS_EXCLUSIVE.getBoolean(publication)
            || publication.streamId() == ConnectionToken.streamOf(alias))) {
            responses.put(Hashing.compoundKey(publication.sessionId(), publication.streamId()), new Response(alias));
        }
    }

    @Override
    public void unregisterForSend(final NetworkPublication publication) {
        super.unregisterForSend(publication);
        final long stream = Hashing.compoundKey(publication.sessionId(), publication.streamId());
        final Response response = responses.remove(stream);
        if (response != null && response.route != null) {
            response.route.detach(stream);
        }
    }

    @Override
    public int send(final ByteBuffer buffer) {
        final int length = buffer.remaining();
        if (!isRelaying && (length != SetupFlyweight.HEADER_LENGTH || responses.isEmpty())) {
            return super.send(buffer);
        }
        packet.wrap(buffer, buffer.position(), length);
        final long stream = RelayPacket.stream(packet, 0);
        final Response response = responses.get(stream);
        final boolean isSetup = packet.getByte(SetupFlyweight.TYPE_FIELD_OFFSET) == SetupFlyweight.HDR_TYPE_SETUP;
        if (response != null && response.route == null && isSetup) {
            response.route = attach(routes.find(response.alias), stream);
        }
        if (response == null || response.route == null) {
            return isRelaying ? super.send(buffer, connectAddress) : super.send(buffer);
        }
        response.route.send(isSetup ? wrapSetup(buffer, response.route) : buffer);
        return length;
    }

    private ByteBuffer wrapSetup(final ByteBuffer setup, final RelayRoutes.Route route) {
        final ByteBuffer wrapped = ByteBuffer.allocate(RelayPacket.FRAME + setup.remaining());
        return RelayPacket.begin(wrapped, RelayPacket.SETUP, connectAddress.getPort())
            .putLong(route.token()).put(setup).flip();
    }

    private RelayRoutes.Route attach(final RelayRoutes.Route route, final long stream) {
        if (route == null) {
            return null;
        }
        try {
            isRelaying = true;
            relayPorts.add(route.attach(stream, sendDatagramChannel.disconnect().socket().getLocalPort()));
            return route;
        } catch (final IOException ex) {
            onSendError(ex, connectAddress, errorHandler);
            return null;
        }
    }

    @Override
    public InetSocketAddress receive(final ByteBuffer buffer) {
        final InetSocketAddress source = super.receive(buffer);
        return !isRelaying || source == null || relayPorts.contains(source) || source.equals(connectAddress)
            ? source : null;
    }

    /** A publication reports the channel that opened this endpoint. Only its counters' labels have its own. */
    private String alias(final NetworkPublication publication) {
        final int counter = ((Position) AeronField.SENDER_POSITION.get(publication)).id();
        final Matcher alias = ALIAS.matcher(context.countersManager().getCounterLabel(counter));
        return alias.find() ? alias.group(1) : "";
    }
}
