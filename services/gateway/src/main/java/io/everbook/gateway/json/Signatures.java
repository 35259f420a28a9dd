package io.everbook.gateway.json;

import io.everbook.api.ParticipantKey;
import io.everbook.gateway.keys.ListenToken;
import io.everbook.gateway.transport.CustomerAuthenticator;
import io.everbook.gateway.transport.Refusal;

import java.math.BigDecimal;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import static java.nio.charset.StandardCharsets.UTF_8;

/** Authenticates a request and checks its timestamp. */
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
        final String apiKey = ListenToken.strip(call.apiKey());
        checkTime(call);
        if (!acceptLogon(call, apiKey, then)) {
            verify(call, apiKey, call.signed(), () -> CustomerAuthenticator.signature(call.params.text("signature")),
                then);
        }
    }

    /** Also accepts a request without a signature, if its API key has the right token. */
    void checkOrAcceptToken(final ApiRequest call, final Runnable then) {
        if (call.params.has("signature")) {
            check(call, then);
            return;
        }
        if (call.params.has("timestamp")) {
            checkTime(call);
        }
        final String given = call.apiKey();
        if (!acceptLogon(call, ListenToken.strip(given), then)) {
            final byte[] token = ListenToken.signatureIn(given);
            ApiError.KEY_FORMAT.unless(token != null, "Sign this request, or use the API key SESSION.NAME.TOKEN, where"
                + " TOKEN is the key's signature of the text '" + ListenToken.TEXT + "' in hexadecimal.");
            verify(call, ListenToken.strip(given), ListenToken.TEXT, () -> token, then);
        }
    }

    /** Throws if a parameter is unread, except those of a signature, which libraries add where none is needed. */
    static void requireNoOtherParameters(final ApiRequest call) {
        List.of("apiKey", "signature", "timestamp", "recvWindow").forEach(name -> call.params.text(name, null));
        call.params.requireAllRead();
    }

    /** A request that names another key must never act for the session that is logged on. */
    private boolean acceptLogon(final ApiRequest call, final String apiKey, final Runnable then) {
        final ApiRequest.Customer known = call.socket() == null ? null : call.socket().customer();
        if (known == null || call.params.has("signature") || apiKey != null && !apiKey.equals(known.apiKey())) {
            return false;
        }
        ApiError.KEY_REJECTED.unless(customers.holds(known.key()), "The key is revoked or has expired.");
        call.customer = known;
        then.run();
        return true;
    }

    private void verify(
        final ApiRequest call, final String apiKey, final String text, final Supplier<byte[]> signature,
        final Runnable then) {
        final Matcher named = API_KEY.matcher(String.valueOf(apiKey));
        ApiError.KEY_FORMAT.unless(named.matches(), "API-key format invalid. Expected SESSION.NAME, such as 2.api.");
        final int session = Integer.parseInt(named.group(1));
        final ParticipantKey key = customers.traderOrReader(session, named.group(2));
        final byte[] bytes = signature.get();
        final CustomerAuthenticator.Proof proof = new CustomerAuthenticator.Proof(
            null, text.getBytes(UTF_8), bytes, call.isProtected ? call.connection::isOpen : null);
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
            case OTHER_GROUP -> ApiError.KEY_REJECTED.of("This gateway does not serve the API-key's participant.");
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
