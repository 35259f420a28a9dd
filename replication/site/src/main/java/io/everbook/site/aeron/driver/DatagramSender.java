package io.everbook.site.aeron.driver;

import io.aeron.cluster.ConsensusModule;
import io.aeron.driver.DriverConductorProxy;
import io.aeron.driver.MediaDriver;
import io.aeron.driver.NetworkPublication;
import io.aeron.driver.media.UdpChannel;
import io.aeron.logbuffer.FrameDescriptor;
import io.aeron.protocol.DataHeaderFlyweight;
import io.aeron.protocol.HeaderFlyweight;
import io.aeron.protocol.NakFlyweight;
import io.aeron.protocol.SetupFlyweight;
import io.aeron.protocol.StatusMessageFlyweight;
import io.everbook.client.connection.Mtu;
import io.everbook.site.aeron.AeronField;
import io.everbook.site.replication.ReplicationAgent;
import org.agrona.BitUtil;
import org.agrona.collections.Hashing;
import org.agrona.collections.Long2ObjectHashMap;
import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.concurrent.status.AtomicCounter;

import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.util.concurrent.TimeUnit;

/**
 * A send endpoint whose datagram length is independent of the frame length of its streams (design rule 40).
 *
 * <p>Aeron has one MTU for both, and a recording keeps its MTU for ever. This endpoint lets Aeron collect more frames
 * for a longer datagram, and divides the frames among shorter ones. A single frame that is too long goes in two halves
 * if every receiver is a {@link DatagramReceiver}, and whole otherwise. Retransmissions and beacons always use small
 * datagrams, so that a stream continues on a path that drops the configured length.
 *
 * <p>Aeron's own receiver requests a whole gap again with each packet that shortens it, and Aeron would retransmit the
 * rest every 10 ms. That keeps a slow receiver's socket full. The pause before the same data is sent to such a receiver
 * again therefore doubles each time. Used by the sender's thread.
 */
public class DatagramSender extends RelayingSender {
    private static final int HEADER = DataHeaderFlyweight.HEADER_LENGTH;
    /** Longer than the interval between a receiver's status messages. */
    private static final long RECEIVER_GONE_NS = TimeUnit.SECONDS.toNanos(3);
    private static final long MIN_PAUSE_NS = TimeUnit.MILLISECONDS.toNanos(16);
    private static final long MAX_PAUSE_NS = TimeUnit.MILLISECONDS.toNanos(256);

    private final Long2ObjectHashMap<Stream> streams = new Long2ObjectHashMap<>();
    private final DataHeaderFlyweight frames = new DataHeaderFlyweight();
    private final SetupFlyweight setup = new SetupFlyweight();
    private int siteLength = Mtu.DEFAULT;
    private int clientLength = Mtu.DEFAULT;
    private ByteBuffer half;

    /** The state of one publication. */
    private static final class Stream {
        private final NetworkPublication publication;
        private final int frameLength;
        private int datagramLength;
        private boolean isJoined;
        private long plainReceiverNs = System.nanoTime() - RECEIVER_GONE_NS;
        private int resentTermId;
        private int resentOffset;
        private long resentEnd;
        private long resentNs;
        private long pauseNs;

        Stream(final NetworkPublication publication) {
            this.publication = publication;
            frameLength = AeronField.DATAGRAM_LENGTH.getInt(publication);
            datagramLength = frameLength;
        }

        boolean wasJustResent(final int termId, final int termOffset) {
            return termId == resentTermId && termOffset >= resentOffset && termOffset < resentEnd;
        }
    }

    /** Creates an endpoint with the default MTU. */
    public DatagramSender(final UdpChannel channel, final AtomicCounter status, final MediaDriver.Context context) {
        super(channel, status, context);
    }

    /** Sets the MTUs towards sites and towards all other receivers, before the endpoint is used. */
    public final DatagramSender mtu(final int toSites, final int toClients) {
        siteLength = Mtu.aligned(toSites);
        clientLength = Mtu.aligned(toClients);
        return this;
    }

    @Override
    public void registerForSend(final NetworkPublication publication) {
        super.registerForSend(publication);
        streams.put(Hashing.compoundKey(publication.sessionId(), publication.streamId()), new Stream(publication));
    }

    @Override
    public void unregisterForSend(final NetworkPublication publication) {
        super.unregisterForSend(publication);
        streams.remove(Hashing.compoundKey(publication.sessionId(), publication.streamId()));
    }

    @Override
    public void onStatusMessage(
        final StatusMessageFlyweight message,
        final UnsafeBuffer buffer,
        final int length,
        final InetSocketAddress source,
        final DriverConductorProxy conductor) {
        final Stream stream = find(message.sessionId(), message.streamId());
        if (stream != null && (message.flags() & StatusMessageFlyweight.SEND_SETUP_FLAG) == 0) {
            final long nowNs = System.nanoTime();
            if ((message.flags() & LinkPacket.JOINS_FLAG) == 0) {
                stream.plainReceiverNs = nowNs;
            }
            stream.isJoined = nowNs - stream.plainReceiverNs >= RECEIVER_GONE_NS;
            stream.datagramLength = datagramLength(stream);
            AeronField.DATAGRAM_LENGTH.setInt(stream.publication, Math.max(stream.frameLength, stream.datagramLength));
        }
        super.onStatusMessage(message, buffer, length, source, conductor);
    }

