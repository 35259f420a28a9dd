package io.everbook.gateway;

import io.everbook.api.Command;
import io.everbook.api.ExchangeListener;
import io.everbook.api.NewOrder;
import io.everbook.api.NewSpecialOrder;
import io.everbook.api.SetOrderLimits;
import io.everbook.api.TradingSession;
import io.everbook.embedded.EmbeddedConfig;
import io.everbook.embedded.EmbeddedExchange;
import io.everbook.embedded.SnapshotFile;
import io.everbook.gateway.sandbox.FixClient;
import io.everbook.gateway.sandbox.GatewayFixture;
import io.everbook.gateway.sandbox.JsonClient;
import io.everbook.gateway.sandbox.SandboxMarket;
import io.everbook.gateway.state.ExchangeView;
import io.everbook.protocol.Side;
import io.everbook.testing.Suite;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import static org.assertj.core.api.Assertions.assertThat;

/** Orders whose work does not fit into one record. */
class LargeOrdersTest extends GatewayFixture {
    private static final int ICEBERGS = 12;

    @Test
    @Tag(Suite.MEDIUM)
    void shouldRespondToAMarketOrderWhenItHasFinishedMatching() {
        icebergs();

        final String response = order(BOB, "side=BUY&type=MARKET&quantity=0.13");

        assertThat(response.substring(0, response.indexOf("'fills'")))
            .contains("'status':'EXPIRED'", "'executedQty':'0.12000000'", "'fillsTruncated':true");
    }

    @Test
    @Tag(Suite.MEDIUM)
    void shouldShowOnlyWhatRestsOfALimitOrderThatMatchedOverSeveralRecords() {
        icebergs();
        final JsonClient best = socket("/ws/btcusdt@bookTicker");

        assertThat(order(BOB, "side=BUY&type=LIMIT&timeInForce=GTC&price=100&quantity=0.13&newOrderRespType=RESULT"))
            .contains("'status':'PARTIALLY_FILLED'", "'executedQty':'0.12000000'");

        assertThat(Stream.generate(() -> next(best)).filter(update -> update.contains("'b':'100.00'")).findFirst())
            .get().asString().contains("'B':'0.01000000'");
    }

    @Test
    @Tag(Suite.MEDIUM)
    void shouldReportEveryFillOverFix() {
        icebergs();

        final FixClient bob = trader(BOB).send("D", FixClient.order("big", 1, "100").replace("38=0.001", "38=0.12"));

        expect(bob, "150=0|39=0");
        for (int fill = 1; fill < ICEBERGS * 1_000; fill++) {
            assertThat(bob.receive()).contains("|11=big|", "|150=F|39=1|");
        }
        expect(bob, "150=F|39=2");
    }

    @Test
    void shouldNotShowAPausedOrderThatItFindsInASnapshot() {
        final Path files = directory.resolve("paused");
        final ExchangeView venue = new ExchangeView(Map.of(), 1);
        try (EmbeddedExchange exchange = EmbeddedExchange.open(
            EmbeddedConfig.builder().directory(files).engine(SandboxMarket.engine()).conclude())) {
            final TradingSession operator = exchange.logon(SandboxMarket.OPERATOR, new ExchangeListener() { });
            Stream.of(SandboxMarket.market(), SandboxMarket.trader(ANN)).flatMap(List::stream)
                .forEach(operator::submit);
            operator.submit(mostParts());
            final TradingSession ann = exchange.logon(ANN, new ExchangeListener() { });
            IntStream.range(0, ICEBERGS).forEach(i -> ann.submit(iceberg(i)));
            ann.submit(
                new NewOrder().instrument(1).clientOrderId("big").limit(10_000).quantity(13_000 * SandboxMarket.LOT));
            venue.begin(SnapshotFile.load(exchange.snapshot().join()).restore(SandboxMarket.engine()));
        }

        venue.settle();

        assertThat(venue.orderCache(ANN).order("big").executed())
            .isBetween(SandboxMarket.LOT, 11_000 * SandboxMarket.LOT);
        assertThat(venue.market(venue.symbols().of(1)).side(Side.BUY)).isEmpty();
    }

    private static Command<?> iceberg(final int number) {
        return new NewSpecialOrder().instrument(1).clientOrderId(1, number).side(Side.SELL).limit(10_000)
            .quantity(1_000 * SandboxMarket.LOT).iceberg(SandboxMarket.LOT);
    }

    private static Command<?> mostParts() {
        return new SetOrderLimits().instrument(1).maxIcebergParts(1_000);
    }

    private void icebergs() {
        served.administer(mostParts());
        served.exchange().call(exchange -> {
            final TradingSession ann = exchange.logon(ANN, new ExchangeListener() { });
            IntStream.range(0, ICEBERGS).mapToObj(LargeOrdersTest::iceberg).forEach(ann::submit);
            return null;
        }).join();
    }
}
