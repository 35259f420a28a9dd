package io.everbook.gateway.json;

import com.google.gson.JsonElement;
import io.everbook.api.ParticipantKey;

/**
 * One request, over HTTP or WebSocket, until it is answered.
 */
abstract class ApiRequest {
    final Params params = new Params();
    final String address;
    /** The sender; null until it is authenticated. */
    Customer customer;
    /** The last engine time at which its command may be decided. */
    long validUntilNs;
    /** Whether a request of several commands has had an effect already. */
    boolean isPartlyDone;

    /** A trading session, and the key that has opened it. */
    record Customer(int session, ParticipantKey key) {
        String apiKey() {
            return session + "." + key.name();
        }
    }

    ApiRequest(final String address) {
        this.address = address;
    }

    final int session() {
        return customer.session();
    }

    /** The API key that it names; null if none. */
    abstract String apiKey();

    /** The text that was signed. */
    abstract String signed();

    /** The WebSocket that it came by; null over HTTP. */
    abstract WebSocketConnection socket();

    abstract void answer(int status, JsonElement body);

    /** Holds or releases the connection's later requests, so that none overtakes this one's signature check. */
    void holdLaterRequests(final boolean holds) {
    }

    /** Runs a step of it, which may end it with an error. */
    final void attempt(final Runnable step) {
        try {
            step.run();
        } catch (final ApiException ex) {
            answer(ex.status(), ex.json());
        }
    }

    final void reply(final JsonElement result) {
        answer(200, result);
    }
}
