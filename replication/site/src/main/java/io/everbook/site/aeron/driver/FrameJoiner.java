package io.everbook.site.aeron.driver;

import io.aeron.logbuffer.FrameDescriptor;
import io.aeron.protocol.DataHeaderFlyweight;
import io.everbook.client.connection.Mtu;
import org.agrona.BitUtil;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;

/**
 * Joins the halves in which a {@link DatagramSender} sends a long frame. Halves belong together if they come from one
 * socket and carry the same frame header. They may arrive in either order. The oldest half that still waits is dropped
 * when space runs out, and Aeron then recovers its frame like any lost one. Used by the receiver's thread.
 */
final class FrameJoiner {
    private static final int SLOTS = 32;
    private static final int HEADER = DataHeaderFlyweight.HEADER_LENGTH;
    private static final int PAYLOAD = LinkPacket.BODY + HEADER;

    private final UnsafeBuffer frames = new UnsafeBuffer(ByteBuffer.allocateDirect(SLOTS * Mtu.MAX_FRAME));
    private final DataHeaderFlyweight joined = new DataHeaderFlyweight();
    private final InetSocketAddress[] sources = new InetSocketAddress[SLOTS];
    private final boolean[] hasHead = new boolean[SLOTS];
    private int newest;

    /** Returns the frame that a half completes, which is valid until the next call, or null. */
    DataHeaderFlyweight add(
        final boolean isHead, final DirectBuffer packet, final int length, final InetSocketAddress source) {
        final int frameLength =
            BitUtil.align(packet.getInt(LinkPacket.BODY, ByteOrder.LITTLE_ENDIAN), FrameDescriptor.FRAME_ALIGNMENT);
        final int from = isHead ? HEADER : LinkPacket.HEAD_LENGTH;
        final int to = isHead ? LinkPacket.HEAD_LENGTH : frameLength;
        if (frameLength <= LinkPacket.HEAD_LENGTH || frameLength > Mtu.MAX_FRAME || length - PAYLOAD != to - from) {
            return null;
        }
        final int slot = slotOf(isHead, packet, source);
        frames.putBytes(slot * Mtu.MAX_FRAME + from, packet, PAYLOAD, to - from);
        if (hasHead[slot] == isHead) {
            return null;
        }
        sources[slot] = null;
        joined.wrap(frames, slot * Mtu.MAX_FRAME, frameLength);
        return joined;
    }

    private int slotOf(final boolean isHead, final DirectBuffer packet, final InetSocketAddress source) {
        for (int slot = 0; slot < SLOTS; slot++) {
            if (source.equals(sources[slot]) && hasHeaderOf(slot, packet)) {
                return slot;
            }
        }
        newest = (newest + 1) % SLOTS;
        sources[newest] = source;
        hasHead[newest] = isHead;
        frames.putBytes(newest * Mtu.MAX_FRAME, packet, LinkPacket.BODY, HEADER);
        return newest;
    }

    private boolean hasHeaderOf(final int slot, final DirectBuffer packet) {
        for (int i = 0; i < HEADER; i += Long.BYTES) {
            if (frames.getLong(slot * Mtu.MAX_FRAME + i) != packet.getLong(LinkPacket.BODY + i)) {
                return false;
            }
        }
        return true;
    }
}
