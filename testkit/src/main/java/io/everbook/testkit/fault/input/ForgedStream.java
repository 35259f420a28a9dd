package io.everbook.testkit.fault.input;

import io.aeron.logbuffer.FrameDescriptor;
import io.aeron.protocol.DataHeaderFlyweight;
import io.aeron.protocol.HeaderFlyweight;
import io.aeron.protocol.SetupFlyweight;
import io.aeron.protocol.StatusMessageFlyweight;
import org.agrona.BitUtil;
import org.agrona.concurrent.UnsafeBuffer;

import java.nio.ByteBuffer;
import java.util.SplittableRandom;

/**
 * Implements the sending side of one Aeron stream at the byte level, so that the receiving driver accepts the stream
 * whatever its payload. It respects the receiver's flow control window, and starts a new session if no status messages
 * arrive. Not thread-safe.
 */
final class ForgedStream {
    private static final int HEADER_LENGTH = DataHeaderFlyweight.HEADER_LENGTH;
    private static final int TERM_LENGTH = 1 << 16;
    private static final int MTU = 1_408;
    private static final int BLIND = 8 * MTU;

    private final StatusMessageFlyweight status = new StatusMessageFlyweight();
    private final SetupFlyweight setup = new SetupFlyweight();
    private final DataHeaderFlyweight data = new DataHeaderFlyweight();
    private final SplittableRandom random;
    private final int stream;
    private int session;
    private int initialTerm;
    private long position;
    private long limit;
    private boolean isOpen;

    ForgedStream(final int stream, final SplittableRandom random) {
        this.stream = stream;
        this.random = random;
        begin();
    }

    private void begin() {
        session = random.nextInt();
        initialTerm = random.nextInt();
        position = 0;
        limit = BLIND;
        isOpen = false;
    }

    /** Processes a status message from the receiver. */
    void onStatus(final ByteBuffer packet) {
        status.wrap(packet);
        if (packet.limit() >= StatusMessageFlyweight.HEADER_LENGTH && status.sessionId() == session
            && status.headerType() == HeaderFlyweight.HDR_TYPE_SM) {
            final long consumed = (long) (status.consumptionTermId() - initialTerm) * TERM_LENGTH
                + status.consumptionTermOffset();
            limit = Math.max(limit, consumed + status.receiverWindowLength());
        }
    }

    /**
     * Writes the next packet, which is a setup frame at first and a data frame afterwards.
     *
     * @param packet the packet to write to, from its start.
     * @param message the message to carry, at most a packet long.
     * @param flags the fragmentation flags.
     * @return the packet's length.
     */
    int write(final UnsafeBuffer packet, final byte[] message, final int flags) {
        final int frame = BitUtil.align(HEADER_LENGTH + message.length, FrameDescriptor.FRAME_ALIGNMENT);
        if (!isOpen || position + frame > limit) {
            if (isOpen) {
                begin();
            }
            isOpen = true;
            return writeSetup(packet, TERM_LENGTH, MTU);
        }
        final int left = TERM_LENGTH - (int) (position % TERM_LENGTH);
        packet.setMemory(0, frame, (byte) 0);
        if (left < frame) {
            return writeFrame(packet, left, HeaderFlyweight.HDR_TYPE_PAD, flags, HEADER_LENGTH);
        }
        packet.putBytes(HEADER_LENGTH, message);
        return writeFrame(packet, HEADER_LENGTH + message.length, HeaderFlyweight.HDR_TYPE_DATA, flags, frame);
    }

    private int writeFrame(
        final UnsafeBuffer packet, final int frameLength, final int type, final int flags, final int length) {
        data.wrap(packet, 0, length);
        data.sessionId(session).streamId(stream)
            .termId(initialTerm + (int) (position / TERM_LENGTH)).termOffset((int) (position % TERM_LENGTH))
            .frameLength(frameLength).flags((short) flags).headerType(type);
        position += BitUtil.align(frameLength, FrameDescriptor.FRAME_ALIGNMENT);
        return length;
    }

    /** Writes a setup frame of this stream with any lengths. */
    int writeSetup(final UnsafeBuffer packet, final int termLength, final int mtu) {
        packet.setMemory(0, SetupFlyweight.HEADER_LENGTH, (byte) 0);
        setup.wrap(packet, 0, SetupFlyweight.HEADER_LENGTH);
        setup.sessionId(session).streamId(stream).initialTermId(initialTerm).activeTermId(initialTerm)
            .termLength(termLength).mtuLength(mtu)
            .frameLength(SetupFlyweight.HEADER_LENGTH).headerType(HeaderFlyweight.HDR_TYPE_SETUP);
        return SetupFlyweight.HEADER_LENGTH;
    }
}
