package io.everbook.feed;

import io.everbook.api.BustTrade;
import io.everbook.api.ChangeInstrument;
import io.everbook.api.ChangeInstrumentState;
import io.everbook.api.ChangeInstrumentTerms;
import io.everbook.api.Command;
import io.everbook.api.NewOrder;
import io.everbook.api.NewSpecialOrder;
import io.everbook.api.RemoveInstrument;
import io.everbook.embedded.JournaledEngine;
import io.everbook.engine.Genesis;
import io.everbook.journal.JournalReader;
import io.everbook.protocol.AuctionStage;
import io.everbook.protocol.FeedChannel;
import io.everbook.protocol.FeedTradeBustedDecoder;
import io.everbook.protocol.InstrumentState;
import io.everbook.protocol.Side;
import io.everbook.protocol.StateReason;
import io.everbook.testing.Suite;
import org.agrona.DirectBuffer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * What market data tells of calls, busts, new filters and instruments removed.
 */
@Tag(Suite.MEDIUM)
class SpecialEventsTest {
    private static final int BUYER = 11;
    private static final int SELLER = 13;
    private static final long NONE = FeedTradeBustedDecoder.correctedPriceNullValue();

    @TempDir
    Path directory;

    private final MarketDataReceiver[] receivers = new MarketDataReceiver[3];
    private final List<String> busted = new ArrayList<>();
    private JournaledEngine engine;
    private JournalReader reader;
    private MarketDataPublisher publisher;
    private long orders;

    @BeforeEach
    void open() {
        engine = new JournaledEngine(directory.resolve("journal"));
        reader = engine.reader();
        publisher = new MarketDataPublisher(reader, 1, this::deliver);
        publisher.poll(Integer.MAX_VALUE);
        join();
    }

    @AfterEach
    void close() {
        reader.close();
        engine.close();
    }

    @Test
    void shouldShowAPlainOrderBeforeWhatItElectedTradesWithIt() {
        submit(SELLER, new NewOrder().side(Side.SELL).limit(101).quantity(5).clientOrderId(0, ++orders));
        submit(SELLER, new NewSpecialOrder().side(Side.SELL).marketIfTouched(101).quantity(3)
            .clientOrderId(0, ++orders));
        submit(BUYER, new NewOrder().limit(101).quantity(10).clientOrderId(0, ++orders));

        assertThat(engine.shown(1)).hasSize(1).allMatch(order -> order.endsWith("at 101 2"));
        assertThat(receivers[1].instrument(1).book().quantity(Side.BUY, 0)).isEqualTo(2);
        assertThat(receivers[2].instrument(1).book().quantity(Side.BUY, 0)).isEqualTo(2);
    }

    @Test
    void shouldTellHowACallEndedAndKeepItForWhoJoinsLate() {
        operate(new ChangeInstrumentState().state(InstrumentState.OPENING_AUCTION));
        submit(BUYER, new NewOrder().market().quantity(4).clientOrderId(0, ++orders));
        submit(BUYER, new NewOrder().limit(103).quantity(4).clientOrderId(0, ++orders));
        submit(SELLER, new NewOrder().side(Side.SELL).limit(100).quantity(5).clientOrderId(0, ++orders));
        final FollowedInstrument inCall = receivers[2].instrument(1);
        assertThat(inCall.book().quantity(Side.BUY, 0)).as("a market order doesn't show").isEqualTo(4);
        assertThat(inCall.facts().auction().stage()).isEqualTo(AuctionStage.NULL_VAL);

        operate(new ChangeInstrumentState().state(InstrumentState.CONTINUOUS));
        join();

        for (final MarketDataReceiver receiver : receivers) {
            final InstrumentFacts facts = receiver.instrument(1).facts();
            assertThat(facts.state()).isEqualTo(InstrumentState.CONTINUOUS);
            assertThat(facts.auction().stage()).isEqualTo(AuctionStage.UNCROSSED);
            assertThat(new long[]{facts.auction().price(), facts.auction().quantity(), facts.auction().imbalance()})
                .containsExactly(103, 5, 3);
            assertThat(facts.statistics().volume()).isEqualTo(5);
        }
    }

    @Test
    void shouldMakeTheDaysFiguresAnewWhereATradeIsBustedOrCorrected() {
        trade(100, 1);
        trade(107, 2);
        trade(95, 4);
        trade(98, 8);
        requireFigures(100, 107, 95, 98, 15);

        bust(2);
        requireFigures(100, 100, 95, 98, 13);
        operate(new BustTrade().correct(4, 111));
        requireFigures(100, 111, 95, 111, 13);
        bust(1);
        requireFigures(95, 111, 95, 111, 12);

        assertThat(busted).containsExactly("2 107 2 " + NONE, "4 98 8 111", "1 100 1 " + NONE);
    }

