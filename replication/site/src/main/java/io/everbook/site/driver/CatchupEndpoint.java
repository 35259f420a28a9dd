package io.everbook.site.driver;

import io.aeron.CommonContext;
import io.aeron.driver.DataPacketDispatcher;
import io.aeron.driver.MediaDriver;
import io.aeron.driver.media.ImageConnection;
import io.aeron.driver.media.ReceiveDestinationTransport;
import io.aeron.driver.media.UdpChannel;
import io.aeron.protocol.DataHeaderFlyweight;
import io.aeron.protocol.SetupFlyweight;
import io.everbook.site.validation.ConnectionOwners;
import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.concurrent.status.AtomicCounter;

import java.net.InetSocketAddress;
import java.util.concurrent.TimeUnit;

/**
 * Receives streams for a site, and tells the log from the catch-up of a member that returns.
 *
 * <p>Such a member gets what it missed of the log by a replay of the leader's archive, to an endpoint of its own, and
 * by the same stream and session as the log itself, which it listens to as soon as it is near. Aeron 1.51.0 treats the
 * two as one, and that does harm in three ways:
 *
 * <ul>
 * <li>Once the member has all, the leader stops the replay by revoking its publication. A member on a busy machine may
 *     hear that before it listens to the log, and drops all of it. So the end of a replay is passed over; nothing else
 *     is published there.
 * <li>What the replay has yet to bring looks lost beside the log's newest. The member asks for it, again and again, and
 *     the leader sends it to all members. So only what was lost of the replay itself is asked for, and of it alone.
 * <li>In every duty cycle the driver measures that gap, 32 bytes at a time, and it takes one packet a cycle. With
 *     megabytes between them the replay comes no faster than a busy log grows. So what is far ahead of the replay is
 *     dropped: the replay brings it.
 * </ul>
 *
 * <p>Once the replay is over, by its own word or by its silence, the log is asked for all that is missing. The member
 * may not be told: it passes over the leader's word where that comes amid an election, and would then ask nobody for
 * what lies between, for ever.
 *
 * <p>Used by the driver's thread alone.
 */
public final class CatchupEndpoint extends WakingReceiver {
    /** A gap of up to this many bytes of the log is closed quickly by retransmission. */
    public static final long NEAR = 1 << 18;

    private static final int NONE = -1;
    /** A replay that goes on says so every few milliseconds. */
    private static final long SILENCE_NS = TimeUnit.MILLISECONDS.toNanos(500);

    private final String catchup;
    private long termLength;
    private int replay = NONE;
    private int replayedTermId;
    private int replayedOffset;
    private long heardNs;
    private boolean stopped;

    CatchupEndpoint(
        final String catchup,
        final int termLength,
        final ConnectionOwners speakers,
        final UdpChannel channel,
        final DataPacketDispatcher dispatcher,
        final AtomicCounter status,
        final MediaDriver.Context context) {
        super(speakers, channel, dispatcher, status, context);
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
            replayedTermId = Integer.MIN_VALUE;
            stopped = false;
            heardNs = System.nanoTime();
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
            heardNs = System.nanoTime();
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
        return replay != NONE && !stopped && System.nanoTime() - heardNs <= SILENCE_NS;
    }

    private void onReplayed(final int termId, final int offset) {
        if (termId > replayedTermId || termId == replayedTermId && offset > replayedOffset) {
            replayedTermId = termId;
            replayedOffset = offset;
        }
    }

    @Override
    public void sendNakMessage(
        final ImageConnection[] sources,
        final int sessionId,
        final int streamId,
        final int termId,
        final int termOffset,
        final int length) {
        if (!isReplaying()) {
            super.sendNakMessage(sources, sessionId, streamId, termId, termOffset, length);
        } else if (replay < sources.length && sources[replay] != null) {
            final int lost = termId < replayedTermId ? length
                : termId == replayedTermId ? Math.min(length, replayedOffset - termOffset) : 0;
            if (lost > 0) {
                super.sendNakMessage(alone(sources[replay]), sessionId, streamId, termId, termOffset, lost);
            }
        }
    }

    private ImageConnection[] alone(final ImageConnection source) {
        final ImageConnection[] alone = new ImageConnection[replay + 1];
        alone[replay] = source;
        return alone;
    }
}
