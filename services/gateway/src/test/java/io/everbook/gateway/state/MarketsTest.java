package io.everbook.gateway.state;

import io.everbook.api.DefineInstrument;
import io.everbook.api.DefineParticipant;
import io.everbook.api.DefineSession;
import io.everbook.api.EventListener;
import io.everbook.api.NewOrder;
import io.everbook.api.RemoveInstrument;
import io.everbook.api.TradingSession;
import io.everbook.embedded.EmbeddedConfig;
import io.everbook.embedded.EmbeddedExchange;
import io.everbook.engine.MatchingEngine;
import io.everbook.engine.VenueView;
import io.everbook.journal.JournalReader;
import io.everbook.protocol.InstrumentState;
import io.everbook.protocol.OrderType;
import io.everbook.protocol.Side;
import io.everbook.protocol.TimeInForce;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

import static org.assertj.core.api.Assertions.assertThat;

class MarketsTest {
    @Test
    void shouldKeepNoLevelsOfARemovedInstrument(@TempDir final Path directory) {
        final ExchangeView view = new ExchangeView(Map.of(), 1);
        final EmbeddedConfig config = EmbeddedConfig.builder().directory(directory).conclude();
        view.begin(MatchingEngine.forLog(config.engine()));
        try (EmbeddedExchange exchange = EmbeddedExchange.open(config);
             JournalReader journal = JournalReader.open(directory.resolve("journal"))) {
            final TradingSession operator = exchange.logon(1, new EventListener() { });
            operator.submit(new DefineInstrument().instrument(7).tickSize(1).lotSize(1).priceRange(1, 1_000));
            operator.submit(new DefineParticipant().participant(2));
            operator.submit(new DefineSession().newSession(2).participant(2));
            exchange.logon(2, new EventListener() { })
                .submit(new NewOrder().instrument(7).clientOrderId(0, 1).side(Side.BUY).limit(100).quantity(5));
            Stream.generate(journal::next).takeWhile(Objects::nonNull).forEach(view::onRecord);
            final Market market = view.market(view.symbols().of(7));
            assertThat(market.side(Side.BUY)).containsExactly(new Market.Level(100, 5, 1));

            operator.submit(new RemoveInstrument().instrument(7));
            Stream.generate(journal::next).takeWhile(Objects::nonNull).forEach(view::onRecord);

            assertThat(exchange.book(7)).isNull();
            assertThat(market.side(Side.BUY)).isEmpty();
        }
    }

    @Test
    void shouldCapALevelThatItTakesFromASnapshot() {
        final long half = 1L << 62;
        final Markets markets = new Markets(1, List.of());
        markets.begunWith(
            new VenueView.Listing(7, InstrumentState.CONTINUOUS, 1, 1, 1, 1, 1, half, 0, null, null), null, "");
        for (int id = 1; id <= 3; id++) {
            markets.begunWith(new VenueView.LiveOrder(
                id, 0, id, 2, 7, Side.BUY, OrderType.LIMIT, TimeInForce.GTC, 1, VenueView.NO_PRICE, half, half, half));
        }

        assertThat(markets.of(7).side(Side.BUY)).containsExactly(new Market.Level(1, Long.MAX_VALUE, 3));
    }
}
