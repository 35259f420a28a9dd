package io.everbook.testkit.verify.gateway;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import io.everbook.api.EverbookException;
import io.everbook.gateway.sandbox.JsonClient;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The information about a lossy promotion that one JSON session gets from the gateways' {@code voidedReports}. Each
 * gateway lists the void trades and the affected orders that it had read. The time window shows which orders were never
 * accepted.
 */
final class JsonLoss {
    private final Set<String> orders = new HashSet<>();
    private final Set<Long> trades = new HashSet<>();
    private final Providers providers;
    private final int session;
    private final long startMs;
    private final long endMs;

    /** Queries every gateway, and throws unless all report the same single loss. */
    JsonLoss(final Providers providers, final int session) {
        this.providers = providers;
        this.session = session;
        final Set<List<Long>> windows = new HashSet<>();
        for (int at = 0; at < Providers.NAMES.size(); at++) {
            final JsonObject loss = lossAt(at);
            windows.add(List.of(loss.get("startTime").getAsLong(), loss.get("endTime").getAsLong()));
            values(loss, "orders", "clientOrderId").forEach(name -> orders.add(name.getAsString()));
            values(loss, "trades", "id").forEach(id -> trades.add(id.getAsLong()));
        }
        if (windows.size() != 1) {
            throw new EverbookException("the gateways report different losses: " + windows);
        }
        startMs = windows.iterator().next().get(0);
        endMs = windows.iterator().next().get(1);
    }

    private JsonObject lossAt(final int at) {
        final String response = query(at, "voidedReports", "");
        final JsonArray losses = JsonParser.parseString(response).getAsJsonObject().getAsJsonArray("result");
        if (losses == null || losses.size() != 1) {
            throw new EverbookException("expected one loss at " + Providers.NAMES.get(at) + ", but got " + response);
        }
        return losses.get(0).getAsJsonObject();
    }

    private String query(final int at, final String method, final String params) {
        try (JsonClient line = JsonClient.loggedOn(providers.jsonPort(at), session, providers.signer(session))) {
            line.send(JsonClient.request("1", method, "timestamp=" + System.currentTimeMillis() + params), true);
            return line.receive();
        }
    }

    /** Returns one property of each element of an array, which may be absent. */
    static Stream<JsonElement> values(final JsonObject parent, final String array, final String property) {
        return Stream.ofNullable(parent.getAsJsonArray(array)).flatMap(elements -> elements.asList().stream())
            .map(element -> element.getAsJsonObject().get(property));
    }

    boolean lists(final String name) {
        return orders.contains(name);
    }

    /** An order from the millisecond of the last kept record may be on either side, so its status decides. */
    boolean isVoid(final String name, final long acceptedMs) {
        return acceptedMs == startMs
            ? !query(0, "order.status", "&symbol=BTCUSDT&origClientOrderId=" + name).contains("\"orderId\"")
            : acceptedMs > startMs && acceptedMs < endMs;
    }

    Set<Long> trades() {
        return trades;
    }
}
