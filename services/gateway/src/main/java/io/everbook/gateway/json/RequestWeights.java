package io.everbook.gateway.json;

import com.google.gson.JsonObject;
import io.everbook.gateway.proxy.Addresses;

import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * Limits request weight by address and by API key. A key is charged only once it is authenticated, so nobody else can
 * use its allowance. Protected requests have an allowance of their own per key, and none per address. It is used only
 * by the gateway's thread.
 */
final class RequestWeights {
    private final RateLimiter<String> addresses;
    private final RateLimiter<String> keys;
    private final RateLimiter<String> protectedKeys;

    RequestWeights(final int perAddress, final int perKey, final LongSupplier clockMs) {
        addresses = perMinute(perAddress, clockMs);
        keys = perMinute(perKey, clockMs);
        protectedKeys = perMinute(perKey, clockMs);
    }

    private static RateLimiter<String> perMinute(final int most, final LongSupplier clockMs) {
        return new RateLimiter<>("REQUEST_WEIGHT", 1, TimeUnit.MINUTES, most, clockMs);
    }

    void chargeAddress(final String address, final int weight) {
        addresses.take(Addresses.group(address), weight, ApiError.TOO_MANY_REQUESTS,
            "Too much request weight used in this minute.");
    }

    void chargeKey(final ApiRequest call, final int weight) {
        ofKey(call).take(call.customer.apiKey(), weight, ApiError.TOO_MANY_REQUESTS,
            "Too much request weight used in this minute by this API key.");
    }

    /** The terms of the lower limit, which a client that paces itself must keep to. */
    JsonObject terms() {
        return (keys.limit() < addresses.limit() ? keys : addresses).terms();
    }

    int used(final String address) {
        return addresses.used(Addresses.group(address));
    }

    /** The weight used of the allowance that has less left. */
    int used(final ApiRequest call) {
        return isKeyTighter(call) ? usedByKey(call) : used(call.address);
    }

    JsonObject usage(final ApiRequest call) {
        return Json.with((isKeyTighter(call) ? keys : addresses).terms(), "count", used(call));
    }

    private boolean isKeyTighter(final ApiRequest call) {
        return call.customer != null && keys.limit() - usedByKey(call) < addresses.limit() - used(call.address);
    }

    private int usedByKey(final ApiRequest call) {
        return ofKey(call).used(call.customer.apiKey());
    }

    private RateLimiter<String> ofKey(final ApiRequest call) {
        return call.isProtected ? protectedKeys : keys;
    }
}
