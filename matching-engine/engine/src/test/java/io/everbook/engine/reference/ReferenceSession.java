package io.everbook.engine.reference;

import io.everbook.protocol.DisconnectPolicy;
import io.everbook.protocol.Reason;
import io.everbook.protocol.SelfTradePrevention;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * A trading session as the reference keeps it. It remembers the contents of decided commands whole, where the engine
 * keeps digests.
 */
final class ReferenceSession {
    static final int TRADER = 1;
    static final int RISK = 2;
    static final int MARKET_OPS = 4;
    static final int SYSTEM = 8;
    static final int CUSTODY = 16;
    static final int WITHDRAW = 32;
    static final int ENROL = 64;
    static final int PRICES = 128;

    final int id;
    final int participant;
    final int window;
    final int roles;
    final TreeMap<Long, Decided> decided = new TreeMap<>();
    final List<ReferenceOrder> orders = new ArrayList<>();
    /** Ended in bulk, with the event still to come. */
    final List<ReferenceOrder> untold = new ArrayList<>();
    SelfTradePrevention selfTradePrevention = SelfTradePrevention.NONE;
    DisconnectPolicy disconnectPolicy = DisconnectPolicy.KEEP;
    int account;
    long graceNs;
    ReferenceThrottle throttle;
    /** Beside which the session's own participant may set a narrower one. */
    ReferenceThrottle exchangesThrottle;
    final Map<Integer, ReferenceProtection> protections = new TreeMap<>();
    long protectionsTriggered;
    long graceDueNs = ReferenceInstrument.NEVER;
    long deadMansDueNs = ReferenceInstrument.NEVER;
    /** The due time that the switch was set or released to; 0 if it is not set. */
    long deadMansSetting;
    long lease;
    long leaseTimeoutNs;
    /** Whether it logged on or had a command decided since the newest term began. */
    boolean heardInTerm;
    /** The names that orders gave up last, the oldest first, and how many of them are kept (ID-3). */
    final Map<ClientId, ReferenceOrder> keptNames = new LinkedHashMap<>();
    int nameWindow;
    long connection;
    long lastCommandNumber;
    long lastEventNumber;
    long lastEventSequence;

    ReferenceSession(final int id, final int participant, final int window, final int roles) {
        this.id = id;
        this.participant = participant;
        this.window = window;
        this.roles = roles;
    }

    boolean hasAny(final int wanted) {
        return (roles & wanted) != 0;
    }

    ReferenceOrder byClientId(final ClientId clientId) {
        for (final ReferenceOrder order : orders) {
            if (order.clientId.equals(clientId)) {
                return order;
            }
        }
        return null;
    }

    boolean uses(final ClientId clientId) {
        return byClientId(clientId) != null || untold.stream().anyMatch(order -> order.clientId.equals(clientId));
    }

    void keepName(final ReferenceOrder order) {
        if (!order.quote) {
            keptNames.put(order.clientId, order);
            keepNames(nameWindow);
        }
    }

    void keepNames(final int most) {
        nameWindow = most;
        while (keptNames.size() > most) {
            keptNames.remove(keptNames.keySet().iterator().next());
        }
    }

    /** The order that a new one of that name would repeat; null: none. */
    ReferenceOrder repeatedBy(final ClientId name) {
        return nameWindow == 0 ? null : keptNames.getOrDefault(name, byClientId(name));
    }

    void remember(final long number, final Decided decision) {
        decided.put(number, decision);
        if (decided.size() > window) {
            decided.pollFirstEntry();
        }
    }

    /**
     * One decided command: its content, and the result as a repeat is told it.
     */
    record Decided(int template, byte[] content, long sequence, Reason result, long orderId) {
        boolean same(final CommandBytes command) {
            return template == command.template() && Arrays.equals(content, command.content());
        }
    }
}
