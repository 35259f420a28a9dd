package io.everbook.feed;

import io.everbook.api.BustTrade;
import io.everbook.api.ChangeInstrumentRules;
import io.everbook.api.ChangeInstrumentState;
import io.everbook.api.NewSpecialOrder;
import io.everbook.api.RemoveInstrument;
import io.everbook.api.StopTrigger;
import io.everbook.api.extension.ExtensionHost;
import io.everbook.embedded.ExtendedExchange;
import io.everbook.journal.JournalReader;
import io.everbook.protocol.Audience;
import io.everbook.protocol.EndReason;
import io.everbook.protocol.FeedChannel;
import io.everbook.protocol.FeedExtensionEventDecoder;
import io.everbook.protocol.FeedTradeDecoder;
import io.everbook.protocol.InstrumentState;
import io.everbook.protocol.MissedTradeDecoder;
import io.everbook.protocol.PegPrice;
import io.everbook.protocol.SelfTradePrevention;
import io.everbook.protocol.Side;
import io.everbook.protocol.TimeInForce;
import io.everbook.testing.Suite;
import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.function.Consumer;

import static io.everbook.embedded.ExtendedExchange.BUYER;
import static io.everbook.embedded.ExtendedExchange.INSTRUMENT;
import static io.everbook.embedded.ExtendedExchange.SELLER;
import static org.assertj.core.api.Assertions.assertThat;

class ExtensionMarketDataTest implements MarketDataListener {
    private final List<String> lines = new ArrayList<>();
    @TempDir
    private Path directory;
    private ExtendedExchange market;
    private JournalReader reader;
    private MarketDataPublisher publisher;
    private MarketDataReceiver receiver;

    @BeforeEach
    void open() {
        market = new ExtendedExchange(directory);
        reader = JournalReader.open(directory.resolve("journal"));
        publisher = new MarketDataPublisher(reader, 1, 1 << 20, this::deliver);
        publisher.catchUp(Integer.MAX_VALUE);
        join();
    }

    @AfterEach
    void close() {
        CloseHelper.closeAll(reader, market);
    }

    @Test
    void shouldFlagTradesAndKeepOffBookOnesOutOfTheStatistics() {
        market.liquidate();
        assertThat(published()).containsExactly("100 SELL requested, close 100", "5000 NULL_VAL off-book, close 100");
        restart();
        receiver.fetchTrades(1, publisher.sequence());
        receiver.poll(0);
        assertThat(published()).containsExactly("100 true false", "5000 true true");

        market.operate(new BustTrade().instrument(INSTRUMENT).correct(2, 900));
        published();
        final DayStatistics day = receiver.instrument(INSTRUMENT).facts().statistics();
        assertThat(List.of(day.high(), day.close(), day.volume(), day.lastTradeId()))
            .containsExactly(100L, 100L, 3L, 2L);
    }

    @Test
    void shouldGiveALateSubscriberTheLatestEventOfEachKind() {
        market.run(host -> {
            host.publish(Audience.PUBLIC, 1, 0, INSTRUMENT).add(5);
            host.publish(Audience.PUBLIC, 2, 0, INSTRUMENT).add(6);
            host.publish(Audience.PUBLIC, 1, 0, 0).add(7);
            host.publish(Audience.PUBLIC, 1, 0, INSTRUMENT).add(8);
        });
        final long numbered = receiver.instrument(INSTRUMENT).sequence();
        assertThat(published()).containsExactly("5", "6", "7", "8");
        assertThat(receiver.instrument(INSTRUMENT).sequence()).as("older receivers see no gap").isEqualTo(numbered);

        restart();
        assertThat(published()).containsExactly("8", "6", "7");

        market.operate(new RemoveInstrument().instrument(INSTRUMENT));
        published();
        restart();
        assertThat(published()).containsExactly("7");
    }

    @Test
    void shouldUncrossARequestedOrderThatTrippedTheBreakerInTheSameRecord() {
        market.operate(new ChangeInstrumentRules().instrument(INSTRUMENT).assets(2, 1).circuitBreaker(100, 1, 1L << 40)
            .callNs(1L << 40));
        market.send(BUYER, market.limit(Side.BUY, 100, 1));
        market.send(BUYER, market.limit(Side.BUY, 90, 2));
        market.runNext(host -> host.forceOrder(SELLER, INSTRUMENT, Side.SELL, 90, 7, TimeInForce.GTC, 1));

        market.operate(new ChangeInstrumentState().instrument(INSTRUMENT).state(InstrumentState.CONTINUOUS));

        assertThat(published()).containsExactly("100 SELL requested, close 100", "90 NULL_VAL, close 90");
        assertThat(receiver.instrument(INSTRUMENT).book().quantity(Side.SELL, 0)).isEqualTo(4);
    }

