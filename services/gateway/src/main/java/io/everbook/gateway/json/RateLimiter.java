package io.everbook.gateway.json;

import com.google.gson.JsonObject;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * Counts the usage of each address, key or session in fixed time intervals. If an interval has too many users, the one
 * that has been silent for longest is forgotten, so a busy user stays limited and a new one is never locked out.
 *
 * @param <K> the address, key or session.
 */
final class RateLimiter<K> {
    static final int USERS_MAX = 131_072;

    private final Map<K, Integer> used = new LinkedHashMap<>(16, 0.75f, true);
    private final LongSupplier clockMs;
    private final JsonObject terms;
    private final long intervalMs;
    private final int most;
    private long interval;

    /** A maximum of 0 means no limit. */
    RateLimiter(final String type, final int count, final TimeUnit unit, final int most, final LongSupplier clockMs) {
        this.clockMs = clockMs;
        this.most = most;
        intervalMs = unit.toMillis(count);
        terms = Json.object("rateLimitType", type, "interval", unit == TimeUnit.MINUTES ? "MINUTE" : "SECOND",
            "intervalNum", count, "limit", limit());
    }

    int limit() {
        return most == 0 ? Integer.MAX_VALUE : most;
    }

    /** Uses the amount, or throws if too little is left in this interval. */
    void take(final K user, final int amount, final ApiError fault, final String message) {
        final int after = used(user) + amount;
        if (most != 0 && after > most) {
            throw fault.retryIn(intervalMs - clockMs.getAsLong() % intervalMs, message);
        }
        used.put(user, after);
        if (used.size() > USERS_MAX) {
            used.remove(used.keySet().iterator().next());
        }
    }

    int used(final K user) {
        final long now = clockMs.getAsLong() / intervalMs;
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
