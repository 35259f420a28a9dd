package io.everbook.site.aeron.driver;

import io.aeron.logbuffer.FrameDescriptor;
import io.everbook.client.connection.Mtu;
import io.everbook.site.IpEndpoint;
import io.everbook.site.SiteConfig;
import io.everbook.site.SiteMember;
import org.agrona.CloseHelper;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.DatagramChannel;
import java.util.concurrent.TimeUnit;

/**
 * Finds the longest datagram that reaches a running site, up to a given MTU.
 *
 * <p>Each round sends the longest length that has arrived so far, and several longer ones. The search ends when the MTU
 * arrives, or when the known length has arrived many times and no longer one has. Ordinary loss therefore only delays
 * it. It never ends for a site that is down or runs an earlier release. Not thread safe; it never blocks.
 */
public final class PathProbe implements AutoCloseable {
    private static final long ROUND_NS = TimeUnit.MILLISECONDS.toNanos(20);
    private static final long SILENT_ROUND_NS = TimeUnit.MILLISECONDS.toNanos(500);
    private static final int CONFIRMATIONS = 16;
    private static final int RESPONSES_PER_POLL = 64;

    private final ByteBuffer packet = LinkPacket.allocate(Mtu.MAX);
    private final InetSocketAddress peer;
    private final int wanted;
    private final DatagramChannel channel;
    private int longest = LinkPacket.MIN_LENGTH;
    private int confirmations;
    private long sentNs = System.nanoTime() - SILENT_ROUND_NS;
    private long receivedNs = sentNs;

    /** Prepares to probe the consensus port of a peer from the local site's address. */
    public PathProbe(final SiteConfig config, final SiteMember peer) throws IOException {
        this(PathMtu.address(config.self().consensus()), IpEndpoint.address(peer.consensus()), config.logMtu());
    }

    PathProbe(final InetAddress own, final InetSocketAddress peer, final int mtu) throws IOException {
        this.peer = peer;
        wanted = Mtu.aligned(mtu);
        channel = DatagramChannel.open();
        try {
            channel.bind(new InetSocketAddress(own, 0)).configureBlocking(false);
        } catch (final IOException ex) {
            channel.close();
            throw ex;
        }
    }

    /** Continues the search, and returns whether it has ended. */
    public boolean poll(final long nowNs) {
        if (!isDone() && nowNs - sentNs >= ROUND_NS) {
            try {
                receive(nowNs);
                final boolean isReachable = nowNs - receivedNs < SILENT_ROUND_NS;
                if (!isDone() && (isReachable || nowNs - sentNs >= SILENT_ROUND_NS)) {
                    sentNs = nowNs;
                    sendRound(isReachable);
                }
            } catch (final IOException lost) {
                sentNs = nowNs;
            }
        }
        return isDone();
    }

    /** The longest UDP payload that has arrived, in bytes. */
    public int longest() {
        return longest;
    }

    private boolean isDone() {
        return longest == wanted || confirmations >= CONFIRMATIONS;
    }

    private void receive(final long nowNs) throws IOException {
        for (int left = RESPONSES_PER_POLL;
            left > 0 && channel.receive(packet.clear()) instanceof final InetSocketAddress from; left--) {
            final int length = packet.getInt(LinkPacket.BODY);
            if (from.equals(peer) && LinkPacket.kind(packet) == LinkPacket.PROBE_RESPONSE
                && length >= longest && length <= wanted) {
                // A paused site responds to many silent rounds at once, and those had no longer probes.
                confirmations = length > longest ? 0 : confirmations + (receivedNs == nowNs ? 0 : 1);
                longest = length;
                receivedNs = nowNs;
            }
        }
    }

    /** The lengths ascend, because the kernel may refuse a long one. */
    private void sendRound(final boolean isReachable) throws IOException {
        send(longest);
        if (isReachable) {
            for (int step = FrameDescriptor.FRAME_ALIGNMENT; longest + step < wanted; step *= 2) {
                send(longest + step);
            }
            send(wanted);
        }
    }

    private void send(final int length) throws IOException {
        channel.send(LinkPacket.begin(packet, LinkPacket.PROBE, length), peer);
    }

    @Override
    public void close() {
        CloseHelper.quietClose(channel);
    }
}
