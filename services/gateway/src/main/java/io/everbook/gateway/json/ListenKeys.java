package io.everbook.gateway.json;

import com.google.gson.JsonObject;
import io.everbook.api.ParticipantKey;
import io.everbook.gateway.keys.HmacSecrets;
import io.everbook.gateway.keys.ListenKey;
import io.everbook.gateway.transport.GatewayContext;
import io.everbook.gateway.transport.KeyWatch;
import io.everbook.gateway.transport.Refusal;
import io.everbook.site.access.Networks;
import io.netty.handler.codec.http.websocketx.WebSocketCloseStatus;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * Issues listen keys, and subscribes the connections that present one to a user stream. A listen key is a secret, so
 * no error or log message quotes it. It is used only by the gateway's thread.
 */
final class ListenKeys {
    private static final int OWNERS_MAX = 65_536;
    private static final String UNKNOWN = "This listenKey does not exist.";
    private static final String LOCAL = "a listen key is valid only at the gateway that issued it, until that restarts";

    private final Map<Owner, Times> times = new LinkedHashMap<>(16, 0.75f, true);
    private final Map<WebSocketConnection, Map<String, Listener>> listeners = new HashMap<>();
    private final GatewayContext gateway;
    private final UserStreams users;

    private record Owner(ApiRequest.Customer customer, boolean isFutures) {
    }

    /** When this gateway issued an owner's current listen key, and up to when the owner has closed its keys here. */
    private record Times(long issuedMs, long closedMs) {
        static final Times NONE = new Times(0, 0);

        boolean isOpen() {
            return issuedMs > closedMs;
        }
    }

    record Listener(WebSocketConnection socket, String key, Owner owner) implements UserSubscribers.Recipient {
        @Override
        public ApiRequest.Customer customer() {
            return owner.customer();
        }

        @Override
        public void send(final JsonObject event) {
            socket.sendEvent(key, event);
        }
    }

    ListenKeys(final GatewayContext gateway, final UserStreams users) {
        this.gateway = gateway;
        this.users = users;
    }

    void start(final ApiRequest call, final boolean isFutures) {
        Signatures.requireNoOtherParameters(call);
        if (times.isEmpty() && isLocal()) {
            gateway.messages().accept("hmac.masterKeyFiles is not set, so " + LOCAL + "; set it on all gateways");
        }
        call.reply(Json.object("listenKey", issue(new Owner(call.customer, isFutures))));
    }

    /** A listen key needs no renewal. An error makes a library request a new one. */
    void keepAlive(final ApiRequest call, final boolean isFutures) {
        final Owner owner = new Owner(call.customer, isFutures);
        final String given = readKey(call, owner);
        require(given != null || (times.containsKey(owner) ? times.get(owner).isOpen() : !isLocal()));
        call.reply(isFutures ? Json.object("listenKey", given == null ? issue(owner) : given) : new JsonObject());
    }

    void close(final ApiRequest call, final boolean isFutures) {
        final Owner owner = new Owner(call.customer, isFutures);
        readKey(call, owner);
        final long issuedMs = timesOf(owner).issuedMs();
        remember(owner, new Times(issuedMs, Math.max(issuedMs, System.currentTimeMillis())));
        call.reply(new JsonObject());
        for (final UserSubscribers.Recipient each : users.subscribers(isFutures).of(call.session())) {
            if (each instanceof Listener listener && listener.owner().equals(owner)) {
                expire(listener);
                // Most libraries ignore the event, and would wait on a silent connection.
                listener.socket().end(WebSocketCloseStatus.NORMAL_CLOSURE, "the listen key was closed");
            }
        }
    }

    /** Reads the request's only parameter, which is optional, and must be a listen key of the caller. */
    private String readKey(final ApiRequest call, final Owner owner) {
        final String given = call.params.text("listenKey", null);
        Signatures.requireNoOtherParameters(call);
        require(given == null || owner.equals(verify(given, call.address)));
        return given;
    }

    private String issue(final Owner owner) {
        final Times last = timesOf(owner);
        final long issuedMs =
            last.isOpen() ? last.issuedMs() : Math.max(last.closedMs() + 1, System.currentTimeMillis());
        remember(owner, new Times(issuedMs, last.closedMs()));
        final ParticipantKey key = owner.customer().key();
        return new ListenKey(owner.isFutures(), owner.customer().session(), issuedMs, key.name()).text(secrets(), key);
    }

    private Owner verify(final String text, final String address) {
        final ListenKey claim = ListenKey.parse(text);
        require(claim != null);
        final ParticipantKey key = gateway.customers().traderOrReader(claim.session(), claim.name());
        require(key != null && claim.isAuthentic(text, secrets(), key));
        if (!gateway.customers().serves(key)) {
            throw Signatures.error(Refusal.OTHER_GROUP);
        }
        if (!Networks.hold(key.networks(), address + ":0")) {
            throw ApiError.KEY_REJECTED.of("The API key of this listenKey is not accepted from this address.");
        }
        final Owner owner = new Owner(new ApiRequest.Customer(claim.session(), key), claim.isFutures());
        require(claim.issuedMs() > timesOf(owner).closedMs());
        return owner;
    }

    private void require(final boolean exists) {
        ApiError.NO_SUCH_LISTEN_KEY.unless(exists, isLocal() ? UNKNOWN + " Here, " + LOCAL + "." : UNKNOWN);
    }

    private Times timesOf(final Owner owner) {
        return times.getOrDefault(owner, Times.NONE);
    }

    private void remember(final Owner owner, final Times next) {
        times.put(owner, next);
        if (times.size() > OWNERS_MAX) {
            times.remove(times.keySet().iterator().next());
        }
    }

    private HmacSecrets secrets() {
        return gateway.customers().secrets();
    }

    private boolean isLocal() {
        return secrets().current() == null;
    }

    /** Throws unless the connection can subscribe to all of these keys. It changes nothing. */
    List<Listener> resolve(final WebSocketConnection socket, final List<String> keys) {
        UserStreams.requireRoom(of(socket).size() + keys.size());
        return keys.stream().map(key -> new Listener(socket, key, verify(key, socket.address))).toList();
    }

    void subscribe(final Listener listener) {
        if (listener.socket().channel.isOpen() && listeners.computeIfAbsent(listener.socket(), any -> new HashMap<>(2))
            .putIfAbsent(listener.key(), listener) == null) {
            users.subscribers(listener.owner().isFutures()).add(listener, cause -> onAccessEnded(listener, cause));
            gateway.exchange().losses().forEach(listener::send);
        }
    }

    /** Returns the keys to which a connection has subscribed. */
    List<String> of(final WebSocketConnection socket) {
        return List.copyOf(listeners.getOrDefault(socket, Map.of()).keySet());
    }

    void unsubscribe(final WebSocketConnection socket, final List<String> keys) {
        listeners.computeIfPresent(socket, (same, own) -> {
            keys.stream().map(own::remove).filter(Objects::nonNull)
                .forEach(listener -> users.subscribers(listener.owner().isFutures()).remove(listener));
            return own.isEmpty() ? null : own;
        });
    }

    private void onAccessEnded(final Listener listener, final KeyWatch.Cause cause) {
        expire(listener);
        listener.socket().onAccessEnded(cause);
    }

    private void expire(final Listener listener) {
        unsubscribe(listener.socket(), List.of(listener.key()));
        listener.send(Json.object("e", "listenKeyExpired", "E", Json.now(), "listenKey", listener.key()));
    }
}
