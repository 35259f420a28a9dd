package io.everbook.client.connection;

import io.aeron.cluster.client.AeronCluster;
import io.aeron.logbuffer.FrameDescriptor;
import io.aeron.protocol.DataHeaderFlyweight;
import io.everbook.api.EverbookException;

/**
 * The range of the MTU settings, and the lengths that follow from them. As in Aeron, an MTU is the length of the UDP
 * payload in bytes. Stateless.
 */
public final class Mtu {
    /** The lowest setting. */
    public static final int MIN = 1_200;
    /** With the headers of UDP and IPv4, the default fits the 1,420 bytes of a WireGuard interface. */
    public static final int DEFAULT = 1_376;
    /** The highest setting. */
    public static final int MAX = 8_192;
    /** The longest frame that a site builds. The log is recorded with this MTU, whatever the settings are. */
    public static final int MAX_FRAME = 1_408;
    /** The length to which plain batches are filled, so that each takes one datagram at the default MTU. */
    public static final int BATCH_LENGTH =
        DEFAULT - DataHeaderFlyweight.HEADER_LENGTH - AeronCluster.SESSION_HEADER_LENGTH;
    /** The datagram length that every supported path carries. */
    public static final int SMALL = aligned(MIN);
    /** The channel parameter of a stream that uses only small datagrams. */
    public static final String SMALL_PARAMETER = "|mtu=" + SMALL;

    private Mtu() {
    }

    /**
     * Validates a setting.
     *
     * @throws EverbookException if it is out of range.
     */
    public static int checked(final String key, final int mtu) {
        if (mtu < MIN || mtu > MAX) {
            throw new EverbookException(key + "=" + mtu + " must be from " + MIN + " to " + MAX + " bytes");
        }
        return mtu;
    }

    /** {@return the longest datagram, which is a multiple of 32 bytes} */
    public static int aligned(final int mtu) {
        return mtu & -FrameDescriptor.FRAME_ALIGNMENT;
    }

    /** {@return the longest frame; a longer datagram holds several} */
    public static int frameLength(final int mtu) {
        return Math.min(aligned(mtu), MAX_FRAME);
    }

    /**
     * {@return the parameter with which a response channel asks for small datagrams, or an empty text}
     *
     * @param mtu the client's setting.
     */
    public static String request(final int mtu) {
        return mtu < DEFAULT ? SMALL_PARAMETER : "";
    }

    /**
     * {@return the parameter that grants a {@link #request}, or an empty text}
     *
     * @param responseChannel the channel that a client has named.
     */
    public static String requestedBy(final String responseChannel) {
        return responseChannel.replace('?', '|').contains(SMALL_PARAMETER) ? SMALL_PARAMETER : "";
    }
}
