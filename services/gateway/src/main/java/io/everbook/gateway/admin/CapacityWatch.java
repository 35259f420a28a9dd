package io.everbook.gateway.admin;

import io.everbook.engine.EngineLimits;
import io.everbook.engine.MatchingEngine;

import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

/** Tracks how much of each limit is used, and warns before one is reached. The gateway's thread updates it. */
public final class CapacityWatch {
    private static final double WARN_FROM = 0.8;
    /** The gap keeps a value near the threshold from filling the log. */
    private static final double CLEAR_BELOW = 0.7;

    private final Set<String> warned = new HashSet<>();
    private final Consumer<String> messages;
    private volatile Map<String, Double> shares = Map.of();

    public CapacityWatch(final Consumer<String> messages) {
        this.messages = messages;
    }

    /** {@return the used share of each limit, by the name of its setting; any thread may call it} */
    public Map<String, Double> shares() {
        return shares;
    }

    /** Reads the current use. */
    public void update(final MatchingEngine engine, final int connections, final int maxConnections) {
        final EngineLimits used = engine.venue().customers().used();
        final EngineLimits limits = engine.limits();
        shares = Map.ofEntries(share("engine.maxOrders", used.maxOrders(), limits.maxOrders()),
            share("engine.maxParticipants", used.maxParticipants(), limits.maxParticipants()),
            share("engine.maxSessions", used.maxSessions(), limits.maxSessions()),
            share("engine.maxAccounts", used.maxAccounts(), limits.maxAccounts()),
            share("engine.maxConnections", used.maxConnections(), limits.maxConnections()),
            share("gateway.maxConnections", connections, maxConnections));
    }

    private Map.Entry<String, Double> share(final String setting, final int used, final int limit) {
        final double share = (double) used / limit;
        if (share < CLEAR_BELOW) {
            warned.remove(setting);
        } else if (share >= WARN_FROM && warned.add(setting)) {
            messages.accept(setting + " is " + limit + ", and " + used + " are in use; raise it"
                + (setting.startsWith("engine.") ? " with 'everbook limits'" : ", or add a gateway"));
        }
        return Map.entry(setting, share);
    }
}
