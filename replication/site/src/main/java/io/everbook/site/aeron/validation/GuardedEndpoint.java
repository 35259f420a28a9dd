package io.everbook.site.aeron.validation;

import io.aeron.driver.DataPacketDispatcher;
import io.aeron.driver.MediaDriver;
import io.aeron.driver.ThreadingMode;
import io.aeron.driver.media.ImageConnection;
import io.aeron.driver.media.ReceiveChannelEndpoint;
import io.aeron.driver.media.UdpChannel;
import io.aeron.driver.status.SystemCounterDescriptor;
import io.aeron.exceptions.AeronEvent;
import io.aeron.protocol.DataHeaderFlyweight;
import io.aeron.protocol.HeaderFlyweight;
import io.aeron.protocol.RttMeasurementFlyweight;
import io.aeron.protocol.SetupFlyweight;
import io.everbook.site.aeron.AeronRelease;
import io.everbook.site.aeron.loss.GapRequests;
import io.everbook.site.aeron.loss.LinkEstimate;
import org.agrona.concurrent.CachedNanoClock;
import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.concurrent.status.AtomicCounter;

import java.net.InetSocketAddress;
import java.nio.ByteBuffer;

/**
 * A receive endpoint that validates input before Aeron's driver processes it. {@link FrameGuard} checks each packet,
 * and {@link GuardedImages} decides which senders may open an image. Refused packets are counted as invalid and logged
 * each time their count has grown sixteenfold.
 *
 * <p>It also adapts each image to its link: {@link GapRequests} decides which NAKs are sent, and {@link LinkEstimate}
 * which window the status messages advertise.
 *
 * <p>Image lifetimes use the driver's clock, which a site accelerates. Everything else uses real time.
 *
 * <p>A single-threaded driver creates an image while its setup frame is handled. With separate threads, the receiver
 * only requests it from the conductor, and the image is {@linkplain GuardedImage#isPending pending} until its first
 * status message. An image that is created in any other way is reported and receives no data.
 *
 * <p>The conductor calls the methods that count references, and the receiver calls all others.
 */
public class GuardedEndpoint extends ReceiveChannelEndpoint {
    /** The maximum number of packets discarded per duty cycle. */
    private static final int IGNORED_A_TURN = 64;
    private static final int TERMS_AHEAD = 1 << 30;

    private final DataHeaderFlyweight heartbeat =
        new DataHeaderFlyweight(ByteBuffer.allocateDirect(DataHeaderFlyweight.HEADER_LENGTH));
    private final DataHeaderFlyweight newFrames = new DataHeaderFlyweight();
    private final RttMeasurementFlyweight measurement = new RttMeasurementFlyweight();
    private final FrameGuard frames;
    private final MalformedSenderFilter malformedSenders = new MalformedSenderFilter();
    private final GuardedImages images;
    private final ReceiveBudget receiveBudget;
    private final CachedNanoClock clock;
    private final AtomicCounter invalid;
    private final AtomicCounter naksSent;
    private final Refusals refusals;
    private final boolean isConcurrent;
    private volatile int imageCount;
    private volatile long imagesRequested;
    private volatile long imagesMade;
    /** The context has this port's value only while the conductor creates one of its images. */
    private volatile long imageLifeNs;
    private volatile Thread inSetup;
    private boolean isRequested;
    private long receiverId;
    private RelayRoutes routes;

    /**
     * Creates an endpoint for a port that no cluster uses.
     *
     * @param dispatcher that takes what is let through.
     */
    public GuardedEndpoint(
        final UdpChannel channel,
        final DataPacketDispatcher dispatcher,
        final AtomicCounter status,
        final MediaDriver.Context context) {
        this(ConnectionOwners.ANYBODY, channel, dispatcher, status, context);
    }

