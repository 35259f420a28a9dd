package io.everbook.feed;

import io.everbook.api.Command;
import io.everbook.api.JournalRecord;
import io.everbook.embedded.JournaledEngine;
import io.everbook.engine.EngineConfig;
import io.everbook.engine.Genesis;
import io.everbook.journal.JournalReader;
import io.everbook.protocol.FeedAuctionDecoder;
import io.everbook.protocol.FeedChannel;
import io.everbook.protocol.FeedTradeDecoder;
import io.everbook.protocol.Side;
import io.everbook.testing.Suite;
import org.agrona.DirectBuffer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * MDT-1 with orders that show in part or not at all, and in calls: the books made of the journal's events against the
 * engine's own, order by order.
 */
@Tag(Suite.MEDIUM)
class SpecialOrdersTest {
    private static final int COMMANDS = 6_000;
    private static final int COMPARED_EVERY = 5;

    @TempDir
    Path directory;

    private final long seed = Suite.seed();
    private final Random random = new Random(seed);
    private final SpecialMarket market = new SpecialMarket(seed);
    private final MarketDataReceiver[] receivers = new MarketDataReceiver[3];
    private MarketDataPublisher publisher;
    private int auctionTrades;
    private int indications;

    @Test
    void shouldShowWhatTheEnginesBooksShow() {
        System.out.println("special orders: seed " + seed);
        try (JournaledEngine engine = new JournaledEngine(directory, EngineConfig.builder().positionRisk());
            JournalReader reader = engine.reader();
            JournalReader own = engine.reader()) {
            final MarketDataBuilder builder = new MarketDataBuilder(1, (channel, buffer, offset, length) -> {
            });
            publisher = new MarketDataPublisher(reader, 1, this::deliver);
            SpecialMarket.accounts().forEach(account -> engine.submit(Genesis.OPERATOR_SESSION, account));
            SpecialMarket.rules().forEach(rules -> engine.submit(Genesis.OPERATOR_SESSION, rules.assets(0, 1)));
            publisher.poll(Integer.MAX_VALUE);
            join();
            for (int i = 0; i < COMMANDS; i++) {
                engine.passTime(random.nextInt(300_000));
                if (i % 40 == 0) {
                    engine.submit(Genesis.OPERATOR_SESSION, market.operate());
                } else {
                    final Command<?> command = market.next();
                    engine.submit(market.session(), command);
                }
                builder.onRecord(nextUpTo(own, builder, engine.sequence()));
                if (i % COMPARED_EVERY == 0) {
                    requireSameBooks(engine, builder);
                }
            }
            publisher.poll(Integer.MAX_VALUE);
            requireSameBooksAtReceivers(engine);
        }
        assertThat(auctionTrades).isPositive();
        assertThat(indications).isPositive();
    }

    private static JournalRecord nextUpTo(
        final JournalReader reader, final MarketDataBuilder builder, final long sequence) {
        while (builder.sequence() < sequence - 1) {
            builder.onRecord(reader.next());
        }
        return reader.next();
    }

    private void requireSameBooks(final JournaledEngine engine, final MarketDataBuilder builder) {
        for (final InstrumentFeed feed : builder.instruments()) {
            final List<String> shown = new ArrayList<>();
            final OrderBook book = feed.orders();
            for (final Side side : List.of(Side.BUY, Side.SELL)) {
                final PriceLevels levels = book.levels().side(side);
                for (int place = levels.depth() - 1; place >= 0; place--) {
                    for (int order = levels.head(place); order != OrderBook.NONE; order = book.next(order)) {
                        shown.add(book.id(order) + " at " + book.price(order) + ' ' + book.quantity(order));
                    }
                }
            }
            assertThat(shown).as("instrument %d at %d, seed %d", feed.facts().id(), engine.sequence(), seed)
                .isEqualTo(engine.shown(feed.facts().id()));
        }
    }

    private void requireSameBooksAtReceivers(final JournaledEngine engine) {
        for (final MarketDataReceiver receiver : receivers) {
            assertThat(receiver.state()).isEqualTo(ReceiverState.FOLLOWING);
            assertThat(receiver.counts().snapshots()).isEqualTo(1);
        }
        for (int instrument = 1; instrument <= 2; instrument++) {
            final List<String> quantities = new ArrayList<>();
            for (final Side side : List.of(Side.BUY, Side.SELL)) {
                receivers[2].instrument(instrument).forEachOrder(side, (displayId, price, quantity) ->
                    quantities.add("at " + price + ' ' + quantity));
            }
            assertThat(quantities).isEqualTo(engine.shown(instrument).stream()
                .map(line -> line.substring(line.indexOf("at"))).toList());
        }
    }

    private void join() {
        for (final FeedChannel channel : LossyNetwork.channels()) {
            final int index = channel.value() - 1;
            receivers[index] = new MarketDataReceiver(1, channel, ReceiverTimes.DEFAULT, new MarketDataListener() {
                @Override
                public void onTrade(final FollowedInstrument instrument, final FeedTradeDecoder message) {
                    auctionTrades += message.aggressorSide() == Side.NULL_VAL ? 1 : 0;
                }

                @Override
                public void onAuction(final FollowedInstrument instrument, final FeedAuctionDecoder message) {
                    indications++;
                }
            }, (ofChannel, buffer, offset, length) -> publisher.onRequest(buffer, offset, length, this::deliver));
            receivers[index].poll(0);
        }
    }

    private void deliver(final FeedChannel channel, final DirectBuffer buffer, final int offset, final int length) {
        if (receivers[channel.value() - 1] != null) {
            receivers[channel.value() - 1].onPacket(buffer, offset, length, 0);
        }
    }
}
