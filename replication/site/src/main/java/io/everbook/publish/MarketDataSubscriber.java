package io.everbook.publish;

import io.aeron.Aeron;
import io.aeron.FragmentAssembler;
import io.aeron.Subscription;
import io.aeron.logbuffer.FragmentHandler;
import io.everbook.api.internal.CallGuard;
import io.everbook.feed.MarketDataListener;
import io.everbook.feed.MarketDataReceiver;
import io.everbook.feed.ReceiverTimes;
import io.everbook.protocol.FeedChannel;
import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;

/**
 * Subscribes to one market data channel of a site over Aeron. It can join at any time, recovers sequence gaps, and
 * maintains a copy of the books; see {@link MarketDataReceiver}. All sites publish the same packets, so an application
 * can switch sites at any time by creating another subscriber.
 *
 * <p>One thread owns the subscriber and calls {@link #poll()} in its duty cycle. Polling does not block and does not
 * allocate in steady state. If the media driver is gone, {@link #poll()} throws; create a new subscriber.
 *
 * <p>Any thread may close the subscriber. A concurrent poll, or one after {@link #close}, throws and has no effect.
 */
public final class MarketDataSubscriber implements AutoCloseable {
    private static final int FRAGMENT_LIMIT = 256;

    private final CallGuard guard = CallGuard.of("the market data subscriber", this::closeNow);
    private final FragmentHandler onMessage = (buffer, offset, length, header) -> receive(buffer, offset, length);
    private final FragmentAssembler onLive = new FragmentAssembler(onMessage);
    private final FragmentAssembler onAnswer = new FragmentAssembler(onMessage);
    private final Aeron aeron;
    private final RequestLink link;
    private final Subscription live;
    private final MarketDataReceiver receiver;
    private long nowNs;

    /**
     * Starts joining the channel.
     *
     * @param config the addresses of the site's readers.
     * @param partition the engine's partition.
     * @param channel the market data channel.
     * @param times the receiver's timeouts.
     * @param listener receives the market data on the polling thread.
     */
    public MarketDataSubscriber(
        final SubscriberConfig config,
        final int partition,
        final FeedChannel channel,
        final ReceiverTimes times,
        final MarketDataListener listener) {
        aeron = AeronClients.connect(config.aeronDirectory(), "market-data-subscriber");
        try {
            link = new RequestLink(aeron, config, Streams.MARKET_DATA_REQUESTS);
            live = aeron.addSubscription(config.liveChannel(), Streams.live(channel));
        } catch (final Throwable t) {
            CloseHelper.quietClose(aeron);
            throw t;
        }
        receiver = new MarketDataReceiver(partition, channel, times, listener,
            (ofChannel, buffer, offset, length) -> link.send(buffer, offset, length));
    }

    /**
     * Delivers received messages to the listener and requests missing ones.
     *
     * @return the amount of work done; 0 if there was none.
     */
    public int poll() {
        guard.enter();
        try {
            nowNs = System.nanoTime();
            return aeron.conductorAgentInvoker().invoke()
                + live.poll(onLive, FRAGMENT_LIMIT)
                + link.poll(onAnswer)
                + receiver.poll(nowNs);
        } finally {
            guard.leave();
        }
    }

    private void receive(final DirectBuffer buffer, final int offset, final int length) {
        receiver.onPacket(buffer, offset, length, nowNs);
    }

    /**
     * Returns the receiver, which holds the books and the state of the subscription.
     *
     * @return a live view, to be read on the polling thread.
     */
    public MarketDataReceiver receiver() {
        return receiver;
    }

    @Override
    public void close() {
        guard.close();
    }

    private void closeNow() {
        CloseHelper.quietCloseAll(live, link, aeron);
    }
}