    /**
     * Creates an endpoint for a site.
     *
     * @param owners of the cluster's connections.
     * @param dispatcher that takes what is let through.
     */
    protected GuardedEndpoint(
        final ConnectionOwners owners,
        final UdpChannel channel,
        final DataPacketDispatcher dispatcher,
        final AtomicCounter status,
        final MediaDriver.Context context) {
        super(channel, dispatcher, status, context);
        isConcurrent =
            context.threadingMode() != ThreadingMode.SHARED && context.threadingMode() != ThreadingMode.INVOKER;
        frames = new FrameGuard(owners);
        images = new GuardedImages();
        receiveBudget = new ReceiveBudget(context.systemCounters().get(SystemCounterDescriptor.BYTES_RECEIVED));
        clock = context.receiverCachedNanoClock();
        invalid = context.systemCounters().get(SystemCounterDescriptor.INVALID_PACKETS);
        naksSent = context.systemCounters().get(SystemCounterDescriptor.NAK_MESSAGES_SENT);
        refusals = new Refusals("packets to " + channel.originalUriString(),
            text -> context.errorHandler().onError(new AeronEvent(text)));
    }

    /**
     * Accepts the announcements of requesters behind NAT.
     *
     * @param known the driver's routes, set before the endpoint is used.
     */
    public final GuardedEndpoint relaying(final RelayRoutes known) {
        routes = known;
        return this;
    }

    @Override
    public InetSocketAddress receive(final ByteBuffer buffer) {
        return receiveBudget.receive(this, buffer, imageCount);
    }

    /** Reads the next packet from a sender that is not ignored. Returns its source, or null if there is none. */
    InetSocketAddress read(final ByteBuffer buffer) {
        for (int i = 0; i < IGNORED_A_TURN; i++) {
            final InetSocketAddress source = super.receive(buffer);
            if (source == null || !malformedSenders.isIgnored(source, realTimeNs())) {
                return source;
            }
            invalid.increment();
        }
        return null;
    }

    @Override
    public int onDataPacket(
        final DataHeaderFlyweight header,
        final UnsafeBuffer buffer,
        final int length,
        final InetSocketAddress source,
        final int transport) {
        if (!FrameGuard.isWhole(header, buffer, length)) {
            return refuse("the frame lengths do not match the packet length", source);
        }
        final long driverNs = clock.nanoTime();
        final long nowNs = realTimeNs();
        final GuardedImage image = images.find(header.streamId(), header.sessionId());
        if (image == null || image.isPending()) {
            probe(header, source, transport, nowNs);
            return 0;
        }
        if (image.isDead(driverNs) && !probe(header, source, transport, nowNs)) {
            return 0;
        }
        final long padded = frames.padded();
        final long foreign = frames.foreign();
        final int known = FrameGuard.knownLength(image.frames, header, buffer, length);
        if (!frames.fits(image, header, buffer, length, source, nowNs)) {
            return refuse("the packet's frames overlap other frames or extend beyond the term", source);
        }
        image.lastNs = driverNs;
        if (frames.padded() != padded) {
            refuse("the packet contains a malformed message", source);
        }
        if (frames.foreign() != foreign) {
            count("the packet contains a message for another client's connection", source);
        }
        final int inserted = super.onDataPacket(header, buffer, length, source, transport);
        if (known > 0 && known < length) {
            // Aeron ignores a packet if it has the first frame, but a replay or retransmission can add new ones.
            newFrames.wrap(buffer, known, length - known);
            super.onDataPacket(newFrames, newFrames, length - known, source, transport);
        }
        if (inserted > 0 && image.link != null && revealsLoss(transport)) {
            track(image, header, DataHeaderFlyweight.isHeartbeat(buffer, length) ? 0 : length, nowNs);
        }
        return inserted;
    }

    private void track(final GuardedImage image, final DataHeaderFlyweight header, final int length, final long nowNs) {
        final long position = image.frames.position(header.termId(), header.termOffset());
        if (!image.frames.accepts(position, length)) {
            return;
        }
        image.link.onSent(position + length);
        if (image.gaps != null) {
            image.gaps.onPacket(nowNs);
        }
        if (image.link.endsPeriod(image.gaps != null && image.gaps.isWaiting(), nowNs)) {
            sendRttMeasurement(image.connections, header.sessionId(), header.streamId(), nowNs, 0, true);
        }
    }

