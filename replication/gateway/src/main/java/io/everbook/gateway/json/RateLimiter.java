package io.everbook.gateway.json;

import com.google.gson.JsonObject;

import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * Counts the usage of each address or session in fixed time intervals.
 *
 * @param <K> the address or session.
 */
final class RateLimiter<K> {
    private final Map<K, Integer> used = new HashMap<>();
    private final JsonObject terms;
    private final long intervalMs;
    private final int most;
    private long interval;

    /** A maximum of 0 means no limit. */
    RateLimiter(final String type, final int count, final TimeUnit unit, final int most) {
        this.most = most;
        intervalMs = unit.toMillis(count);
        terms = Json.object("rateLimitType", type, "interval", unit == TimeUnit.MINUTES ? "MINUTE" : "SECOND",
            "intervalNum", count, "limit", most == 0 ? Integer.MAX_VALUE : most);
    }

    /** Uses the amount, or throws if too little is left in this interval. */
    void take(final K user, final int amount, final ApiError fault, final String message) {
        final int after = used(user) + amount;
        if (most != 0 && after > most) {
            throw fault.retryIn(intervalMs - System.currentTimeMillis() % intervalMs, message);
        }
        used.put(user, after);
    }

    int used(final K user) {
        final long now = System.currentTimeMillis() / intervalMs;
        if (now != interval) {
            interval = now;
            used.clear();
        }
        return used.getOrDefault(user, 0);
    }

    JsonObject terms() {
        return terms.deepCopy();
    }
}
