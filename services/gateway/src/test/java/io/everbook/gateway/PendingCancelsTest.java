package io.everbook.gateway;

import io.everbook.api.AdjustBalance;
import io.everbook.api.ExchangeListener;
import io.everbook.api.NewOrder;
import io.everbook.api.NewSpecialOrder;
import io.everbook.api.SetOrderLimits;
import io.everbook.api.TradingSession;
import io.everbook.gateway.sandbox.FixClient;
import io.everbook.gateway.sandbox.FuturesFixture;
import io.everbook.gateway.sandbox.JsonClient;
import io.everbook.gateway.sandbox.SandboxMarket;
import io.everbook.protocol.Side;
import io.everbook.testing.Suite;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.util.concurrent.CompletableFuture;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Cancels that arrive during another customer's market order. With an extension, an embedded exchange decides a command
 * after 16 records of paused work, so the order is large enough to outlast each test's commands.
 */
@Tag(Suite.MEDIUM)
class PendingCancelsTest extends FuturesFixture {
    private static final int ICEBERGS_PER_COMMAND = 60;
    private static final int PARTS = 1_000;
    private static final int USDC = 4;
    private static final long PERPETUAL_LOT = 100_000;

    @Test
    void shouldReportPendingCancelsAndTheirResultsOverFixAcrossARestart() {
        final FixClient ann = trader(ANN);
        expect(ann.send("D", FixClient.order("near", 2, "101")), "150=0");
        expect(ann.send("D", FixClient.order("far", 2, "200")), "150=0");

        sweep(4, () -> ann.send("F", cancel("c1", "near")).send("F", cancel("c2", "far")).send("F", cancel("c3", "far"))
            .send("H", "11=c2|55=BTC/USDT|54=2"));
        expect(ann, "34=4|150=6|39=6|11=c1|41=near|151=0.00100000");
        expect(ann, "150=6|39=6|11=c2|41=far");
        expect(ann, "35=9|39=6|11=c3|41=far|102=3");
        expect(ann, "34=7|150=I|39=6|11=c2|41=far");

        restart(gatewayConfig());
        await(() -> call(ANN, "GET", "openOrders", "symbol=BTCUSDT"), "200 []");
        final FixClient again = line(ANN, "EVERBOOK").next(8).logOn(signers.get(ANN), "");
        expect(again, "35=A");
        expect(again.send("2", "7=4|16=4"), "34=4|43=Y|150=6|11=c1");
        expect(again.send("2", "7=8|16=10"), "150=F|39=2|11=near");
        expect(again, "35=9|39=2|11=c1|41=near|434=1|102=0");
        expect(again, "150=4|39=4|11=c2|41=far|58=REQUESTED");
    }

    @Test
    @Tag(Suite.SLOW)
    void shouldConfirmAFixMassCancelWhenItsOrdersHaveEnded() {
        final FixClient ann = trader(ANN);
        expect(ann.send("D", FixClient.order("bid", 1, "50")), "150=0");
        expect(ann.send("D", FixClient.order("near", 2, "101")), "150=0");
        expect(ann.send("D", FixClient.order("far", 2, "200")), "150=0");
        final FixClient bob = trader(BOB);
        expect(bob.send("i", "117=q|296=1|302=1|304=1|295=1|299=1|55=BTC/USDT|133=200|135=0.001"), "150=0");
        expect(bob, "35=b|297=0");

        sweep(2, () -> {
            ann.send("q", "11=all|530=7|60=" + FixClient.now());
            bob.send("Z", "117=z|298=4");
        });

        expect(ann, "11=bid|150=4");
        expect(ann, "11=near|150=F|39=2");
        expect(ann, "11=far|150=4|58=MASS_CANCEL");
        expect(ann, "35=r|531=7|533=2");
        expect(bob, "11=q|150=4");
        expect(bob, "35=b|117=z|297=4");
    }

