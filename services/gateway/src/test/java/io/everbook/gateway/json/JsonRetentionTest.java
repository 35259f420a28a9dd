package io.everbook.gateway.json;

import io.everbook.api.ExchangeListener;
import io.everbook.api.NewOrder;
import io.everbook.api.TradingSession;
import io.everbook.embedded.EmbeddedConfig;
import io.everbook.embedded.EmbeddedExchange;
import io.everbook.embedded.Retention;
import io.everbook.gateway.sandbox.SandboxExchange;
import io.everbook.gateway.sandbox.SandboxMarket;
import io.everbook.gateway.sandbox.Signer;
import io.everbook.gateway.state.ClientIds;
import io.everbook.gateway.state.Memo;
import io.everbook.protocol.TimeInForce;
import io.everbook.site.access.NewKey;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import static org.assertj.core.api.Assertions.assertThat;

/** The records that entered the orders have been deleted. */
class JsonRetentionTest extends JsonRig {
    private static final String NAME = "x-BOT-0123456789abcdef0123456789";

    @Test
    void shouldFindLiveOrdersAndNeverGuessAboutOthers(@TempDir final Path old) {
        served.close();
        directory = old;
        tradeThreeDaysAgo();
        served = new SandboxExchange(directory, gatewayConfig(), System.err::println);
        for (final int id : List.of(ANN, BOB)) {
            final NewKey key = NewKey.pair();
            served.administer(SandboxMarket.key(id, SandboxMarket.KEY, key));
            signers.put(id, new Signer(key));
        }
        served.close();
        try (EmbeddedExchange exchange = EmbeddedExchange.open(EmbeddedConfig.builder().directory(directory)
            .engine(SandboxMarket.engine()).retention(new Retention(TimeUnit.HOURS.toNanos(1), 1, true)).conclude())) {
            exchange.snapshot().join();
        }
        served = new SandboxExchange(directory, gatewayConfig(), System.err::println);
        assertThat(call(ANN, "GET", "openOrders", "symbol=BTCUSDT"))
            .contains(NAME, "LIMIT_MAKER").doesNotContain("'time':0");

        restart(gatewayConfig().directory(directory.resolve("without-checkpoint")));
        assertThat(call(ANN, "GET", "order", BTC + "origClientOrderId=" + NAME)).contains(NAME, "'NEW'");
        assertThat(order(ANN, BID + "&newClientOrderId=new")).startsWith("200");
        assertThat(order(BOB, BID + "&newClientOrderId=n0")).contains("-1001");
        assertThat(call(BOB, "GET", "order", BTC + "origClientOrderId=n0")).contains("-2026");
    }

    private void tradeThreeDaysAgo() {
        final long timeNs = TimeUnit.MILLISECONDS.toNanos(System.currentTimeMillis()) - TimeUnit.DAYS.toNanos(3);
        try (EmbeddedExchange exchange = EmbeddedExchange.open(
            EmbeddedConfig.builder().directory(directory).engine(SandboxMarket.engine()).clock(() -> timeNs)
                .conclude())) {
            Stream.of(SandboxMarket.market(), SandboxMarket.trader(ANN), SandboxMarket.trader(BOB))
                .flatMap(List::stream)
                .forEach(exchange.logon(SandboxMarket.OPERATOR, new ExchangeListener() { })::submit);
            exchange.logon(ANN, new ExchangeListener() { }).submit(bid(NAME).postOnly(true));
            final TradingSession bob = exchange.logon(BOB, new ExchangeListener() { });
            IntStream.range(0, 1_100).forEach(i -> bob.submit(bid("n" + i).timeInForce(TimeInForce.IOC)));
        }
    }

    private static NewOrder bid(final String name) {
        return new NewOrder().instrument(1).clientOrderId(ClientIds.of(name)).limit(100).quantity(SandboxMarket.LOT)
            .memo(new Memo().add(Memo.CL_ORD_ID, name).add(Memo.TICKET, 1).bytes());
    }
}
