package io.everbook.examples;

import io.everbook.feed.FollowedInstrument;
import io.everbook.feed.MarketDataListener;
import io.everbook.feed.ReceiverState;
import io.everbook.feed.ReceiverTimes;
import io.everbook.protocol.FeedChannel;
import io.everbook.protocol.FeedTopDecoder;
import io.everbook.publish.MarketDataSubscriber;
import io.everbook.publish.SubscriberConfig;
import org.agrona.concurrent.BackoffIdleStrategy;
import org.agrona.concurrent.IdleStrategy;

import java.util.concurrent.TimeUnit;

/** Prints the best bid and offer of each instrument until the market data feed stops. */
public final class BestPrices implements MarketDataListener {
    private static final int PARTITION = 1;

    /** The argument is readers.aeronDir of a market data reader on this host. */
    public static void main(String[] args) {
        IdleStrategy idle = new BackoffIdleStrategy();
        ReceiverTimes defaults = ReceiverTimes.DEFAULT;
        ReceiverTimes times = new ReceiverTimes(
            defaults.reorderNs(), defaults.retryNs(), defaults.retries(), TimeUnit.SECONDS.toNanos(3));
        try (MarketDataSubscriber feed = new MarketDataSubscriber(
            SubscriberConfig.ipc(args[0]), PARTITION, FeedChannel.TOP, times, new BestPrices())) {
            while (feed.receiver().state() != ReceiverState.STALE) {
                idle.idle(feed.poll());
            }
        }
    }

    @Override
    public void onTop(FollowedInstrument instrument, FeedTopDecoder top) {
        String bid = top.bidOrders() > 0 ? Long.toString(top.bidPrice()) : "none";
        String offer = top.askOrders() > 0 ? Long.toString(top.askPrice()) : "none";
        System.out.println("instrument " + instrument.facts().id() + ": bid " + bid + ", offer " + offer);
    }
}
