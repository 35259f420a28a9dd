package io.everbook.gateway.json;

import io.everbook.api.ParticipantKey;
import io.everbook.gateway.door.Customers;

import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import static java.nio.charset.StandardCharsets.UTF_8;

/**
 * Finds out whose a request is, and whether it is in time.
 */
final class Signatures {
    static final String OUTSIDE = "Timestamp for this request is outside of the recvWindow.";

    private static final Pattern API_KEY = Pattern.compile("(\\d{1,9})\\.(.{1,64})");
    private static final long WINDOW_MS = 5_000;
    private static final long WINDOW_MAX_MS = 60_000;
    private static final long AHEAD_MAX_MS = 1_000;

    private final Customers customers;

    Signatures(final Customers customers) {
        this.customers = customers;
    }

    /** Goes on at once where its WebSocket is logged on, else when the signature is checked. */
    void check(final Call call, final Runnable then) {
        final Call.Customer known = call.socket() == null ? null : call.socket().customer();
        final boolean isSigned = known == null || call.params.has("signature");
        final String signed = isSigned ? call.signed() : null;
        final String apiKey = call.apiKey();
        checkTime(call);
        if (!isSigned) {
            Fault.KEY_REJECTED.unless(customers.holds(known.key()), "The key is revoked or has expired.");
            call.customer = known;
            then.run();
            return;
        }
        final Matcher named = API_KEY.matcher(String.valueOf(apiKey));
        Fault.KEY_REJECTED.unless(named.matches(), "An API key is a session's number, a point, and a key's name.");
        final int session = Integer.parseInt(named.group(1));
        final ParticipantKey key = customers.trader(session, named.group(2));
        final byte[] signature = Customers.signature(call.params.text("signature"));
        customers.check(key, call.address, new Customers.Proof(null, signed.getBytes(UTF_8), signature),
            refusal -> call.attempt(() -> {
                Fault.KEY_REJECTED.unless(refusal == null, "Refused: " + refusal + ". Requests are signed by Ed25519.");
                call.customer = new Call.Customer(session, key);
                then.run();
            }));
    }

    private static void checkTime(final Call call) {
        final long nowMs = System.currentTimeMillis();
        final long sentMs = call.params.whole("timestamp");
        final long windowMs = call.params.whole("recvWindow", WINDOW_MS);
        if (windowMs > WINDOW_MAX_MS) {
            throw Params.malformed("recvWindow", "is above " + WINDOW_MAX_MS);
        }
        Fault.OUTSIDE_WINDOW.unless(sentMs < nowMs + AHEAD_MAX_MS && nowMs <= sentMs + windowMs, OUTSIDE);
        call.validUntilNs = TimeUnit.MILLISECONDS.toNanos(sentMs + windowMs);
    }
}
