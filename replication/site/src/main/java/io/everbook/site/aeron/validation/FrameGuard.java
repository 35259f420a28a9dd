package io.everbook.site.aeron.validation;

import io.aeron.logbuffer.FrameDescriptor;
import io.aeron.protocol.DataHeaderFlyweight;
import io.aeron.protocol.HeaderFlyweight;
import io.everbook.site.aeron.loss.ImageFrames;
import org.agrona.BitUtil;
import org.agrona.concurrent.UnsafeBuffer;

import java.net.InetSocketAddress;
import java.nio.ByteOrder;

/**
 * Validates every frame of a packet, because Aeron's driver copies packets into an image unchecked.
 * <ul>
 * <li>A packet is dropped if its frames do not fill it, are inconsistent, exceed their term or overlap existing frames.
 * <li>A message that {@link SessionMessages} refuses is replaced with padding, so that subscribers skip it and the
 * stream continues. The same applies to the fragments of an oversized message, and to a message that does not come from
 * its connection's {@link ConnectionOwners owner}.
 * </ul>
 *
 * <p>Used by the driver's receiver. It allocates only for a logon and for the first message to a new leader.
 */
final class FrameGuard {
    private static final int HEADER_LENGTH = DataHeaderFlyweight.HEADER_LENGTH;
    private static final int FRAME_LENGTH_MAX = 1 << 30;
    private static final int UNFINISHED_MAX = 1 << 13;

    private final SessionMessages messages = new SessionMessages();
    private final ConnectionOwners owners;
    private long padded;
    private long foreign;

    FrameGuard(final ConnectionOwners owners) {
        this.owners = owners;
    }

    /** The number of malformed messages replaced with padding. */
    long padded() {
        return padded;
    }

    /** The number of messages replaced with padding because they named another client's connection. */
    long foreign() {
        return foreign;
    }

    /** Whether a packet is a heartbeat, or a row of frames of one term, each where it says that it is. */
    static boolean isWhole(final DataHeaderFlyweight first, final UnsafeBuffer packet, final int length) {
        if (length < HEADER_LENGTH || first.termOffset() < 0
            || !BitUtil.isAligned(first.termOffset(), FrameDescriptor.FRAME_ALIGNMENT)) {
            return false;
        }
        int offset = DataHeaderFlyweight.isHeartbeat(packet, length) ? length : 0;
        while (offset <= length - HEADER_LENGTH && isFrame(first, packet, offset)) {
            offset += lengthInPacket(packet, offset);
        }
        return offset == length;
    }

    private static boolean isFrame(final DataHeaderFlyweight first, final UnsafeBuffer packet, final int offset) {
        final int type = FrameDescriptor.frameType(packet, offset);
        final int length = FrameDescriptor.frameLength(packet, offset);
        return length >= HEADER_LENGTH && length <= FRAME_LENGTH_MAX
            && (type == HeaderFlyweight.HDR_TYPE_DATA || type == HeaderFlyweight.HDR_TYPE_PAD)
            && FrameDescriptor.frameVersion(packet, offset) == HeaderFlyweight.CURRENT_VERSION
            && DataHeaderFlyweight.termOffset(packet, offset) == first.termOffset() + offset
            && DataHeaderFlyweight.termId(packet, offset) == first.termId()
            && DataHeaderFlyweight.streamId(packet, offset) == first.streamId()
            && DataHeaderFlyweight.sessionId(packet, offset) == first.sessionId();
    }

    /** Padding is sent as its header alone. */
    private static int lengthInPacket(final UnsafeBuffer packet, final int offset) {
        return FrameDescriptor.isPaddingFrame(packet, offset) ? HEADER_LENGTH : alignedLength(packet, offset);
    }

    private static int alignedLength(final UnsafeBuffer packet, final int offset) {
        return BitUtil.align(FrameDescriptor.frameLength(packet, offset), FrameDescriptor.FRAME_ALIGNMENT);
    }

    /** Returns how many leading bytes of a whole packet the image has. Call it before {@link #fits} reserves more. */
    static int knownLength(
        final ImageFrames frames, final DataHeaderFlyweight first, final UnsafeBuffer packet, final int length) {
        final long position = frames.position(first.termId(), first.termOffset());
        if (isIgnored(frames, position, packet, length)) {
            return 0;
        }
        int offset = 0;
        while (offset < length && frames.hasFrameAt(position + offset)) {
            offset += lengthInPacket(packet, offset);
        }
        return offset;
    }

