package io.everbook.cli.doors;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import io.everbook.api.EverbookException;
import io.everbook.gateway.sandbox.JsonLine;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * What the gateways' {@code voidedReports} tell one JSON session about a lossy promotion. Each gateway lists the void
 * orders and trades that it had read. The time window covers the rest.
 */
final class JsonLoss {
    private final Set<String> orders = new HashSet<>();
    private final Set<Long> trades = new HashSet<>();
    private final long startMs;
    private final long endMs;

    /** Queries every gateway, and throws unless all report the same single loss. */
    JsonLoss(final Providers providers, final int session) {
        final Set<List<Long>> windows = new HashSet<>();
        for (int at = 0; at < Providers.NAMES.size(); at++) {
            final JsonObject loss = query(providers, at, session);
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

    private static JsonObject query(final Providers providers, final int at, final int session) {
        try (JsonLine line = JsonLine.loggedOn(providers.jsonPort(at), session, providers.signer(session))) {
            line.send(JsonLine.request("1", "voidedReports", "timestamp=" + System.currentTimeMillis()), true);
            final String response = line.receive();
            final JsonArray losses = JsonParser.parseString(response).getAsJsonObject().getAsJsonArray("result");
            if (losses == null || losses.size() != 1) {
                throw new EverbookException(
                    "expected one loss at " + Providers.NAMES.get(at) + ", but got " + response);
            }
            return losses.get(0).getAsJsonObject();
        }
    }

    /** Returns one property of each element of an array, which may be absent. */
    static Stream<JsonElement> values(final JsonObject parent, final String array, final String property) {
        return Stream.ofNullable(parent.getAsJsonArray(array)).flatMap(elements -> elements.asList().stream())
            .map(element -> element.getAsJsonObject().get(property));
    }

    /** An order that was retried after the promotion is valid, even if its first attempt is listed. */
    boolean listsOrder(final String name, final long acceptedMs) {
        return acceptedMs < endMs && orders.contains(name);
    }

    boolean covers(final long timeMs) {
        return timeMs > startMs && timeMs < endMs;
    }

    Set<Long> trades() {
        return trades;
    }
}