    @Test
    void shouldKeepTheBookWhateverFollowsARequestInItsRecord() {
        final long seed = Suite.seed();
        final Random random = new Random(seed);
        for (int step = 0; step < 2_000; step++) {
            market.runNext(request(random));
            follow(random);
            published();
            final List<String> orders = new ArrayList<>();
            for (final Side side : List.of(Side.BUY, Side.SELL)) {
                receiver.instrument(INSTRUMENT)
                    .forEachOrder(side, (id, price, quantity) -> orders.add(side + " " + price + " " + quantity));
            }
            assertThat(orders).as("seed %d, step %d", seed, step)
                .containsExactlyInAnyOrderElementsOf(market.displayed());
        }
    }

    private static Consumer<ExtensionHost> request(final Random random) {
        final int account = BUYER * random.nextInt(1, 4);
        final Side side = random.nextBoolean() ? Side.BUY : Side.SELL;
        final long price = random.nextInt(95, 106);
        return switch (random.nextInt(10)) {
            case 0 -> host -> host.cancelOrders(account, INSTRUMENT, EndReason.LIQUIDATION);
            case 1 -> host -> host.setPrices(INSTRUMENT, price, price);
            case 2, 3 -> host -> host.bookTrade(account, account == BUYER ? SELLER : BUYER, INSTRUMENT, price, 2, 2);
            case 4 -> host -> host.enterOrder(account, INSTRUMENT, side, price, 9, TimeInForce.IOC, 1);
            case 5 -> host -> host.forceOrder(account, INSTRUMENT, side, price, 9, TimeInForce.IOC, 1);
            case 6, 7 -> host -> host.forceOrder(account, INSTRUMENT, side, price, 4, TimeInForce.GTC, 1);
            default -> host -> host.enterOrder(account, INSTRUMENT, side, price, 4, TimeInForce.GTC, 1);
        };
    }

    private void follow(final Random random) {
        final int firm = BUYER * random.nextInt(1, 4);
        final long price = random.nextInt(95, 106);
        final NewSpecialOrder order = market.limit(random.nextBoolean() ? Side.BUY : Side.SELL, price, 6);
        switch (random.nextInt(12)) {
            case 0, 1 -> market.send(1, new ChangeInstrumentState().instrument(INSTRUMENT)
                .state(FeedMarket.STATES.get(Math.min(2, random.nextInt(4)))));
            case 2 -> market.send(1, new BustTrade().instrument(INSTRUMENT).bust(random.nextInt(1, 500)));
            case 3 -> market.send(firm, order.iceberg(2));
            case 4 -> market.send(firm, order.reduceOnly());
            case 5 -> market.send(firm, order.stopLimit(price, price).triggerOn(StopTrigger.MARK));
            case 6 -> market.send(firm, order.pegged(PegPrice.PRIMARY, 0).following());
            case 7 -> market.send(firm, order.selfTradePrevention(SelfTradePrevention.DECREMENT));
            case 8 -> market.send(firm, order.timeInForce(TimeInForce.FOK));
            case 9 -> market.run(request(random));
            default -> market.send(firm, order);
        }
    }

    private List<String> published() {
        publisher.poll(Integer.MAX_VALUE);
        final List<String> all = List.copyOf(lines);
        lines.clear();
        return all;
    }

    private void restart() {
        publisher.save(directory.resolve("saved"));
        publisher = new MarketDataPublisher(reader, 1, 1 << 20, this::deliver);
        publisher.restore(directory.resolve("saved"));
        join();
    }

    private void join() {
        receiver = new MarketDataReceiver(1, FeedChannel.ORDERS, ReceiverTimes.DEFAULT, this,
            (channel, buffer, offset, length) -> publisher.onRequest(buffer, offset, length, this::deliver));
        receiver.poll(0);
    }

    private void deliver(final FeedChannel channel, final DirectBuffer buffer, final int offset, final int length) {
        receiver.onPacket(buffer, offset, length, 0);
    }

    @Override
    public void onTrade(final FollowedInstrument instrument, final FeedTradeDecoder trade) {
        lines.add(trade.price() + " " + trade.aggressorSide()
            + (TradeFlags.isOffBook(trade) ? " off-book" : TradeFlags.isRequested(trade) ? " requested" : "")
            + ", close " + instrument.facts().statistics().close());
    }

    @Override
    public void onMissedTrade(final MissedTradeDecoder trade) {
        lines.add(trade.price() + " " + TradeFlags.isRequested(trade) + " " + TradeFlags.isOffBook(trade));
    }

    @Override
    public void onExtensionEvent(final FeedExtensionEventDecoder event) {
        lines.add(Long.toString(event.values(0)));
    }
}
