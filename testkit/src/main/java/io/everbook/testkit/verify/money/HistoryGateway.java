package io.everbook.testkit.verify.money;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import io.everbook.api.EverbookException;
import io.everbook.gateway.sandbox.JsonClient;
import io.everbook.gateway.sandbox.Signer;
import io.everbook.testing.FreePorts;
import io.everbook.testkit.process.ChildProcess;
import io.everbook.testkit.process.ReaderKey;
import io.everbook.testkit.process.RunComponents;
import io.everbook.testkit.process.Waiting;

import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;

/** A gateway that reads the history database, and one customer of its JSON API. Used by the script's thread. */
final class HistoryGateway implements AutoCloseable {
    private static final String NAME = "gateway";
    private static final int CUSTOMER = 5;
    private static final long FUNDS = 1_000_000;

    /** The reservation itself listens on the first TCP port. */
    private final int port = FreePorts.reserve(2) + 1;
    private final Deployment deployment;
    private final Signer signer;
    private final ChildProcess process;

    HistoryGateway(final Deployment deployment, final ReaderKey key, final String databaseUrl) {
        this.deployment = deployment;
        signer = new Signer(deployment.addCustomer(CUSTOMER));
        deployment.bank().deposit(CUSTOMER, MoneyMarket.QUOTE, FUNDS);
        key.configure(NAME, NAME,
            "history.url=" + databaseUrl, "json.weight=0", "json.orders=0", "json.listen=127.0.0.1:" + port);
        process = deployment.rig().startService(NAME, RunComponents.siteJava(), line -> { }, NAME);
    }

    /** Places orders until one has traded, and returns its id. */
    long buy() {
        final AtomicReference<JsonObject> order = new AtomicReference<>();
        deployment.await("a trade through the gateway", () -> {
            order.set(result("order.place", "side=BUY&type=LIMIT&timeInForce=IOC&price=1.10&quantity=0.001", true)
                .getAsJsonObject());
            return !order.get().getAsJsonArray("fills").isEmpty();
        });
        return order.get().get("orderId").getAsLong();
    }

    /** Returns the response to one request for the customer's fills. */
    JsonObject askForFills() {
        return call("myTrades", "fromId=0", true);
    }

    /** Returns the order id of each of the customer's fills that a parameter selects. */
    List<Long> filledOrders(final String from) {
        return result("myTrades", from, true).getAsJsonArray().asList().stream()
            .map(fill -> fill.getAsJsonObject().get("orderId").getAsLong()).toList();
    }

    /** Pages through the market's first trades. */
    List<JournalRows.Trade> trades(final int count) {
        final List<JournalRows.Trade> trades = new ArrayList<>();
        for (int before = -1; before < trades.size() && trades.size() < count; ) {
            before = trades.size();
            final String page = "limit=" + Math.min(1_000, count - before)
                + "&fromId=" + (before == 0 ? 0 : trades.get(before - 1).id() + 1);
            for (final JsonElement each : result("trades.historical", page, false).getAsJsonArray()) {
                final JsonObject trade = each.getAsJsonObject();
                trades.add(new JournalRows.Trade(trade.get("id").getAsLong(), trade.get("time").getAsLong(),
                    trade.get("price").getAsBigDecimal().movePointRight(2).longValueExact(),
                    trade.get("qty").getAsBigDecimal().movePointRight(3).longValueExact(),
                    trade.get("isBuyerMaker").getAsBoolean()));
            }
        }
        return trades;
    }

    /** Repeats a request until it succeeds, because the gateway may still be recovering from the last fault. */
    private JsonElement result(final String method, final String params, final boolean isSigned) {
        final AtomicReference<Object> last = new AtomicReference<>();
        Waiting.until(() -> {
            if (!process.isAlive()) {
                throw new EverbookException("the gateway exited");
            }
            try {
                last.set(call(method, params, isSigned));
            } catch (final UncheckedIOException ex) {
                last.set(ex);
            }
            return last.get() instanceof JsonObject response && response.has("result");
        }, Deployment.TIMEOUT_MS, () -> "a result of " + method + "; the last attempt gave " + last);
        return ((JsonObject) last.get()).get("result");
    }

    private JsonObject call(final String method, final String params, final boolean isSigned) {
        try (JsonClient client = JsonClient.loggedOn(port, CUSTOMER, signer)) {
            client.send(JsonClient.request("1", method,
                "symbol=BTCUSDT&" + params + (isSigned ? "&timestamp=" + System.currentTimeMillis() : "")), true);
            return JsonParser.parseString(client.receive()).getAsJsonObject();
        }
    }

    @Override
    public void close() {
        process.kill();
    }
}
