package io.everbook.gateway.state;

import io.everbook.engine.VenueView;
import io.everbook.protocol.InstrumentState;
import io.everbook.protocol.OrderType;
import io.everbook.protocol.Side;
import io.everbook.protocol.TimeInForce;
import org.junit.jupiter.api.Test;

import java.util.List;

import static org.assertj.core.api.Assertions.assertThat;

class MarketsTest {
    @Test
    void shouldCapALevelThatItTakesFromASnapshot() {
        final long half = 1L << 62;
        final Markets markets = new Markets(1, List.of());
        markets.beginBehind(9,
            List.of(new VenueView.Listing(7, InstrumentState.CONTINUOUS, 1, 1, 1, 1, 1, half, 0, null, null)));
        for (int id = 1; id <= 3; id++) {
            markets.begunWith(new VenueView.LiveOrder(
                id, 0, id, 2, 7, Side.BUY, OrderType.LIMIT, TimeInForce.GTC, 1, VenueView.NO_PRICE, half, half, half));
        }

        assertThat(markets.of(7).side(Side.BUY)).containsEntry(1L, new Market.Level(Long.MAX_VALUE, 3));
    }
}
