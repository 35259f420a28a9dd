package io.everbook.site.aeron.validation;

import io.aeron.logbuffer.FrameDescriptor;
import io.aeron.logbuffer.TermRebuilder;
import io.aeron.protocol.DataHeaderFlyweight;
import io.aeron.protocol.HeaderFlyweight;
import io.everbook.site.aeron.loss.ImageFrames;
import org.agrona.BitUtil;
import org.agrona.concurrent.UnsafeBuffer;

import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * The first term of an image behind the guard: filled as Aeron's driver fills it, read as its clients read it.
 */
final class GuardedTerm {
    static final int TERM_LENGTH = 1 << 16;
    static final int SESSION = 7;
    static final int STREAM = 101;

    private static final int HEADER_LENGTH = DataHeaderFlyweight.HEADER_LENGTH;
    private static final InetSocketAddress SOURCE = new InetSocketAddress("127.0.0.9", 1);

    private final UnsafeBuffer term = new UnsafeBuffer(new byte[TERM_LENGTH]);
    private final UnsafeBuffer packet = new UnsafeBuffer(new byte[1 << 12]);
    private final DataHeaderFlyweight header = new DataHeaderFlyweight();
    private final ImageFrames frames = new ImageFrames(TERM_LENGTH, 0, 0, 0);
    private final GuardedImage image = new GuardedImage(frames, SOURCE.getAddress(), 0);
    private final FrameGuard guard;

    GuardedTerm() {
        this(ConnectionOwners.ANYBODY);
    }

    GuardedTerm(final ConnectionOwners speakers) {
        guard = new FrameGuard(speakers);
    }

    /** Whether the guard let it through. */
    boolean receive(final byte[] bytes) {
        return receive(bytes, SOURCE);
    }

    boolean receive(final byte[] bytes, final InetSocketAddress source) {
        packet.putBytes(0, bytes);
        header.wrap(packet);
        if (header.streamId() != STREAM || header.sessionId() != SESSION
            || !FrameGuard.isWhole(header, packet, bytes.length)) {
            return false;
        }
        final int known = FrameGuard.knownLength(frames, header, packet, bytes.length);
        if (!guard.fits(image, header, packet, bytes.length, source, 0)) {
            return false;
        }
        final long position = frames.position(header.termId(), header.termOffset());
        if (!DataHeaderFlyweight.isHeartbeat(packet, bytes.length) && frames.accepts(position, bytes.length)) {
            TermRebuilder.insert(term, (int) position, packet, bytes.length);
        }
        if (known > 0 && known < bytes.length) {
            final UnsafeBuffer newFrames = new UnsafeBuffer(packet, known, bytes.length - known);
            TermRebuilder.insert(term, (int) position + known, newFrames, newFrames.capacity());
        }
        return true;
    }

    /** How many messages were for the connection of somebody else. */
    long foreign() {
        return guard.foreign();
    }

    /** What frames with these flags carry up to the first gap, each as long as it says. */
    List<byte[]> read(final int flags) {
        final List<byte[]> messages = new ArrayList<>();
        int offset = 0;
        while (offset < TERM_LENGTH && term.getInt(offset) > 0) {
            final int length = term.getInt(offset);
            assertThat(length).as("frame at %s", offset).isBetween(HEADER_LENGTH, TERM_LENGTH - offset);
            if (!FrameDescriptor.isPaddingFrame(term, offset)
                && (FrameDescriptor.frameFlags(term, offset) & flags) == flags) {
                final byte[] message = new byte[length - HEADER_LENGTH];
                term.getBytes(offset + HEADER_LENGTH, message);
                messages.add(message);
            }
            offset += BitUtil.align(length, FrameDescriptor.FRAME_ALIGNMENT);
        }
        return messages;
    }

    /** A frame of the term with a message, as a packet. */
    static byte[] frame(final int termOffset, final int flags, final byte[] message) {
        final byte[] bytes = new byte[BitUtil.align(HEADER_LENGTH + message.length, FrameDescriptor.FRAME_ALIGNMENT)];
        final UnsafeBuffer buffer = new UnsafeBuffer(bytes);
        final DataHeaderFlyweight frame = new DataHeaderFlyweight(buffer);
        frame.sessionId(SESSION).streamId(STREAM).termId(0).termOffset(termOffset)
            .frameLength(HEADER_LENGTH + message.length).flags((short) flags)
            .headerType(HeaderFlyweight.HDR_TYPE_DATA);
        buffer.putBytes(HEADER_LENGTH, message);
        return bytes;
    }
}