    /**
     * Tells whether data that is missing before a packet counts as lost.
     *
     * @param transport on which the packet arrived.
     * @return true, unless another transport has yet to deliver that data.
     */
    protected boolean revealsLoss(final int transport) {
        return true;
    }

    /** The driver calls this again and again for an image's oldest gap, which makes it the timer for all gaps. */
    @Override
    public final void sendNakMessage(
        final ImageConnection[] connections,
        final int session,
        final int stream,
        final int termId,
        final int termOffset,
        final int length) {
        final GuardedImage image = images.find(stream, session);
        if (image == null || image.link == null) {
            return;
        }
        final long nowNs = realTimeNs();
        image.connections = connections;
        if (image.gaps == null) {
            image.gaps = new GapRequests(image.frames, image.link, (position, bytes) -> sendNak(image.connections,
                session, stream, image.frames.termId(position), image.frames.termOffset(position), bytes), nowNs);
        }
        image.gaps.onOldestGap(image.frames.position(termId, termOffset), length, nowNs);
    }

    /**
     * Sends a NAK at once.
     *
     * @param termId of the gap.
     * @param termOffset at which the gap begins.
     * @param length of the gap in bytes.
     */
    protected void sendNak(
        final ImageConnection[] connections,
        final int session,
        final int stream,
        final int termId,
        final int termOffset,
        final int length) {
        naksSent.incrementRelease();
        super.sendNakMessage(connections, session, stream, termId, termOffset, length);
    }

    /** Aeron reveals this endpoint's receiver id only in the packets that it sends. */
    @Override
    protected void send(final ByteBuffer buffer, final int length, final ImageConnection[] connections) {
        if (buffer.get(HeaderFlyweight.TYPE_FIELD_OFFSET) == HeaderFlyweight.HDR_TYPE_RTTM) {
            measurement.wrap(buffer);
            receiverId = measurement.receiverId();
        }
        super.send(buffer, length, connections);
    }

    /** Tests replace this clock. */
    long realTimeNs() {
        return System.nanoTime();
    }

    /**
     * Passes on a heartbeat far outside the window, in place of a packet that cannot be validated. If the driver has no
     * such image, it asks the sender for a setup frame. If it has one, it ignores the heartbeat.
     */
    private boolean probe(
        final DataHeaderFlyweight header, final InetSocketAddress source, final int transport, final long nowNs) {
        if (!images.isAccepted(header.streamId(), header.sessionId()) || !images.mayBeCalled(source, nowNs)) {
            return false;
        }
        heartbeat.putBytes(0, header, 0, DataHeaderFlyweight.HEADER_LENGTH);
        heartbeat.termId(header.termId() + TERMS_AHEAD).frameLength(0);
        return super.onDataPacket(heartbeat, heartbeat, DataHeaderFlyweight.HEADER_LENGTH, source, transport) > 0;
    }

    @Override
    public void onSetupMessage(
        final SetupFlyweight setup,
        final UnsafeBuffer buffer,
        final int length,
        final InetSocketAddress source,
        final int transport) {
        final int stream = setup.streamId();
        final int session = setup.sessionId();
        if (length < SetupFlyweight.HEADER_LENGTH || !images.isAccepted(stream, session)) {
            return;
        }
        final GuardedImage known = images.find(stream, session);
        if (known != null && known.isPending() && !known.isDead(clock.nanoTime())) {
            return; // A second request could give the first image the state of the second.
        }
        if (!images.isSensible(setup)) {
            refuse("the setup frame has invalid parameters", source);
        } else if (known != null || hasPlace(stream, source)) {
            final long before = imagesMade;
            isRequested = false;
            inSetup = Thread.currentThread();
            try {
                super.onSetupMessage(setup, buffer, length, source, transport);
            } finally {
                inSetup = null;
            }
            if (isConcurrent && isRequested) {
                images.add(setup, source.getAddress(), clock.nanoTime());
            } else if (!isConcurrent && imagesMade != before) {
                images.add(setup, source.getAddress(), clock.nanoTime()).confirm(clock.nanoTime(), imageLifeNs);
            }
        } else {
            count("there are too many images", source);
        }
    }

