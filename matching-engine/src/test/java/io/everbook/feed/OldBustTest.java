package io.everbook.feed;

import io.everbook.api.BustTrade;
import io.everbook.api.DefineInstrument;
import io.everbook.api.JournalRecord;
import io.everbook.api.NewOrder;
import io.everbook.api.RemoveInstrument;
import io.everbook.api.SetBustWindow;
import io.everbook.engine.rules.Rule;
import io.everbook.protocol.ExecType;
import io.everbook.protocol.ExecutionReportDecoder;
import io.everbook.protocol.MessageHeaderDecoder;
import io.everbook.protocol.Side;
import io.everbook.testing.Suite;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Market data and drop copies follow the bust of a trade that is older than the default window.
 */
class OldBustTest {
    private static final int INSTRUMENT = 9;
    private static final int LATER_TRADES = 70_000;

    @TempDir
    private Path directory;
    private FeedMarket market;

    @BeforeEach
    void open() {
        market = new FeedMarket(directory.resolve("market"), 1);
        market.operator().submit(new DefineInstrument().instrument(INSTRUMENT));
        trade(500);
    }

    @AfterEach
    void close() {
        market.close();
    }

    @Test
    @Rule("BST-2")
    @Tag(Suite.MEDIUM)
    void shouldCorrectStatisticsAndReportBothSides() {
        market.operator().submit(new SetBustWindow().trades(LATER_TRADES + 1));
        for (int i = 0; i < LATER_TRADES; i++) {
            trade(100);
        }
        final MarketDataBuilder builder = savedAndRestored();
        final DayStatistics statistics = builder.books().find(INSTRUMENT).facts().statistics();
        assertThat(statistics.high()).isEqualTo(500);

        market.operator().submit(new BustTrade().instrument(INSTRUMENT).bust(1));
        market.operator().submit(new SetBustWindow().trades(2));
        trade(90);
        trade(95);
        market.operator().submit(new BustTrade().instrument(INSTRUMENT).bust(LATER_TRADES + 2));
        catchUp(builder);

        assertThat(List.of(statistics.open(), statistics.high(), statistics.low(), statistics.volume()))
            .containsExactly(100L, 100L, 95L, LATER_TRADES + 1L);
        assertThat(reportedBusts()).containsExactly("BUY 500", "SELL 500", "BUY 90", "SELL 90");
    }

    @Test
    void shouldRestoreAWindowWithTradesOfARemovedInstrument() {
        market.operator().submit(new RemoveInstrument().instrument(INSTRUMENT));

        assertThat(savedAndRestored().sequence()).isEqualTo(market.exchange().sequence());
    }

    private void trade(final long price) {
        for (final Side side : List.of(Side.BUY, Side.SELL)) {
            market.trader().submit(new NewOrder().instrument(INSTRUMENT).clientOrderId(0, side.value()).side(side)
                .limit(price).quantity(1));
        }
    }

    private MarketDataBuilder savedAndRestored() {
        final PacketSink ignored = (channel, buffer, offset, length) -> { };
        final MarketDataBuilder first = new MarketDataBuilder(1, ignored);
        final MarketDataBuilder second = new MarketDataBuilder(1, ignored);
        catchUp(first);
        SavedFeed.write(first, directory.resolve("state"));
        SavedFeed.read(directory.resolve("state"), second);
        return second;
    }

    private void catchUp(final MarketDataBuilder builder) {
        try (var reader = market.reader()) {
            reader.seek(builder.sequence() + 1);
            for (JournalRecord record = reader.next(); record != null; record = reader.next()) {
                builder.onRecord(record);
            }
        }
    }

    private List<String> reportedBusts() {
        final List<String> busts = new ArrayList<>();
        final ExecutionReportDecoder report = new ExecutionReportDecoder();
        final MessageHeaderDecoder header = new MessageHeaderDecoder();
        try (var reader = market.reader()) {
            final DropCopyPublisher publisher = new DropCopyPublisher(reader, (buffer, offset, length) -> {
                if (report.wrapAndApplyHeader(buffer, offset, header).execType() == ExecType.BUSTED) {
                    busts.add(report.side() + " " + report.lastPrice());
                }
            });
            publisher.begin(1, 0, 0, 0);
            publisher.poll(Integer.MAX_VALUE);
        }
        return busts;
    }
}
