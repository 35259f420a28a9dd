package io.everbook.gateway.json;

import io.everbook.api.Command;
import io.everbook.api.Remark;
import io.everbook.api.SetDeadMansSwitch;
import io.everbook.gateway.transport.GatewayContext;
import io.everbook.gateway.transport.KeyWatch;
import io.everbook.gateway.upstream.CancelOnDisconnect;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;

/**
 * Watches the WebSocket connections that have requested cancel-on-disconnect. A session has one switch, which its
 * connections share. Other connections never set or clear that switch. It is used only by the gateway's thread.
 */
final class DisconnectWatch {
    private static final long TIMEOUT_MIN_MS = 1_000;
    /** A short pause of the client or the gateway must not end the connection. */
    private static final long IDLE_MIN_NS = TimeUnit.SECONDS.toNanos(3);

    private final Map<Integer, Watched> sessions = new HashMap<>();
    private final GatewayContext gateway;
    private final KeyWatch keys;

    DisconnectWatch(final GatewayContext gateway, final KeyWatch keys) {
        this.gateway = gateway;
        this.keys = keys;
    }

    /** The first command proves that the request is within its recvWindow, before anything changes. */
    void set(final ApiRequest call) {
        final long timeoutMs = call.params.whole("timeout");
        if (timeoutMs != 0 && (timeoutMs < TIMEOUT_MIN_MS || timeoutMs > ProtectionApi.MILLIS_MAX)) {
            throw Params.malformed(
                "timeout", "must be 0, or from " + TIMEOUT_MIN_MS + " to " + ProtectionApi.MILLIS_MAX + " ms");
        }
        Submission.whenAccepted(gateway.correlator(), call, new Remark(), () -> {
            call.validUntilNs = 0;
            call.isPartlyDone = true;
            if (timeoutMs == 0) {
                stop(call);
            } else {
                start(call, TimeUnit.MILLISECONDS.toNanos(timeoutMs));
            }
        });
    }

    private void start(final ApiRequest call, final long timeoutNs) {
        final Watched watched = sessions.computeIfAbsent(call.session(), Watched::new);
        final Link link = new Link(call.socket(), call.session());
        watched.links.add(link);
        keys.put(link, call.customer.key(), call.socket()::onAccessEnded);
        watched.cancel.start(timeoutNs, System.nanoTime());
        replyAfter(call, new Remark(), watched.cancel.graceNs());
    }

    private void stop(final ApiRequest call) {
        final Watched watched = sessions.remove(call.session());
        if (watched != null) {
            watched.removeIf(link -> true);
            watched.cancel.onClosed();
        }
        replyAfter(call, new SetDeadMansSwitch(), 0);
    }

    private void replyAfter(final ApiRequest call, final Command<?> command, final long timeoutNs) {
        Submission.whenAccepted(gateway.correlator(), call, command,
            () -> call.reply(Json.object("timeout", TimeUnit.NANOSECONDS.toMillis(timeoutNs))));
    }

    /** Sets a switch that has fired again, ahead of the session's next order. */
    void beforeOrder(final int session) {
        final Watched watched = sessions.isEmpty() ? null : sessions.get(session);
        if (watched != null) {
            watched.cancel.beforeRequest();
        }
    }

    void tick(final long nowNs) {
        sessions.values().removeIf(watched -> !watched.tick(nowNs));
    }

    private record Link(WebSocketConnection socket, int session) {
    }

    /** One session's connections. */
    private final class Watched {
        private final Set<Link> links = new HashSet<>();
        private final CancelOnDisconnect cancel;

        private Watched(final int session) {
            cancel = new CancelOnDisconnect(gateway.exchange(), gateway.correlator(), session, () -> !links.isEmpty(),
                () -> true, reason -> links.forEach(link -> link.socket().disconnect(reason)));
        }

        private void removeIf(final Predicate<Link> isOver) {
            for (final Link link : links.stream().filter(isOver).toList()) {
                links.remove(link);
                keys.remove(link);
            }
        }

        /** Returns whether a connection is left. */
        private boolean tick(final long nowNs) {
            final long idleNs = Math.max(IDLE_MIN_NS, cancel.graceNs());
            removeIf(link -> !link.socket().checkAlive(idleNs, nowNs));
            if (links.isEmpty()) {
                cancel.onClosed();
            } else {
                cancel.tick(nowNs);
            }
            return !links.isEmpty();
        }
    }
}
