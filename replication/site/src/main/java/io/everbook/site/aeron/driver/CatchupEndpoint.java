package io.everbook.site.aeron.driver;

import io.aeron.CommonContext;
import io.aeron.driver.DataPacketDispatcher;
import io.aeron.driver.MediaDriver;
import io.aeron.driver.media.ImageConnection;
import io.aeron.driver.media.ReceiveDestinationTransport;
import io.aeron.driver.media.UdpChannel;
import io.aeron.protocol.DataHeaderFlyweight;
import io.aeron.protocol.SetupFlyweight;
import io.everbook.site.aeron.validation.ConnectionOwners;
import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.concurrent.status.AtomicCounter;

import java.net.InetSocketAddress;
import java.util.concurrent.TimeUnit;

/**
 * A receive endpoint that distinguishes the live log from the catch-up replay of a returning member.
 *
 * <p>The replay comes from the leader's archive to a separate endpoint, but has the same stream and session as the live
 * log, which the member joins when it is close. Aeron 1.51.0 treats both as one image, which causes three problems:
 * <ul>
 * <li>The leader ends the replay by revoking its publication. A busy member may see that before it has joined the live
 * log, and drop the whole image. The end of a replay is therefore ignored.
 * <li>Data that the replay has not yet delivered looks lost. The member would request it repeatedly, and the leader
 * would retransmit it to all members. NAKs are therefore limited to losses within the replay, and go only to the
 * replay.
 * <li>In each duty cycle the driver scans that gap in steps of 32 bytes and receives one packet. With a gap of
 * megabytes, the replay is no faster than a busy log grows. Live packets far ahead of the replay are therefore dropped.
 * </ul>
 *
 * <p>When the replay ends or times out, all missing data is requested from the live log. This does not depend on the
 * leader's notification, which a member ignores during an election. Used by the driver's receiver.
 */
public final class CatchupEndpoint extends WakingReceiver {
    /** A gap of up to this many bytes of the log is closed quickly by retransmission. */
    public static final long NEAR = 1 << 18;

    private static final int NONE = -1;
    /** An active replay sends a packet every few milliseconds. */
    private static final long SILENCE_NS = TimeUnit.MILLISECONDS.toNanos(500);

    private final String catchup;
    private long termLength;
    private int replay = NONE;
    private ImageConnection[] replayOnly;
    private int replayedTermId;
    private int replayedOffset;
    private long receivedNs;
    private boolean stopped;

    CatchupEndpoint(
        final String catchup,
        final int termLength,
        final ConnectionOwners owners,
        final UdpChannel channel,
        final DataPacketDispatcher dispatcher,
        final AtomicCounter status,
        final MediaDriver.Context context) {
        super(owners, channel, dispatcher, status, context);
        this.catchup = catchup;
        this.termLength = termLength;
    }

    /** A log keeps the terms that it began with, whatever this site's {@code log.termLength} has become. */
    @Override
    public void onSetupMessage(
        final SetupFlyweight setup,
        final UnsafeBuffer buffer,
        final int length,
        final InetSocketAddress source,
        final int transport) {
        if (transport == replay && length >= SetupFlyweight.HEADER_LENGTH) {
            termLength = setup.termLength();
        }
        super.onSetupMessage(setup, buffer, length, source, transport);
    }

    @Override
    public int addDestination(final ReceiveDestinationTransport transport) {
        final int index = super.addDestination(transport);
        if (catchup.equals(transport.udpChannel().channelUri().get(CommonContext.ENDPOINT_PARAM_NAME))) {
            replay = index;
            replayOnly = new ImageConnection[index + 1];
            replayedTermId = Integer.MIN_VALUE;
            stopped = false;
            receivedNs = System.nanoTime();
        }
        return index;
    }

    @Override
    public void removeDestination(final int transportIndex) {
        super.removeDestination(transportIndex);
        replay = transportIndex == replay ? NONE : replay;
    }

    @Override
    public int onDataPacket(
        final DataHeaderFlyweight header,
        final UnsafeBuffer buffer,
        final int length,
        final InetSocketAddress source,
        final int transport) {
        if (transport == replay) {
            if ((header.flags() & DataHeaderFlyweight.REVOKED_FLAG) != 0) {
                stopped = true;
                return 0;
            }
            receivedNs = System.nanoTime();
            onReplayed(header.termId(), header.termOffset()
                + (DataHeaderFlyweight.isHeartbeat(buffer, length) ? 0 : length));
        } else if (replay != NONE && isFarAhead(header) && isReplaying()) {
            return 0;
        }
        return super.onDataPacket(header, buffer, length, source, transport);
    }

    private boolean isFarAhead(final DataHeaderFlyweight header) {
        return replayedTermId != Integer.MIN_VALUE
            && (header.termId() - replayedTermId) * termLength + header.termOffset() - replayedOffset > NEAR;
    }

    private boolean isReplaying() {
        return replay != NONE && !stopped && System.nanoTime() - receivedNs <= SILENCE_NS;
    }

    private void onReplayed(final int termId, final int offset) {
        if (termId > replayedTermId || termId == replayedTermId && offset > replayedOffset) {
            replayedTermId = termId;
            replayedOffset = offset;
        }
    }

    @Override
    protected boolean revealsLoss(final int transport) {
        return transport == replay || !isReplaying();
    }

    @Override
    protected void sendNak(
        final ImageConnection[] sources,
        final int sessionId,
        final int streamId,
        final int termId,
        final int termOffset,
        final int length) {
        if (!isReplaying()) {
            super.sendNak(sources, sessionId, streamId, termId, termOffset, length);
        } else if (replay < sources.length && sources[replay] != null) {
            final int lost = termId < replayedTermId ? length
                : termId == replayedTermId ? Math.min(length, replayedOffset - termOffset) : 0;
            if (lost > 0) {
                super.sendNak(alone(sources[replay]), sessionId, streamId, termId, termOffset, lost);
            }
        }
    }

    private ImageConnection[] alone(final ImageConnection source) {
        replayOnly[replay] = source;
        return replayOnly;
    }
}
