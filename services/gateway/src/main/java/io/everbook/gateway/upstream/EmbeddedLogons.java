package io.everbook.gateway.upstream;

import io.everbook.api.EventListener;
import io.everbook.api.TradingSession;
import io.everbook.embedded.EmbeddedExchange;
import io.everbook.gateway.state.ExchangeView;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Predicate;

/**
 * The sessions that a gateway has logged on to an embedded exchange. Each takes one of the engine's connections, so
 * the least recently used session is logged off once they take half of them. It is used only by the gateway's thread.
 */
final class EmbeddedLogons {
    private static final EventListener NO_OP = new EventListener() {
    };

    private final Map<Integer, TradingSession> recent = new LinkedHashMap<>(16, 0.75f, true);
    /** Idle sessions that stay logged on, because their disconnect policy would cancel their orders. */
    private final Map<Integer, TradingSession> pinned = new HashMap<>();
    private final ExchangeView view;
    private final EmbeddedExchange exchange;

    EmbeddedLogons(final ExchangeView view, final EmbeddedExchange exchange) {
        this.view = view;
        this.exchange = exchange;
    }

    /** Returns null if the session is not logged on. */
    TradingSession find(final int session) {
        final TradingSession found = recent.get(session);
        return found == null ? pinned.get(session) : found;
    }

    TradingSession logOn(final int session) {
        recent.remove(session);
        pinned.remove(session);
        while (!recent.isEmpty() && recent.size() + pinned.size() >= view.engine().limits().maxConnections() / 2) {
            final TradingSession oldest = recent.remove(recent.keySet().iterator().next());
            if (view.view().session(oldest.session()).graceNs() < 0) {
                oldest.close();
            } else {
                pinned.put(oldest.session(), oldest);
            }
        }
        final TradingSession opened = exchange.logon(session, NO_OP);
        recent.put(session, opened);
        return opened;
    }

    /** Forgets the sessions whose connections the engine has closed. */
    void onLoggedOut(final int participant) {
        final Predicate<Integer> isOwned = session -> view.engine().participantOf(session) == participant;
        recent.keySet().removeIf(isOwned);
        pinned.keySet().removeIf(isOwned);
    }
}
