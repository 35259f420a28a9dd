package io.everbook.cli.feed;

import io.everbook.cli.support.VenueNames;
import io.everbook.feed.AssetFacts;
import io.everbook.feed.FollowedInstrument;
import io.everbook.feed.InstrumentFacts;
import io.everbook.feed.MarketDataListener;
import io.everbook.feed.ReceiverState;
import io.everbook.feed.ReceiverTimes;
import io.everbook.protocol.ExecutionReportDecoder;
import io.everbook.protocol.FeedChannel;
import io.everbook.publish.MarketDataSubscriber;
import io.everbook.publish.SubscriberConfig;
import io.everbook.site.aeron.validation.PlainText;
import org.agrona.concurrent.IdleStrategy;

import java.util.concurrent.TimeUnit;

/**
 * Takes symbols, asset names and decimals from a site's market data. An amount is a decimal only next to a name, so
 * a line that is printed without the feed cannot be misread. Not thread-safe.
 */
final class PublicNames implements AutoCloseable {
    private static final long JOIN_NS = TimeUnit.SECONDS.toNanos(2);

    private final MarketDataSubscriber feed;

    /** The label of an instrument or asset, and the decimals of its prices and of its quantities or amounts. */
    record Format(String label, int pricePlaces, int quantityPlaces) {
        String price(final long units) {
            return text(units, pricePlaces);
        }

        String quantity(final long units) {
            return text(units, quantityPlaces);
        }

        private static String text(final long units, final int places) {
            return units == ExecutionReportDecoder.priceNullValue() ? "-" : VenueNames.decimal(units, places);
        }
    }

    PublicNames(final SubscriberConfig config, final int partition) {
        feed = new MarketDataSubscriber(
            config, partition, FeedChannel.TOP, ReceiverTimes.DEFAULT, new MarketDataListener() { });
    }

    /** Waits briefly for the names, because the site need not publish market data. */
    void join() {
        final IdleStrategy idle = SubscriberOptions.idleStrategy();
        final long startedNs = System.nanoTime();
        while (feed.receiver().state() != ReceiverState.FOLLOWING && System.nanoTime() - startedNs < JOIN_NS) {
            idle.idle(poll());
        }
    }

    int poll() {
        return feed.poll();
    }

    Format instrument(final int id) {
        final FollowedInstrument found = feed.receiver().instrument(id);
        final InstrumentFacts facts = found == null ? null : found.facts();
        return facts == null || facts.symbol().isEmpty() ? plain(id)
            : new Format(PlainText.of(facts.symbol()), facts.decimals().price(), facts.decimals().quantity());
    }

    Format asset(final int id) {
        final AssetFacts facts = feed.receiver().asset(id);
        return facts == null || facts.decimals() < 0 ? plain(id)
            : new Format(PlainText.of(facts.name()), 0, facts.decimals());
    }

    private static Format plain(final int id) {
        return new Format(Integer.toString(id), 0, 0);
    }

    @Override
    public void close() {
        feed.close();
    }
}
