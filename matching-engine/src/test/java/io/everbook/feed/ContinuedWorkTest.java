package io.everbook.feed;

import io.everbook.api.NewOrder;
import io.everbook.api.NewSpecialOrder;
import io.everbook.api.SetOrderLimits;
import io.everbook.journal.JournalReader;
import io.everbook.protocol.FeedChannel;
import io.everbook.protocol.Side;
import io.everbook.testing.Suite;
import org.agrona.DirectBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Path;

import static org.assertj.core.api.Assertions.assertThat;

/** An order whose run spans several records, as an embedded exchange and its market data show it. */
class ContinuedWorkTest {
    private static final int ICEBERGS = Suite.size(10, 600);

    @TempDir
    private Path directory;
    private MarketDataReceiver receiver;

    @Test
    void shouldFinishTheRunBeforeTheNextCommandAndShowOnlyWhatRests() {
        try (FeedMarket market = new FeedMarket(directory, 1); JournalReader reader = market.reader()) {
            final MarketDataPublisher publisher = new MarketDataPublisher(reader, 1, this::deliver);
            receiver = new MarketDataReceiver(1, FeedChannel.ORDERS, ReceiverTimes.DEFAULT,
                new MarketDataListener() { },
                (channel, buffer, offset, length) -> publisher.onRequest(buffer, offset, length, this::deliver));
            publisher.poll(Integer.MAX_VALUE);
            for (int nowNs = 0; nowNs < 10_000_000; nowNs += 1_000_000) {
                publisher.heartbeat();
                receiver.poll(nowNs);
            }
            market.operator().submit(new SetOrderLimits().instrument(1).maxIcebergParts(1_000));
            for (int id = 1; id <= ICEBERGS; id++) {
                market.trader().submit(new NewSpecialOrder().instrument(1).clientOrderId(0, id).side(Side.SELL)
                    .quantity(1_000).iceberg(1).limit(100));
            }

            market.trader().submit(order(1, Side.BUY, 1_000L * ICEBERGS + 7));
            publisher.poll(Integer.MAX_VALUE);
            assertThat(receiver.instrument(1).book().levels(Side.BUY)).as("the interrupted taker").isZero();
            assertThat(receiver.instrument(1).book().quantity(Side.SELL, 0)).isEqualTo(ICEBERGS);

            market.trader().submit(order(2, Side.SELL, 2));
            publisher.poll(Integer.MAX_VALUE);
            assertThat(receiver.instrument(1).book().levels(Side.SELL)).isZero();
            assertThat(receiver.instrument(1).book().quantity(Side.BUY, 0)).isEqualTo(5);
        }
    }

    private static NewOrder order(final long id, final Side side, final long quantity) {
        return new NewOrder().instrument(1).clientOrderId(1, id).side(side).limit(100).quantity(quantity);
    }

    private void deliver(final FeedChannel channel, final DirectBuffer buffer, final int offset, final int length) {
        if (channel == FeedChannel.ORDERS) {
            receiver.onPacket(buffer, offset, length, 0);
        }
    }
}
