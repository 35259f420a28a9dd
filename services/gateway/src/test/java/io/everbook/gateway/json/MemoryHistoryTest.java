package io.everbook.gateway.json;

import io.everbook.api.BustTrade;
import io.everbook.api.NewOrder;
import io.everbook.embedded.Submitter;
import io.everbook.gateway.sandbox.JsonClient;
import io.everbook.gateway.sandbox.SandboxMarket;
import io.everbook.protocol.Side;
import io.everbook.testing.Suite;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

import static org.assertj.core.api.Assertions.assertThat;

/** A gateway without a database serves complete pages, and refuses the others. */
class MemoryHistoryTest extends JsonRig {
    private static final String ASK = "side=SELL&type=LIMIT&price=100&quantity=";

    @Test
    @Tag(Suite.MEDIUM)
    void shouldRefusePagesThatReachBeyondMemory() {
        final JsonClient ann = loggedOn(ANN);
        ask(ann, "order.place " + BTC + ASK + 3_000);
        final Submitter bob = served.exchange().submitter(BOB);
        IntStream.rangeClosed(1, 1_030).mapToObj(id -> bob.submit(new NewOrder().instrument(1).clientOrderId(1, id)
            .side(Side.BUY).limit(10_000).quantity(SandboxMarket.LOT))).toList().forEach(CompletableFuture::join);
        // The bust leaves fewer fills than the cache can hold, although it has evicted some.
        served.administer(new BustTrade().instrument(1).bust(1_029));
        restart(gatewayConfig());

        final JsonClient line = loggedOn(BOB);
        assertThat(pipeline(line, "myTrades " + BTC + "fromId=0", "allOrders " + BTC + "orderId=0", "allOrderLists"))
            .allMatch(response -> response.contains("-2026") && response.contains("'completeSince'"));
        assertThat(ids(ask(line, "myTrades " + BTC + "limit=2"))).containsExactly("1028", "1030");
        assertThat(ids(ask(line, "myTrades " + BTC + "fromId=8&limit=1"))).containsExactly("8");
        assertThat(get("aggTrades?" + BTC + "fromId=30")).contains("-2026");
        assertThat(ids(get("historicalTrades?" + BTC + "fromId=31&limit=1"))).containsExactly("31");
        assertThat(ids(get("trades?" + BTC + "limit=1000"))).hasSize(1_000);
        assertThat(ask(loggedOn(ANN), "allOrders " + BTC + "orderId=1")).contains("PARTIALLY_FILLED");
    }

    @Test
    void shouldKeepBothSidesOfASelfTradeOnOnePage() {
        final JsonClient ann = loggedOn(ANN);
        pipeline(ann, "order.place " + BTC + ASK + 4, "order.place " + BTC + BID, "order.place " + BTC + BID);

        assertThat(ids(ask(ann, "myTrades " + BTC + "fromId=0&limit=1"))).containsExactly("1", "1");
        assertThat(ids(ask(ann, "myTrades " + BTC + "limit=1"))).containsExactly("2", "2");
        assertThat(ids(ask(ann, "myTrades " + BTC + "limit=2"))).containsExactly("2", "2");
    }

    private static List<String> ids(final String response) {
        return Pattern.compile("'id':(\\d+)").matcher(response).results().map(found -> found.group(1)).toList();
    }
}