    /** A channel with an MTU below the default was opened for a narrow path, so its datagrams never grow. */
    private int datagramLength(final Stream stream) {
        final int length = switch (stream.publication.streamId()) {
            case ReplicationAgent.BEACONS -> Mtu.SMALL;
            case ConsensusModule.Configuration.LOG_STREAM_ID_DEFAULT, ReplicationAgent.RECORDS -> siteLength;
            default -> stream.isJoined ? siteLength : clientLength;
        };
        return stream.frameLength < Mtu.DEFAULT ? Math.min(length, stream.frameLength) : length;
    }

    @Override
    public void onNakMessage(
        final NakFlyweight nak, final UnsafeBuffer buffer, final int length, final InetSocketAddress source) {
        final Stream stream = find(nak.sessionId(), nak.streamId());
        if (stream != null && !stream.isJoined && stream.wasJustResent(nak.termId(), nak.termOffset())
            && System.nanoTime() - stream.resentNs < stream.pauseNs) {
            nak.length(0); // Aeron counts an empty NAK, and sends nothing.
        }
        super.onNakMessage(nak, buffer, length, source);
    }

    @Override
    public void resendHook(
        final int sessionId, final int streamId, final int termId, final int termOffset, final int length) {
        final Stream stream = find(sessionId, streamId);
        if (stream != null) {
            stream.pauseNs =
                stream.wasJustResent(termId, termOffset) ? Math.min(2 * stream.pauseNs, MAX_PAUSE_NS) : MIN_PAUSE_NS;
            stream.resentNs = System.nanoTime();
            stream.resentTermId = termId;
            stream.resentOffset = termOffset;
            stream.resentEnd = (long) termOffset + length;
        }
    }

    @Override
    public int send(final ByteBuffer buffer) {
        final int length = buffer.remaining();
        if (length == SetupFlyweight.HEADER_LENGTH) {
            announceFrameLength(buffer);
        }
        if (length <= Mtu.SMALL) {
            return super.send(buffer);
        }
        frames.wrap(buffer, buffer.position(), length);
        final Stream stream = find(frames.sessionId(), frames.streamId());
        if (stream == null) {
            return super.send(buffer);
        }
        final boolean isResent = frames.termId() == stream.resentTermId && frames.termOffset() < stream.resentEnd;
        // Padding can move the sender beyond the receiver's window, where heartbeats no longer reveal a lost tail.
        final boolean mayEndTerm = FrameDescriptor.isPaddingFrame(frames, length - HEADER)
            && DataHeaderFlyweight.termId(frames, length - HEADER) == frames.termId();
        final int limit = isResent || mayEndTerm ? Mtu.SMALL : stream.datagramLength;
        return length <= limit ? super.send(buffer) : sendDivided(buffer, limit, stream.isJoined);
    }

    /** An archive extends a recording only if the stream announces the MTU that it was recorded with. */
    private void announceFrameLength(final ByteBuffer buffer) {
        setup.wrap(buffer, buffer.position(), buffer.remaining());
        final Stream stream = find(setup.sessionId(), setup.streamId());
        if (setup.headerType() == HeaderFlyweight.HDR_TYPE_SETUP && stream != null) {
            setup.mtuLength(stream.frameLength);
        }
    }

    /** Every part is attempted, because a send that fails for one destination still reaches the others. */
    private int sendDivided(final ByteBuffer buffer, final int limit, final boolean isJoined) {
        final int start = buffer.position();
        final int length = buffer.remaining();
        boolean isSent = true;
        int from = 0;
        while (from < length) {
            int to = endOfFrame(from);
            while (to < length && endOfFrame(to) - from <= limit) {
                to = endOfFrame(to);
            }
            buffer.limit(start + to).position(start + from);
            if (isJoined && to - from > limit && to - from <= Mtu.MAX_FRAME) {
                isSent &= sendHalf(LinkPacket.HEAD, buffer, HEADER, LinkPacket.HEAD_LENGTH);
                isSent &= sendHalf(LinkPacket.TAIL, buffer, LinkPacket.HEAD_LENGTH, to - from);
            } else {
                isSent &= super.send(buffer) == to - from;
            }
            from = to;
        }
        return isSent ? length : 0;
    }

    /** Padding is sent as its header alone. The bounds hold even if the term is cleaned meanwhile. */
    private int endOfFrame(final int offset) {
        final int length = FrameDescriptor.isPaddingFrame(frames, offset) ? HEADER
            : BitUtil.align(FrameDescriptor.frameLength(frames, offset), FrameDescriptor.FRAME_ALIGNMENT);
        return offset + Math.min(Math.max(length, HEADER), frames.capacity() - offset);
    }

    private boolean sendHalf(final int kind, final ByteBuffer frame, final int from, final int to) {
        if (half == null) {
            half = LinkPacket.allocate(Mtu.SMALL);
        }
        final int length = LinkPacket.BODY + HEADER + to - from;
        LinkPacket.begin(half, kind, length).put(LinkPacket.BODY, frame, frame.position(), HEADER)
            .put(LinkPacket.BODY + HEADER, frame, frame.position() + from, to - from);
        return super.send(half) == length;
    }

    private Stream find(final int sessionId, final int streamId) {
        return streams.get(Hashing.compoundKey(sessionId, streamId));
    }
}