    private static boolean isIgnored(
        final ImageFrames frames, final long position, final UnsafeBuffer packet, final int length) {
        return DataHeaderFlyweight.isHeartbeat(packet, length) || !frames.accepts(position, length);
    }

    /** Whether a whole packet may be copied into its image, or will be ignored there. */
    boolean fits(
        final GuardedImage image,
        final DataHeaderFlyweight first,
        final UnsafeBuffer packet,
        final int length,
        final InetSocketAddress source,
        final long nowNs) {
        if (SessionMessages.isAuthenticated(first.streamId()) && !image.isFrom(source)) {
            return false;
        }
        final long position = image.frames.position(first.termId(), first.termOffset());
        if (isIgnored(image.frames, position, packet, length)) {
            return true;
        }
        final boolean isGuarded = SessionMessages.areOn(first.streamId());
        for (int offset = 0; offset < length; ) {
            if (!hasPlace(image.frames, position + offset, packet, offset)) {
                return false;
            }
            final int next = offset + lengthInPacket(packet, offset);
            if (isGuarded && !isToBeRead(image, packet, offset, source, nowNs)) {
                FrameDescriptor.frameType(packet, offset, HeaderFlyweight.HDR_TYPE_PAD);
            }
            offset = next;
        }
        return true;
    }

    private static boolean hasPlace(
        final ImageFrames frames, final long position, final UnsafeBuffer packet, final int offset) {
        final int length = alignedLength(packet, offset);
        return DataHeaderFlyweight.termOffset(packet, offset) <= frames.termLength() - length
            && frames.take(position, length);
    }

    private boolean isToBeRead(
        final GuardedImage image,
        final UnsafeBuffer packet,
        final int offset,
        final InetSocketAddress source,
        final long nowNs) {
        if (FrameDescriptor.isPaddingFrame(packet, offset)) {
            return true;
        }
        if (!isSound(image, packet, offset, source, nowNs)) {
            padded++;
            return false;
        }
        return (FrameDescriptor.frameFlags(packet, offset) & FrameDescriptor.BEGIN_FRAG_FLAG) == 0
            || isAuthorised(image, packet, offset, source, nowNs);
    }

    /** Aeron's archive executes a request for any session that it names, regardless of the sender. */
    private boolean isAuthorised(
        final GuardedImage image,
        final UnsafeBuffer packet,
        final int offset,
        final InetSocketAddress source,
        final long nowNs) {
        final int stream = DataHeaderFlyweight.streamId(packet, offset);
        if (SessionMessages.isForConnection(stream, packet, offset + HEADER_LENGTH)) {
            return isOwn(packet, offset, source);
        }
        final byte[] credentials = SessionMessages.credentials(stream, packet, offset + HEADER_LENGTH);
        if (credentials == null) {
            return image.isOfSite || !SessionMessages.isArchive(stream);
        }
        image.isOfSite |= owners.isSite(credentials);
        return image.isOfSite || owners.mayLogOn(source.getAddress(), nowNs);
    }

    private boolean isSound(
        final GuardedImage image,
        final UnsafeBuffer packet,
        final int offset,
        final InetSocketAddress source,
        final long nowNs) {
        final int flags = FrameDescriptor.frameFlags(packet, offset);
        final int length = FrameDescriptor.frameLength(packet, offset) - HEADER_LENGTH;
        final int unfinished = image.unfinished + length;
        image.unfinished = (flags & FrameDescriptor.END_FRAG_FLAG) != 0 ? 0 : Math.min(unfinished, UNFINISHED_MAX);
        return unfinished < UNFINISHED_MAX && ((flags & FrameDescriptor.BEGIN_FRAG_FLAG) == 0
            || messages.admit(
                DataHeaderFlyweight.streamId(packet, offset), packet, offset + HEADER_LENGTH, length, source, nowNs));
    }

    /** A message for a connection that has been closed is harmless, and is not counted as a violation. */
    private boolean isOwn(final UnsafeBuffer packet, final int offset, final InetSocketAddress source) {
        final ConnectionOwners.Verdict verdict = owners.check(
            SessionMessages.connection(packet, offset + HEADER_LENGTH),
            SessionMessages.term(packet, offset + HEADER_LENGTH),
            DataHeaderFlyweight.sessionId(packet, offset), source.getAddress(),
            packet.getLong(offset + DataHeaderFlyweight.RESERVED_VALUE_OFFSET, ByteOrder.LITTLE_ENDIAN));
        foreign += verdict == ConnectionOwners.Verdict.FOREIGN ? 1 : 0;
        return verdict == ConnectionOwners.Verdict.OWN;
    }
}
