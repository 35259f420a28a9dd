package io.everbook.site.aeron.driver;

import io.aeron.protocol.HeaderFlyweight;
import io.everbook.client.connection.Mtu;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;

/**
 * The header of the packets that sites add to Aeron's protocol. To any other driver such a packet is a round-trip
 * measurement for an unknown stream, which it ignores. Stateless.
 *
 * <pre>
 *  0  Aeron's basic header, of the type RTTM
 *  8  0
 * 12  the kind, in place of the stream id
 * 16  the body
 * </pre>
 */
final class LinkPacket {
    /** The body is a frame's header, followed by the start of its payload. */
    static final int HEAD = 0xEB00_0001;
    /** The body is a frame's header, followed by the rest of its payload. */
    static final int TAIL = 0xEB00_0002;
    /** The body is filler. */
    static final int PROBE = 0xEB00_0003;
    /** The body starts with the length of the probe that arrived. */
    static final int PROBE_RESPONSE = 0xEB00_0004;

    static final int BODY = 16;
    static final int MIN_LENGTH = 64;
    /** The bytes of a frame that its head carries. */
    static final int HEAD_LENGTH = Mtu.MAX_FRAME / 2;
    /** A flag of status messages that Aeron does not use. It says that the receiver is a site, and joins frames. */
    static final int JOINS_FLAG = 0x01;

    private LinkPacket() {
    }

    static ByteBuffer allocate(final int length) {
        return ByteBuffer.allocateDirect(length).order(ByteOrder.LITTLE_ENDIAN);
    }

    /** Writes the header into a buffer from {@link #allocate}, and makes the whole packet its remaining bytes. */
    static ByteBuffer begin(final ByteBuffer packet, final int kind, final int length) {
        return packet.clear().putInt(length).put(HeaderFlyweight.CURRENT_VERSION).put((byte) 0)
            .putShort((short) HeaderFlyweight.HDR_TYPE_RTTM).putInt(0).putInt(kind).position(0).limit(length);
    }

    static int kind(final ByteBuffer packet) {
        return packet.getInt(BODY - Integer.BYTES);
    }
}
