package io.everbook.site.state;

import io.everbook.api.ChangeInstrumentRules;
import io.everbook.api.ChangeInstrumentState;
import io.everbook.api.DefineInstrument;
import io.everbook.api.DefineSession;
import io.everbook.api.EventListener;
import io.everbook.api.NewOrder;
import io.everbook.api.TradingSession;
import io.everbook.embedded.EmbeddedConfig;
import io.everbook.embedded.EmbeddedExchange;
import io.everbook.embedded.EngineAccess;
import io.everbook.engine.EngineConfig;
import io.everbook.engine.Genesis;
import io.everbook.protocol.InstrumentState;
import io.everbook.protocol.Side;
import io.everbook.site.metrics.StatusMetrics;
import org.agrona.ExpandableArrayBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Path;
import java.util.List;

import static org.assertj.core.api.Assertions.assertThat;

class AuctionMetricsTest {
    private static final long HOUR_NS = 3_600_000_000_000L;

    private final StatusMetrics statusMetrics = new StatusMetrics();
    private long orders;

    @Test
    void shouldNameSixteenInstrumentsAtMostAndReplaceOneWhoseAuctionEnds(@TempDir final Path directory) {
        try (EmbeddedExchange exchange = EmbeddedExchange.open(EmbeddedConfig.builder().directory(directory)
            .engine(EngineConfig.builder().maxOrders(1 << 10).conclude()).blockSize(1 << 20).conclude())) {
            final AuctionMetrics metrics = new AuctionMetrics(EngineAccess.engine(exchange), statusMetrics);
            final TradingSession operator = exchange.logon(Genesis.OPERATOR_SESSION, new EventListener() { });
            operator.submit(new DefineSession().newSession(2).participant(Genesis.OPERATOR_PARTICIPANT));
            final TradingSession trader = exchange.logon(2, new EventListener() { });
            assertThat(published(metrics)).isEmpty();

            for (int id = 1; id <= 17; id++) {
                operator.submit(new DefineInstrument().instrument(id));
                operator.submit(
                    new ChangeInstrumentRules().instrument(id).circuitBreaker(500, 2, HOUR_NS).callNs(HOUR_NS));
                cross(trader, id, 100);
                cross(trader, id, 200);
            }
            assertThat(published(metrics)).hasSize(16).contains("1").doesNotContain("17");

            operator.submit(new ChangeInstrumentState().instrument(1).state(InstrumentState.CONTINUOUS));
            assertThat(published(metrics)).hasSize(16).contains("17").doesNotContain("1");
        }
    }

    private void cross(final TradingSession trader, final int instrument, final long price) {
        for (final Side side : List.of(Side.BUY, Side.SELL)) {
            trader.submit(
                new NewOrder().instrument(instrument).clientOrderId(0, ++orders).side(side).limit(price).quantity(1));
        }
    }

    private List<String> published(final AuctionMetrics metrics) {
        metrics.publish();
        final ExpandableArrayBuffer status = new ExpandableArrayBuffer();
        return AuctionMetrics.decode(StatusMetrics.decode(status, 0, statusMetrics.encode(status, 0)));
    }
}