    @Test
    void shouldMakeTheFiguresAnewAfterItWasSavedAndRestored() {
        trade(100, 1);
        trade(107, 2);
        publisher.save(directory.resolve("saved"));
        try (JournalReader other = engine.reader()) {
            publisher = new MarketDataPublisher(other, 1, this::deliver);
            publisher.restore(directory.resolve("saved"));
            bust(2);
            requireFigures(100, 100, 100, 100, 1);
        }
    }

    @Test
    void shouldTellNewFiltersAndKeepTheBook() {
        submit(BUYER, new NewOrder().limit(90).quantity(3).clientOrderId(0, ++orders));
        submit(BUYER, new NewOrder().limit(80).quantity(3).clientOrderId(0, ++orders));
        operate(new ChangeInstrument().tickSize(2).priceRange(85, 200));

        final FollowedInstrument instrument = receivers[2].instrument(1);
        assertThat(instrument.facts().tickSize()).isEqualTo(2);
        assertThat(instrument.facts().stateReason()).isEqualTo(StateReason.DEFINED);
        assertThat(instrument.book().levels(Side.BUY)).isEqualTo(1);
        assertThat(instrument.book().price(Side.BUY, 0)).isEqualTo(90);
    }

    @Test
    void shouldForgetAnInstrumentThatIsRemoved() {
        submit(BUYER, new NewOrder().limit(90).quantity(3).clientOrderId(0, ++orders));
        operate(new RemoveInstrument());
        submit(BUYER, new NewOrder().limit(90).quantity(3).clientOrderId(0, ++orders));

        for (final MarketDataReceiver receiver : receivers) {
            assertThat(receiver.instrument(1)).isNull();
            assertThat(receiver.instrument(2)).isNotNull();
            assertThat(receiver.counts().snapshots()).isEqualTo(1);
        }
        join();
        assertThat(receivers[2].instrument(1)).isNull();
    }

    @Test
    void shouldTellTermsAtOnceAndToWhoJoinsAPublisherThatWasRestored() {
        operate(new ChangeInstrumentTerms().decimals(5, 8, 8, 8).tickFrom(100, 5).tickFrom(2_000, 10));
        requireTerms();

        publisher.save(directory.resolve("feed"));
        publisher = new MarketDataPublisher(reader, 1, this::deliver);
        publisher.restore(directory.resolve("feed"));
        join();
        requireTerms();
    }

    private void requireTerms() {
        for (final MarketDataReceiver receiver : receivers) {
            final InstrumentFacts facts = receiver.instrument(1).facts();
            assertThat(LongStream.of(99, 100, 2_000).map(facts::tickSizeAt)).containsExactly(1L, 5L, 10L);
            assertThat(facts.terms().quoteDivisor()).isEqualTo(100_000);
            assertThat(receiver.instrument(2).facts().terms()).isNull();
        }
    }

    private void trade(final long price, final long quantity) {
        submit(SELLER, new NewOrder().side(Side.SELL).limit(price).quantity(quantity).clientOrderId(0, ++orders));
        submit(BUYER, new NewOrder().limit(price).quantity(quantity).clientOrderId(0, ++orders));
    }

    private void bust(final long tradeId) {
        operate(new BustTrade().bust(tradeId));
    }

    private void requireFigures(
        final long open, final long high, final long low, final long close, final long volume) {
        for (final MarketDataReceiver receiver : receivers) {
            final DayStatistics day = receiver.instrument(1).facts().statistics();
            assertThat(new long[]{day.open(), day.high(), day.low(), day.close(), day.volume()})
                .containsExactly(open, high, low, close, volume);
        }
    }

    private void submit(final int session, final Command<?> command) {
        engine.passTime(1_000);
        engine.submit(session, command.instrument(1));
        publisher.poll(Integer.MAX_VALUE);
    }

    private void operate(final Command<?> command) {
        submit(Genesis.OPERATOR_SESSION, command);
    }

    private void join() {
        for (final FeedChannel channel : LossyNetwork.channels()) {
            final int index = channel.value() - 1;
            final boolean notes = channel == FeedChannel.TOP;
            receivers[index] = new MarketDataReceiver(1, channel, ReceiverTimes.DEFAULT, new MarketDataListener() {
                @Override
                public void onTradeBusted(
                    final FollowedInstrument instrument, final FeedTradeBustedDecoder message) {
                    if (notes) {
                        busted.add(message.tradeId() + " " + message.price() + ' ' + message.quantity() + ' '
                            + message.correctedPrice());
                    }
                }
            }, (ofChannel, buffer, offset, length) -> publisher.onRequest(buffer, offset, length, this::deliver));
        }
        for (int nowNs = 0; nowNs < 10_000_000; nowNs += 1_000_000) {
            publisher.heartbeat();
            for (final MarketDataReceiver receiver : receivers) {
                receiver.poll(nowNs);
            }
        }
    }

    private void deliver(final FeedChannel channel, final DirectBuffer buffer, final int offset, final int length) {
        if (receivers[channel.value() - 1] != null) {
            receivers[channel.value() - 1].onPacket(buffer, offset, length, 0);
        }
    }
}
