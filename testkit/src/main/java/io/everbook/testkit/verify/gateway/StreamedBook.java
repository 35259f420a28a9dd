package io.everbook.testkit.verify.gateway;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import io.everbook.gateway.sandbox.JsonClient;
import io.everbook.gateway.sandbox.SocketClient;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;

import static java.nio.charset.StandardCharsets.US_ASCII;

/**
 * The spot or futures book of BTCUSDT, built from a snapshot and the depth stream by Binance's rules. One thread
 * follows the stream, and any thread may read the book.
 */
final class StreamedBook {
    private final Map<String, String> levels = new ConcurrentHashMap<>();
    private final boolean isFutures;
    private final Consumer<String> complaints;
    private volatile long updates;

    StreamedBook(final boolean isFutures, final Consumer<String> complaints) {
        this.isFutures = isFutures;
        this.complaints = complaints;
    }

    /** Returns the quantities by b or a, followed by the price. */
    Map<String, String> levels() {
        return levels;
    }

    long updates() {
        return updates;
    }

    /** Returns a gateway's book in the form of {@link #levels}. */
    Map<String, String> levelsAt(final int port) {
        return apply(new HashMap<>(), snapshot(port), "bids", "asks");
    }

    /** Rebuilds the book, and follows a gateway's stream until that fails with an {@link UncheckedIOException}. */
    void follow(final int port) {
        try (JsonClient stream = new JsonClient(port, (isFutures ? "/public" : "") + "/ws/btcusdt@depth@100ms")) {
            final JsonObject snapshot = snapshot(port);
            long known = snapshot.get("lastUpdateId").getAsLong();
            levels.clear();
            apply(levels, snapshot, "bids", "asks");
            for (boolean isFirst = true;;) {
                final JsonObject update = JsonParser.parseString(stream.receive()).getAsJsonObject();
                final long needed = isFutures ? known : known + 1;
                if (update.get("u").getAsLong() >= needed) {
                    if (isFirst ? update.get("U").getAsLong() > needed
                        : update.get(isFutures ? "pu" : "U").getAsLong() != needed) {
                        complaints.accept("the depth stream has a gap after " + known + ": " + update);
                    }
                    apply(levels, update, "b", "a");
                    known = update.get("u").getAsLong();
                    isFirst = false;
                    updates++;
                }
            }
        }
    }

    private JsonObject snapshot(final int port) {
        try (SocketClient http = new SocketClient(SocketClient.connect(port)) { }) {
            http.write(("GET " + (isFutures ? "/fapi/v1" : "/api/v3") + "/depth?symbol=BTCUSDT&limit=1000 HTTP/1.1"
                + "\r\n\r\n").getBytes(US_ASCII), true);
            final String head = http.readUntil("\r\n\r\n");
            if (!head.startsWith("HTTP/1.1 200")) {
                throw new UncheckedIOException(new IOException(head));
            }
            return JsonParser.parseString(http.readUntil("}")).getAsJsonObject();
        }
    }

    private static Map<String, String> apply(
        final Map<String, String> to, final JsonObject from, final String... sides) {
        for (final String side : sides) {
            for (final JsonElement level : from.getAsJsonArray(side)) {
                final JsonElement quantity = level.getAsJsonArray().get(1);
                to.compute(side.charAt(0) + level.getAsJsonArray().get(0).getAsString(),
                    (price, before) -> quantity.getAsBigDecimal().signum() == 0 ? null : quantity.getAsString());
            }
        }
        return to;
    }
}