    /** During a setup frame, Aeron calls this only just before it requests an image. It gives no other notice. */
    @Override
    public boolean isMulticast(final int transport) {
        if (inSetup == Thread.currentThread() && !isRequested) {
            isRequested = true;
            imagesRequested++;
        }
        return super.isMulticast(transport);
    }

    private boolean hasPlace(final int stream, final InetSocketAddress source) {
        images.forgetDead(clock.nanoTime());
        return images.hasPlace(stream, source, realTimeNs());
    }

    @Override
    public void onRttMeasurement(
        final RttMeasurementFlyweight header,
        final UnsafeBuffer buffer,
        final int length,
        final InetSocketAddress source,
        final int transport) {
        if (length < RttMeasurementFlyweight.HEADER_LENGTH
            || routes != null && routes.onPacket(this, buffer, length, source, realTimeNs())) {
            return;
        }
        final GuardedImage image = images.find(header.streamId(), header.sessionId());
        // A leader sends its response to all members.
        if (image != null && image.link != null && header.receiverId() == receiverId) {
            image.link.onEcho(header.echoTimestampNs(), realTimeNs());
        }
        super.onRttMeasurement(header, buffer, length, source, transport);
    }

    @Override
    public void sendStatusMessage(
        final ImageConnection[] connections,
        final int session,
        final int stream,
        final int termId,
        final int termOffset,
        final int window,
        final short flags) {
        final GuardedImage image = images.find(stream, session);
        if (image != null && image.isPending() && image.frames.startsAt(termId, termOffset)) {
            image.confirm(clock.nanoTime(), imageLifeNs);
        }
        int advertised = window;
        if (image != null && !image.isPending()) {
            image.frames.onStatusMessage(termId, termOffset);
            image.connections = connections;
            advertised = window(image, window);
            if (flags == 0 && image.statuses.isSpare(termId, termOffset, advertised, realTimeNs())) {
                return;
            }
        }
        super.sendStatusMessage(connections, session, stream, termId, termOffset, advertised, flags);
    }

    /**
     * The socket must hold a whole window. The log is sent as fast as its fastest receiver allows and is retransmitted
     * for half a term, so a quarter of a term is left for the slower receivers.
     */
    private int window(final GuardedImage image, final int ofDriver) {
        if (image.link == null) {
            image.link = new LinkEstimate(image.frames.start(), realTimeNs());
        }
        return image.link.window(ofDriver, Math.min(context.socketRcvbufLength(), image.frames.termLength() / 4));
    }

    @Override
    public int incRefToStream(final int stream) {
        images.listenTo(stream);
        return super.incRefToStream(stream);
    }

    @Override
    public long incRefToStreamAndSession(final int stream, final int session) {
        images.listenTo(stream, session);
        return super.incRefToStreamAndSession(stream, session);
    }

    @Override
    public void incRefImages() {
        if (isConcurrent ? imagesMade >= imagesRequested : inSetup == null) {
            context.errorHandler().onError(
                AeronRelease.unsupported("the driver created an image outside the handling of its setup frame"));
        }
        imageLifeNs = context.imageLivenessTimeoutNs();
        imagesMade++;
        imageCount++;
        super.incRefImages();
    }

    @Override
    public void decRefImages() {
        super.decRefImages();
        // A separate conductor must not touch the table. The receiver removes dead entries before it adds one.
        if (--imageCount == 0 && !isConcurrent) {
            images.clear();
        }
    }

    private int refuse(final String why, final InetSocketAddress source) {
        malformedSenders.add(source, realTimeNs());
        count(why, source);
        return 0;
    }

    private void count(final String why, final InetSocketAddress source) {
        invalid.increment();
        refusals.add(why, source);
    }
}
