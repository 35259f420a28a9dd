package io.everbook.site.aeron.validation;

import io.aeron.logbuffer.FrameDescriptor;
import io.aeron.logbuffer.LogBufferDescriptor;
import io.aeron.protocol.DataHeaderFlyweight;
import io.aeron.protocol.SetupFlyweight;
import io.everbook.site.aeron.loss.ImageFrames;
import org.agrona.BitUtil;
import org.agrona.collections.Hashing;
import org.agrona.collections.IntHashSet;
import org.agrona.collections.Long2ObjectHashMap;
import org.agrona.collections.LongHashSet;

import java.net.InetAddress;
import java.net.InetSocketAddress;

/**
 * Tracks the images of one port and limits new ones. Without it the driver would create an image for every setup frame,
 * with three term buffers of any requested length, and would remember every unknown session.
 *
 * <p>An image is accepted if its stream has a subscriber, its terms are no longer than those of ordinary clients, and
 * its address holds fewer slots than remain free. One address thus gets at most half of the slots, and its rate of new
 * images is also limited. Used by the driver's receiver, except that its conductor adds the subscriptions. Packets of
 * known images cause no allocation and take no lock.
 */
final class GuardedImages {
    private static final int PLACES = 2_176;
    private static final int PLACES_OF_SITES = 128;
    private static final int NEW_AT_ONCE = 512;
    private static final int NEW_PER_SECOND = 200;
    private static final int NEW_OF_SITES = 64;
    private static final int TERM_LENGTH_MAX = 1 << 24;
    private static final int MTU_MAX = 65_504;

    private final Long2ObjectHashMap<GuardedImage> images = new Long2ObjectHashMap<>();
    private final IntHashSet streams = new IntHashSet();
    private final LongHashSet sessions = new LongHashSet();
    private final SourceRateLimiter called = new SourceRateLimiter(NEW_AT_ONCE, NEW_PER_SECOND);
    private final SourceRateLimiter opened = new SourceRateLimiter(NEW_AT_ONCE, NEW_PER_SECOND);
    private final SourceRateLimiter openedOfSites = new SourceRateLimiter(NEW_OF_SITES, NEW_OF_SITES);

    synchronized void listenTo(final int stream) {
        streams.add(stream);
    }

    synchronized void listenTo(final int stream, final int session) {
        sessions.add(Hashing.compoundKey(stream, session));
    }

    GuardedImage find(final int stream, final int session) {
        return images.get(Hashing.compoundKey(stream, session));
    }

    void clear() {
        images.clear();
    }

    synchronized boolean isAccepted(final int stream, final int session) {
        return streams.contains(stream) || isAskedFor(stream, session);
    }

    /** Whether a source may be asked for a missing setup frame. */
    boolean mayBeCalled(final InetSocketAddress source, final long nowNs) {
        return called.take(source, nowNs);
    }

    private synchronized boolean isAskedFor(final int stream, final int session) {
        return sessions.contains(Hashing.compoundKey(stream, session));
    }

    /** Whether the parameters of a setup frame are acceptable. */
    boolean isSensible(final SetupFlyweight setup) {
        return isTermLength(setup.termLength(), isAskedFor(setup.streamId(), setup.sessionId()))
            && setup.mtuLength() > DataHeaderFlyweight.HEADER_LENGTH && setup.mtuLength() <= MTU_MAX
            && BitUtil.isAligned(setup.mtuLength(), FrameDescriptor.FRAME_ALIGNMENT)
            && setup.activeTermId() - setup.initialTermId() >= 0
            && setup.termOffset() >= 0 && setup.termOffset() < setup.termLength()
            && BitUtil.isAligned(setup.termOffset(), FrameDescriptor.FRAME_ALIGNMENT);
    }

    private static boolean isTermLength(final int length, final boolean isAskedFor) {
        return BitUtil.isPowerOfTwo(length) && length >= LogBufferDescriptor.TERM_MIN_LENGTH
            && length <= (isAskedFor ? LogBufferDescriptor.TERM_MAX_LENGTH : TERM_LENGTH_MAX);
    }

    void forgetDead(final long driverNs) {
        images.values().removeIf(image -> image.isDead(driverNs));
    }

    /** Whether a source may open another image. */
    boolean hasPlace(final int stream, final InetSocketAddress source, final long nowNs) {
        final boolean isOfSites = SessionMessages.isOfSites(stream);
        final int free = (isOfSites ? PLACES_OF_SITES : PLACES) - images.size();
        int taken = 0;
        for (final GuardedImage image : images.values()) {
            taken += image.source.equals(source.getAddress()) ? 1 : 0;
        }
        return taken < free && (isOfSites ? openedOfSites : opened).take(source, nowNs);
    }

    /** Notes an image that is requested, and keeps it for longer than the driver will when it is silent. */
    GuardedImage add(final SetupFlyweight setup, final InetAddress source, final long nowNs) {
        final ImageFrames frames = new ImageFrames(
            setup.termLength(), setup.initialTermId(), setup.activeTermId(), setup.termOffset());
        final GuardedImage image = new GuardedImage(frames, source, nowNs);
        images.put(Hashing.compoundKey(setup.streamId(), setup.sessionId()), image);
        return image;
    }
}
