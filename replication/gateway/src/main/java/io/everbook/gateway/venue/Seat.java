package io.everbook.gateway.venue;

import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * A session's live orders, and its last ended orders and trades.
 */
public final class Seat {
    /** As many ended orders as the engine's window of ids keeps for a gateway's session, and as many trades. */
    public static final int KEPT = 1_024;

    private final Map<Long, Order> live = new LinkedHashMap<>();
    private final Map<Long, Order> ended = new LinkedHashMap<>();
    private final Map<String, Long> names = new HashMap<>();
    private final Deque<Execution> trades = new ArrayDeque<>();
    private final int participant;
    private long lastEvent = -1;

    Seat(final int participant) {
        this.participant = participant;
    }

    /** {@return whose it is} */
    public int participant() {
        return participant;
    }

    /** {@return the number of its last event; -1 if that is older than the journal} */
    public long lastEvent() {
        return lastEvent;
    }

    /** {@return null if there is none, or it is forgotten} */
    public Order order(final long id) {
        final Order order = live.get(id);
        return order == null ? ended.get(id) : order;
    }

    /** {@return the newest of that name; null if there is none, or it is forgotten} */
    public Order order(final String name) {
        final Long id = names.get(name);
        return id == null ? null : order(id);
    }

    /** {@return a view, in the order of their entry} */
    public Collection<Order> liveOrders() {
        return live.values();
    }

    /** {@return a view, in the order of their ends} */
    public Collection<Order> endedOrders() {
        return ended.values();
    }

    /** {@return a view, the oldest first} */
    public Collection<Execution> trades() {
        return trades;
    }

    void lastEvent(final long number) {
        lastEvent = number;
    }

    void keep(final Order order) {
        final Order before = order.isLive() ? live.put(order.id(), order) : live.remove(order.id());
        if (before == null || !before.terms().name().equals(order.terms().name())) {
            forgetName(before);
            names.put(order.terms().name(), order.id());
        }
        if (!order.isLive() && ended.put(order.id(), order) == null && ended.size() > KEPT) {
            final Iterator<Order> oldest = ended.values().iterator();
            forgetName(oldest.next());
            oldest.remove();
        }
    }

    /** An order that is forgotten stays so. */
    void correct(final Order order) {
        (order.isLive() ? live : ended).replace(order.id(), order);
    }

    private void forgetName(final Order order) {
        if (order != null) {
            names.remove(order.terms().name(), order.id());
        }
    }

    void traded(final Execution trade) {
        if (trades.size() == KEPT) {
            trades.removeFirst();
        }
        trades.addLast(trade);
    }

    /** Takes a busted trade out, or gives it its corrected price; tells its execution id, 0 if it is forgotten. */
    long bust(final long orderId, final long tradeId, final long correctedPrice) {
        long executionId = 0;
        for (int left = trades.size(); left > 0; left--) {
            final Execution trade = trades.removeFirst();
            final Fill fill = trade.fill();
            if (trade.order().id() != orderId || fill.tradeId() != tradeId) {
                trades.addLast(trade);
                continue;
            }
            executionId = trade.id();
            if (correctedPrice != OrderTerms.NONE) {
                trades.addLast(new Execution(trade.id(), trade.kind(), trade.order(), trade.before(),
                    new Fill(trade.id(), tradeId, correctedPrice, fill.quantity(), fill.liquidity(), fill.fee()),
                    false));
            }
        }
        return executionId;
    }
}
