package io.everbook.gateway.json;

import com.google.gson.JsonObject;

import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * Counts what each of some askers uses within intervals of the clock.
 *
 * @param <K> who asks.
 */
final class Limit<K> {
    private final Map<K, Integer> used = new HashMap<>();
    private final JsonObject terms;
    private final long intervalMs;
    private final int most;
    private long interval;

    /** Without a limit where the most is 0. */
    Limit(final String type, final int count, final TimeUnit unit, final int most) {
        this.most = most;
        intervalMs = unit.toMillis(count);
        terms = Json.object("rateLimitType", type, "interval", unit == TimeUnit.MINUTES ? "MINUTE" : "SECOND",
            "intervalNum", count, "limit", most == 0 ? Integer.MAX_VALUE : most);
    }

    /** Whether there is so much left, which is used then. */
    boolean takes(final K asker, final int amount) {
        final int after = used(asker) + amount;
        if (most != 0 && after > most) {
            return false;
        }
        used.put(asker, after);
        return true;
    }

    int used(final K asker) {
        final long now = System.currentTimeMillis() / intervalMs;
        if (now != interval) {
            interval = now;
            used.clear();
        }
        return used.getOrDefault(asker, 0);
    }

    long secondsLeft() {
        return 1 + (intervalMs - System.currentTimeMillis() % intervalMs) / 1_000;
    }

    JsonObject terms() {
        return terms.deepCopy();
    }
}
