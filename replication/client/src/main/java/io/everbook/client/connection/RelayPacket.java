package io.everbook.client.connection;

import io.aeron.protocol.HeaderFlyweight;
import org.agrona.DirectBuffer;
import org.agrona.collections.Hashing;

import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Arrays;

/**
 * The packets between a {@link ReturnPath}'s relay and a site. To a site of an earlier release such a packet is a
 * round-trip measurement for an unknown stream, which it ignores. Data frames travel without this header. Stateless.
 *
 * <pre>
 *  0  Aeron's basic header, of the type RTTM
 *  8  a port
 * 12  the kind, in place of the stream id
 * 16  the body
 * </pre>
 */
public final class RelayPacket {
    /** To a site: the port of the relay's socket, 16 bytes with the address of that socket, and tokens. */
    public static final int ANNOUNCE = 0xEB00_0010;
    /** From a site: the port of a response channel, a token, and Aeron's setup frame for that channel. */
    public static final int SETUP = 0xEB00_0011;
    /** To a site: a token, and a receiver's status message, NAK or other control frame. */
    public static final int CONTROL = 0xEB00_0012;

    /** The offset of the port. */
    public static final int PORT = 8;
    /** The offset of the kind. */
    public static final int KIND = 12;
    /** The offset of the token, in a packet with a frame. */
    public static final int TOKEN = 16;
    /** The offset of the frame. */
    public static final int FRAME = 24;
    /** The offset of an announcement's tokens. */
    public static final int TOKENS = 32;
    /** Every Aeron frame that a relay handles has its session and stream within this many bytes. */
    public static final int MIN_FRAME = 20;

    private static final int ADDRESS = 16;
    private static final int DATA_SESSION = 12;
    private static final int CONTROL_SESSION = 8;

    private RelayPacket() {
    }

    public static ByteBuffer allocate(final int length) {
        return ByteBuffer.allocateDirect(length).order(ByteOrder.LITTLE_ENDIAN);
    }

    /** Clears a buffer, writes the header, and leaves the position at the body. */
    public static ByteBuffer begin(final ByteBuffer packet, final int kind, final int port) {
        return packet.clear().order(ByteOrder.LITTLE_ENDIAN).putInt(0).put(HeaderFlyweight.CURRENT_VERSION)
            .put((byte) 0).putShort((short) HeaderFlyweight.HDR_TYPE_RTTM).putInt(port).putInt(kind);
    }

    /** {@return the 16 bytes that stand for a socket's address in an announcement} */
    static byte[] address(final InetSocketAddress socket) {
        return Arrays.copyOf(socket.getAddress().getAddress(), TOKENS - ADDRESS);
    }

    /** {@return whether an announcement has arrived from another address or port than it was sent from} */
    public static boolean isTranslated(final DirectBuffer announcement, final InetSocketAddress source) {
        final byte[] sent = new byte[TOKENS - ADDRESS];
        announcement.getBytes(ADDRESS, sent);
        return announcement.getInt(PORT, ByteOrder.LITTLE_ENDIAN) != source.getPort()
            || !Arrays.equals(sent, address(source));
    }

    /** {@return the session and stream of the Aeron frame at an offset, as one key} */
    public static long stream(final DirectBuffer packet, final int offset) {
        final int type = packet.getShort(offset + HeaderFlyweight.TYPE_FIELD_OFFSET, ByteOrder.LITTLE_ENDIAN);
        final int session = offset + (type == HeaderFlyweight.HDR_TYPE_DATA || type == HeaderFlyweight.HDR_TYPE_PAD
            || type == HeaderFlyweight.HDR_TYPE_SETUP ? DATA_SESSION : CONTROL_SESSION);
        return Hashing.compoundKey(packet.getInt(session, ByteOrder.LITTLE_ENDIAN),
            packet.getInt(session + Integer.BYTES, ByteOrder.LITTLE_ENDIAN));
    }
}
