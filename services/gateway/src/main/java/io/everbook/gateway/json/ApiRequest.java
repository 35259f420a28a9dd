package io.everbook.gateway.json;

import com.google.gson.JsonElement;
import io.everbook.api.KeyRight;
import io.everbook.api.ParticipantKey;
import io.everbook.gateway.transport.RequestMetrics;
import io.everbook.protocol.Reason;
import io.netty.channel.Channel;

import java.util.function.UnaryOperator;

/** The state of one HTTP or WebSocket request until its response is sent. It is used only by the gateway's thread. */
public abstract class ApiRequest {
    public final Params params = new Params();
    final Channel connection;
    final String address;
    /** The sender; null until it is authenticated. */
    Customer customer;
    /** The last engine time at which its command may be decided. */
    long validUntilNs;
    /** Whether a request of several commands has had an effect already. */
    boolean isPartlyDone;
    /** Whether the session's later commands have waited for its next one. */
    boolean hasTurn;
    /** Whether it is a cancel or a logon, which the traffic of other customers must not get refused. */
    boolean isProtected;
    /** Null for a request that the metrics leave out. */
    RequestMetrics.Kind kind = RequestMetrics.Kind.OTHER;
    private final RequestMetrics metrics;
    private final long receivedNs = System.nanoTime();
    private UnaryOperator<ApiException> errors = UnaryOperator.identity();

    /** A trading session and the key that authenticated it. */
    record Customer(int session, ParticipantKey key) {
        boolean isReadOnly() {
            return !key.has(KeyRight.TRADER);
        }

        String apiKey() {
            return session + "." + key.name();
        }
    }

    ApiRequest(final Channel connection, final String address, final RequestMetrics metrics) {
        this.metrics = metrics;
        this.connection = connection;
        this.address = address;
    }

    /** Creates a part of an authenticated request. It has no parameters yet. */
    ApiRequest(final ApiRequest whole) {
        this(whole.connection, whole.address, whole.metrics);
        customer = whole.customer;
        validUntilNs = whole.validUntilNs;
        isProtected = whole.isProtected;
        kind = whole.kind;
        params.isForFutures = whole.params.isForFutures;
    }

    /** {@return the session of a signed request} */
    public final int session() {
        return customer.session();
    }

    /** Returns the request's API key, or null if it has none. */
    abstract String apiKey();

    /** The text that was signed. */
    abstract String signed();

    /** Returns the WebSocket on which the request arrived, or null for HTTP. */
    abstract WebSocketConnection socket();

    /** Whether the response has its times in microseconds. */
    boolean usesMicros() {
        return socket().usesMicros();
    }

    abstract void respond(int status, JsonElement body);

    /** Holds or releases the connection's later requests, so that none overtakes this one's signature check. */
    void holdLaterRequests(final boolean holds) {
    }

    /** Runs one step of the request, and turns an {@link ApiException} into an error response. */
    final void attempt(final Runnable step) {
        try {
            step.run();
        } catch (final ApiException ex) {
            fail(ex);
        }
    }

    /** Sets a translation for the errors of all further steps. */
    public final void translateErrors(final UnaryOperator<ApiException> translation) {
        errors = translation;
    }

    /** Sends an error response. */
    public final void fail(final ApiException cause) {
        failUntranslated(errors.apply(cause));
    }

    final void failUntranslated(final ApiException error) {
        record(error.reason() == Reason.NONE ? error.fault() : error.reason());
        respond(error.status(), error.json());
    }

    /** Sends a successful response. */
    public final void reply(final JsonElement result) {
        record(null);
        respond(200, result);
    }

    private void record(final Enum<?> rejection) {
        if (kind != null) {
            metrics.of(socket() == null ? RequestMetrics.Protocol.HTTP : RequestMetrics.Protocol.WEBSOCKET, kind)
                .record(System.nanoTime() - receivedNs, rejection);
        }
    }
}
