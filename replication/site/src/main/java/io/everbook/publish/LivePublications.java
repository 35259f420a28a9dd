package io.everbook.publish;

import io.aeron.Aeron;
import io.aeron.ExclusivePublication;
import io.aeron.Publication;
import io.everbook.api.EverbookException;
import io.everbook.feed.PacketSink;
import io.everbook.protocol.FeedChannel;
import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;

import java.util.ArrayList;
import java.util.List;

/**
 * Publishes live market data packets on every transport without blocking. Over UDP the fastest subscriber sets the
 * pace, and over IPC a stalled subscriber is left behind. A packet that cannot be sent at once is dropped and counted,
 * and subscribers request it again. Not thread safe.
 */
final class LivePublications implements PacketSink, AutoCloseable {
    private static final int TRIES = 3;

    private final List<List<ExclusivePublication>> publications = new ArrayList<>();
    private long dropped;

    LivePublications(final Aeron aeron, final List<String> channels) {
        for (final FeedChannel channel : List.of(FeedChannel.TOP, FeedChannel.LEVELS, FeedChannel.ORDERS)) {
            publications.add(channels.stream()
                .map(each -> aeron.addExclusivePublication(each, Streams.live(channel))).toList());
        }
    }

    @Override
    public void packet(final FeedChannel channel, final DirectBuffer buffer, final int offset, final int length) {
        final List<ExclusivePublication> transports = publications.get(channel.value() - 1);
        for (int i = 0; i < transports.size(); i++) {
            send(transports.get(i), buffer, offset, length);
        }
    }

    private void send(
        final ExclusivePublication to, final DirectBuffer buffer, final int offset, final int length) {
        long result = Publication.ADMIN_ACTION;
        for (int i = 0; i < TRIES && result == Publication.ADMIN_ACTION; i++) {
            result = to.offer(buffer, offset, length);
        }
        if (result == Publication.CLOSED || result == Publication.MAX_POSITION_EXCEEDED) {
            throw new EverbookException("the publication on " + to.channel() + " can no longer send: "
                + Publication.errorString(result));
        }
        dropped += result == Publication.BACK_PRESSURED || result == Publication.ADMIN_ACTION ? 1 : 0;
    }

    /** The number of packets dropped because of back-pressure. */
    long dropped() {
        return dropped;
    }

    @Override
    public void close() {
        publications.forEach(CloseHelper::quietCloseAll);
    }
}
