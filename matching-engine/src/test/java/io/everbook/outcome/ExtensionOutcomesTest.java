package io.everbook.outcome;

import io.everbook.embedded.ExtendedExchange;
import io.everbook.protocol.OrderAnswerDecoder;
import io.everbook.protocol.QueryResult;
import io.everbook.protocol.Side;
import io.everbook.protocol.TradeAnswerDecoder;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Path;
import java.util.List;

import static io.everbook.embedded.ExtendedExchange.BUYER;
import static io.everbook.embedded.ExtendedExchange.INSTRUMENT;
import static io.everbook.embedded.ExtendedExchange.SELLER;
import static io.everbook.embedded.ExtendedExchange.UNFUNDED;
import static org.assertj.core.api.Assertions.assertThat;

class ExtensionOutcomesTest {
    @Test
    void shouldShowRequestedOrdersAndTheirTradesToTheHolderAlone(@TempDir final Path directory) {
        final StoreRig rig = new StoreRig(directory);
        try (ExtendedExchange market = new ExtendedExchange(directory.resolve("exchange"));
            OutcomeStore store = new OutcomeStore(rig.store().conclude());
            OutcomeReader reader = OutcomeReader.open(rig.storeDirectory())) {
            market.liquidate();
            final long last = market.exchange().sequence();
            StoreRig.follow(store, last);

            assertThat(reader.trade(BUYER, 0, INSTRUMENT, 1, last).aggressorOrderId()).isZero();
            assertThat(reader.trade(BUYER, 0, INSTRUMENT, 2, last).result()).isEqualTo(QueryResult.NOT_AUTHORISED);
            final TradeAnswerDecoder trade = reader.trade(SELLER, 0, INSTRUMENT, 2, last);
            assertThat(List.of(trade.price(), trade.aggressorSide(), trade.aggressorSession(), trade.makerOrderId()))
                .isEqualTo(List.of(5_000L, Side.NULL_VAL, 1, 0L));
            final long id = trade.aggressorOrderId();
            assertThat(reader.order(UNFUNDED, 0, id, 0, 0, 0, last).result()).isEqualTo(QueryResult.NOT_AUTHORISED);
            final OrderAnswerDecoder order = reader.order(SELLER, 0, id, 0, 0, 0, last);
            assertThat(order.status() + " " + order.side() + " " + order.session()).isEqualTo("FILLED BUY 1");
            assertThat(reader.order(1, order.clientOrderId().high(), order.clientOrderId().low(), last).orderId())
                .isEqualTo(id);
        }
    }
}
