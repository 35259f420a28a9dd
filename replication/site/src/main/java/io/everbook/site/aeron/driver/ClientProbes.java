package io.everbook.site.aeron.driver;

import io.aeron.CommonContext;
import io.aeron.cluster.codecs.MessageHeaderDecoder;
import io.aeron.cluster.codecs.SessionEventDecoder;
import io.aeron.driver.media.ReceiveChannelEndpoint;
import io.aeron.driver.media.UdpChannel;
import io.aeron.protocol.DataHeaderFlyweight;
import io.aeron.protocol.HeaderFlyweight;
import io.aeron.protocol.RttMeasurementFlyweight;
import io.everbook.site.aeron.validation.ConnectionOwners;
import io.everbook.site.replication.ReplicationAgent;
import io.everbook.site.state.ClientReach;
import io.everbook.site.state.ClientStream;
import io.everbook.site.state.StandbyReach;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.util.List;

/**
 * Makes the measurements of {@link ClientReach} and {@link StandbyReach} with Aeron's RTTM frames, which every media
 * driver echoes for a stream that it has. A packet of the stream triggers each measurement, so no timer is needed.
 *
 * <p>The ingress port measures on any stream that arrives from the client's host. A client that keeps no stream to a
 * follower is instead sent a frame for its response stream from that port, and its driver returns the echo there. That
 * proves less, because a stateful firewall admits the echo even if it refuses new streams.
 *
 * <p>The driver's receiver calls the methods for the ingress, and its sender calls the others.
 */
final class ClientProbes {
    private static final int SHORTEST_EVENT = DataHeaderFlyweight.HEADER_LENGTH + SessionEventDecoder.BLOCK_LENGTH;

    private final Frame ofReceiver = new Frame();
    private final Frame ofSender = new Frame();
    private final ClientReach reach;
    private final StandbyReach standbys;
    private final ConnectionOwners owners;
    private volatile ReceiveChannelEndpoint ingress;

    /** The buffer of one thread. */
    private static final class Frame {
        private final ByteBuffer buffer = ByteBuffer.allocateDirect(RttMeasurementFlyweight.HEADER_LENGTH);
        private final RttMeasurementFlyweight fields = new RttMeasurementFlyweight(buffer);

        Frame() {
            fields.version(HeaderFlyweight.CURRENT_VERSION).headerType(HeaderFlyweight.HDR_TYPE_RTTM)
                .flags(RttMeasurementFlyweight.REPLY_FLAG).frameLength(RttMeasurementFlyweight.HEADER_LENGTH);
        }

        ByteBuffer request(final DataHeaderFlyweight stream, final ClientReach.Path path, final long nowNs) {
            path.onSent(nowNs);
            fields.sessionId(stream.sessionId()).streamId(stream.streamId()).echoTimestampNs(path.token());
            return buffer.clear();
        }
    }

    /** The measurements of one send endpoint. */
    final class Egress {
        private final DataHeaderFlyweight sent = new DataHeaderFlyweight();
        private final MessageHeaderDecoder message = new MessageHeaderDecoder();
        private final InetSocketAddress endpoint;
        private final String named;
        private List<ClientReach.Link> sample = List.of();
        private List<ClientReach.Link> own = List.of();

        private Egress(final UdpChannel channel) {
            endpoint = channel.remoteData();
            named = channel.channelUri().get(CommonContext.ENDPOINT_PARAM_NAME, "");
        }

        /** Returns the measurement that should go with a packet, or null if none is due. */
        ByteBuffer onPacket(final ByteBuffer packet) {
            return Heartbeats.stream(packet) == ReplicationAgent.BEACONS ? toStandby(packet) : toClient(packet);
        }

        private ByteBuffer toStandby(final ByteBuffer packet) {
            final ClientReach.Path path = standbys.path(named);
            if (path == null || !path.isDue(System.nanoTime())) {
                return null;
            }
            sent.wrap(packet, packet.position(), packet.remaining());
            return ofSender.request(sent, path, System.nanoTime());
        }

        /** A stream carries data only after its receiver has responded. */
        private void noteLogonResponse(final ByteBuffer packet) {
            if (Heartbeats.isToClient(packet) && packet.remaining() >= SHORTEST_EVENT
                && endpoint.getAddress() != null) {
                sent.wrap(packet, packet.position(), packet.remaining());
                if (sent.headerType() == HeaderFlyweight.HDR_TYPE_DATA
                    && message.wrap(sent, DataHeaderFlyweight.HEADER_LENGTH).schemaId() == SessionEventDecoder.SCHEMA_ID
                    && message.templateId() == SessionEventDecoder.TEMPLATE_ID) {
                    reach.onLogonResponse(endpoint.getAddress(), System.nanoTime());
                }
            }
        }

        private ByteBuffer toClient(final ByteBuffer packet) {
            noteLogonResponse(packet);
            if (sample != reach.links()) {
                sample = reach.links();
                own = sample.stream().filter(link -> link.client().endpoint().equals(endpoint)).toList();
            }
            for (int i = 0; i < own.size(); i++) {
                final ClientReach.Link link = own.get(i);
                final long nowNs = System.nanoTime();
                if (link.egress().isDue(nowNs) && Heartbeats.stream(packet) == link.client().stream()) {
                    sent.wrap(packet, packet.position(), packet.remaining());
                    if (!link.client().isPreconnected() && ingress != null) {
                        ingress.sendTo(ofSender.request(sent, link.ingress(), nowNs), endpoint);
                    }
                    return ofSender.request(sent, link.egress(), nowNs);
                }
            }
            return null;
        }

        void onEcho(final RttMeasurementFlyweight echo) {
            final ClientReach.Path standby = standbys.path(named);
            if (standby != null) {
                standby.onEcho(echo.echoTimestampNs(), System.nanoTime());
            }
            for (int i = 0; i < own.size(); i++) {
                own.get(i).egress().onEcho(echo.echoTimestampNs(), System.nanoTime());
            }
        }
    }

    ClientProbes(final ClientReach reach, final StandbyReach standbys, final ConnectionOwners owners) {
        this.standbys = standbys;
        this.reach = reach;
        this.owners = owners;
    }

    Egress egress(final UdpChannel channel) {
        return new Egress(channel);
    }

    void onIngressOpened(final ReceiveChannelEndpoint port) {
        ingress = port;
    }

    /** Measures on the stream of a packet that the ingress port has accepted, if that is due for its host. */
    void onIngressPacket(final DataHeaderFlyweight packet, final InetSocketAddress source) {
        final List<ClientReach.Link> links = reach.links();
        final long nowNs = System.nanoTime();
        for (int i = 0; i < links.size(); i++) {
            final ClientReach.Link link = links.get(i);
            if (link.client().isPreconnected() && link.ingress().isDue(nowNs)
                && isAt(link.client(), source.getAddress())) {
                ingress.sendTo(ofReceiver.request(packet, link.ingress(), nowNs), source);
            }
        }
    }

    /** Returns whether a frame at the ingress port is the echo of one of these measurements. */
    boolean onIngressEcho(final RttMeasurementFlyweight echo) {
        final List<ClientReach.Link> links = reach.links();
        final long nowNs = System.nanoTime();
        for (int i = 0; i < links.size(); i++) {
            if (links.get(i).ingress().onEcho(echo.echoTimestampNs(), nowNs)) {
                return true;
            }
        }
        return false;
    }

    private boolean isAt(final ClientStream client, final InetAddress source) {
        return owners.sendsFrom(client.connection(), client.endpoint().getAddress(), client.alias(), source);
    }
}