    @Test
    void shouldRespondToJsonCancelsWithTheirResults() {
        order(ANN, "side=SELL&type=LIMIT&price=101&quantity=0.001&newClientOrderId=near");
        order(ANN, "side=SELL&type=LIMIT&price=200&quantity=0.001&newClientOrderId=far");
        order(BOB, "side=SELL&type=LIMIT&price=200&quantity=0.001&newClientOrderId=offer");
        order(BOB, "side=BUY&type=LIMIT&price=50&quantity=0.001&newClientOrderId=bid");
        final JsonClient ann = closedLater(JsonClient.loggedOn(served.gateway().jsonPort(), ANN, signers.get(ANN)));
        final JsonClient bob = closedLater(JsonClient.loggedOn(served.gateway().jsonPort(), BOB, signers.get(BOB)));

        sweep(3, () -> {
            ann.send(request("order.cancel", "origClientOrderId=near"), false);
            ann.send(request("order.cancel", "origClientOrderId=far&newClientOrderId=c2"), true);
            bob.send(request("openOrders.cancelAll", "symbol=BTCUSDT"), true);
        });

        // The sweep can take longer than a socket's timeout.
        await(() -> call(ANN, "GET", "openOrders", "symbol=BTCUSDT"), "200 []");
        assertThat(next(ann)).contains("'code':-2011", "'status':'FILLED'");
        assertThat(next(ann)).contains("'status':'CANCELED'", "'origClientOrderId':'far'", "'clientOrderId':'c2'");
        assertThat(next(bob)).containsSubsequence("'bid'", "'CANCELED'", "'offer'", "'CANCELED'");
    }

    @Test
    @Tag(Suite.SLOW)
    void shouldRespondToAFuturesCancelAllWhenItsOrdersHaveEnded() {
        accepted(ANN, "POST v1/order side=SELL&type=LIMIT&price=100.5&quantity=0.01");
        final CompletableFuture<String> response = new CompletableFuture<>();

        sweep(INSTRUMENT, PERPETUAL_LOT, 90, 0,
            () -> response.completeAsync(() -> futures(ANN, "DELETE v1/allOpenOrders"), Suite.NEW_THREAD));

        assertThat(response.join()).startsWith("200 ");
        assertThat(futures(ANN, "GET v1/openOrders")).isEqualTo("200 []");
    }

    private static String cancel(final String name, final String original) {
        return "11=" + name + "|41=" + original + "|55=BTC/USDT|54=2|60=" + FixClient.now();
    }

    private static String request(final String method, final String params) {
        return JsonClient.request("1", method, (params.startsWith("symbol") ? "" : "symbol=BTCUSDT&") + params
            + "&recvWindow=60000&timestamp=" + System.currentTimeMillis());
    }

    /** After the icebergs, the order buys another 0.001. */
    private void sweep(final int commands, final Runnable requests) {
        sweep(1, SandboxMarket.LOT, ICEBERGS_PER_COMMAND * commands + ICEBERGS_PER_COMMAND / 2, 100, requests);
    }

    /** A trader buys its own icebergs at 100. The requests are sent before the gateway continues. */
    private void sweep(
        final int instrument, final long lot, final int icebergs, final int moreLots, final Runnable requests) {
        final int taker = BOB + 1;
        served.addTrader(taker);
        served.administer(new AdjustBalance().account(taker).asset(USDC).deposit(1L << 50));
        served.administer(new SetOrderLimits().instrument(instrument).maxIcebergParts(PARTS));
        served.exchange().call(exchange -> {
            final TradingSession session = exchange.logon(taker, new ExchangeListener() { });
            for (int id = 1; id <= icebergs; id++) {
                session.submit(new NewSpecialOrder().instrument(instrument).clientOrderId(1, id).side(Side.SELL)
                    .limit(10_000).quantity(PARTS * lot).iceberg(lot));
            }
            session.submit(new NewOrder().instrument(instrument).clientOrderId("big").side(Side.BUY).market()
                .quantity((icebergs * PARTS + moreLots) * lot));
            requests.run();
            return null;
        }).join();
    }
}
