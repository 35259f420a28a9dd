package io.everbook.gateway.json;

import io.everbook.api.ParticipantKey;
import io.everbook.gateway.transport.CustomerAuthenticator;
import io.everbook.gateway.transport.Refusal;

import java.math.BigDecimal;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import static java.nio.charset.StandardCharsets.UTF_8;

/**
 * Authenticates a request and checks its timestamp.
 */
final class Signatures {
    static final String OUTSIDE = "Timestamp for this request is outside of the recvWindow.";
    static final long WINDOW_MAX_NS = TimeUnit.SECONDS.toNanos(60);
    static final long AHEAD_MAX_NS = TimeUnit.SECONDS.toNanos(1);

    private static final Pattern API_KEY = Pattern.compile("(\\d{1,9})\\.(.{1,64})");
    private static final Pattern WINDOW = Pattern.compile("\\d{1,9}(\\.\\d{1,3})?");
    private static final long RETRY_MS = 1_000;

    private final CustomerAuthenticator customers;

    Signatures(final CustomerAuthenticator customers) {
        this.customers = customers;
    }

    /** Continues at once if the WebSocket is logged on, otherwise when the signature has been verified. */
    void check(final ApiRequest call, final Runnable then) {
        final ApiRequest.Customer known = call.socket() == null ? null : call.socket().customer();
        final String apiKey = call.apiKey();
        // A request that names another key must never act for the session that is logged on.
        final boolean isSigned =
            known == null || call.params.has("signature") || apiKey != null && !apiKey.equals(known.apiKey());
        checkTime(call);
        if (!isSigned) {
            ApiError.KEY_REJECTED.unless(customers.holds(known.key()), "The key is revoked or has expired.");
            call.customer = known;
            then.run();
            return;
        }
        final Matcher named = API_KEY.matcher(String.valueOf(apiKey));
        ApiError.KEY_FORMAT.unless(named.matches(), "API-key format invalid. Expected SESSION.NAME, such as 2.api.");
        final int session = Integer.parseInt(named.group(1));
        final ParticipantKey key = customers.traderOrReader(session, named.group(2));
        final byte[] signature = CustomerAuthenticator.signature(call.params.text("signature"));
        final CustomerAuthenticator.Proof proof = new CustomerAuthenticator.Proof(
            null, call.signed().getBytes(UTF_8), signature, call.isProtected ? call.connection::isOpen : null);
        call.holdLaterRequests(true);
        customers.verify(key, call.address, proof, refusal -> {
            call.attempt(() -> {
                if (refusal != null) {
                    throw error(refusal);
                }
                call.customer = new ApiRequest.Customer(session, key);
                then.run();
            });
            call.holdLaterRequests(false);
        });
    }

    static ApiException error(final Refusal refusal) {
        return switch (refusal) {
            case WRONG -> ApiError.KEY_REJECTED.of("Invalid API-key, signature, IP, or permissions for action.");
            case OVERLOAD -> ApiError.BUSY.retryIn(RETRY_MS, "Server is currently overloaded with other requests.");
            case THROTTLED ->
                ApiError.TOO_MANY_REQUESTS.retryIn(RETRY_MS, "Too many wrong signatures from this address.");
        };
    }

    private static void checkTime(final ApiRequest call) {
        final long nowNs = TimeUnit.MILLISECONDS.toNanos(System.currentTimeMillis());
        final long sentNs = Params.nanos(call.params.whole("timestamp"));
        final String window = call.params.text("recvWindow", "5000");
        final long windowNs =
            WINDOW.matcher(window).matches() ? new BigDecimal(window).movePointRight(6).longValue() : Long.MAX_VALUE;
        if (windowNs > WINDOW_MAX_NS) {
            throw Params.malformed("recvWindow", "must be 0 to 60000 milliseconds, with up to three decimals");
        }
        ApiError.OUTSIDE_WINDOW.unless(sentNs < nowNs + AHEAD_MAX_NS && nowNs <= sentNs + windowNs, OUTSIDE);
        call.validUntilNs = sentNs + windowNs;
    }
}
