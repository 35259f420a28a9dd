package io.everbook.gateway.state;

import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.IntFunction;
import java.util.function.UnaryOperator;

/**
 * Caches a session's live orders, and its most recent closed orders and trades, for reports and queries. It is used
 * only by the gateway's thread.
 */
public final class SessionOrderCache {
    /** How many closed orders, earlier names and trades are kept. The engine keeps as many client order ids. */
    public static final int KEPT = 1_024;

    private final Map<Long, Order> live = new LinkedHashMap<>();
    private final ClosedOrders ended = new ClosedOrders();
    /** The names of live orders. */
    private final Map<UUID, Alias> names = new HashMap<>();
    private final Map<UUID, Alias> earlierNames = new LinkedHashMap<>();
    private final Map<UUID, Alias> requestNames = new LinkedHashMap<>();
    private final Deque<Execution> trades = new ArrayDeque<>();
    private final int participant;
    private final boolean keepsHistory;
    private long lastEvent = -1;
    private boolean hasForgotten;
    private String massCancel = "";
    private long massCancelled;
    private long evictedTradeNs;
    /** Stands for its time, which would cost each trade two cache misses to read. */
    private Execution evictedTrade;
    private long lastTradeId;
    /** Whether an order counts as closed only because its quantity was not known. It may close again. */
    private boolean hasPlaceholder;
    private Instructions lastInstructions;

    /** A client order id and the order that has or had it. */
    public record Alias(UUID clientId, long orderId) {
    }

    /** What a checkpoint holds of a session. */
    public record State(
        int participant, long lastEvent, boolean hasForgotten, List<Order> live, List<Order> ended, List<Alias> names,
        List<Alias> earlierNames, List<Alias> requestNames, List<Execution> trades, String massCancel,
        long massCancelled, long evictedTradeNs) {

        /** Whether the number of the last event is the whole state. Names come only with orders. */
        boolean isUnused() {
            return live.isEmpty() && ended.isEmpty() && trades.isEmpty() && !hasForgotten && massCancelled == 0;
        }
    }

    SessionOrderCache(final int participant, final boolean keepsHistory) {
        this.keepsHistory = keepsHistory;
        this.participant = participant;
    }

    /** {@return the participant that owns the session} */
    public int participant() {
        return participant;
    }

    /** {@return the number of its last event; -1 if that is older than the journal} */
    public long lastEvent() {
        return lastEvent;
    }

    /** {@return the order with this id, or null if there is none or it has been evicted} */
    public Order order(final long id) {
        final Order order = live.get(id);
        final int closed = order == null && id != 0 ? ended.indexOfId(id) : -1;
        return closed < 0 ? order : ended.get(closed);
    }

    /** {@return the newest order that has this name, or had it before an amend; null if none is known} */
    public Order order(final String name) {
        return name == null ? null : order(ClientIds.of(name));
    }

    /** {@return the newest order that has or had this client order id; null if none is known} */
    public Order order(final UUID clientId) {
        final Alias current = names.get(clientId);
        final int closed = current == null ? ended.indexOfName(clientId, ended.size()) : -1;
        if (closed >= 0) {
            return live.getOrDefault(ended.get(closed).id(), ended.get(closed));
        }
        final Alias alias = current == null ? earlierNames.get(clientId) : current;
        return alias == null ? null : order(alias.orderId());
    }

    /**
     * Finds the order that a FIX request means: by its name, else by its id, else by the ClOrdID of an earlier cancel
     * or rejected replace. Returns null if none is known.
     */
    public Order named(final long id, final String name) {
        final Order byName = order(name);
        final Order byId = order(id);
        if (byId != null && (byName == null || byId.terms().hasName(name))) {
            return byId;
        }
        final Alias request = byName != null || id != 0 || name == null ? null : requestNames.get(ClientIds.of(name));
        return request == null ? byName : order(request.orderId());
    }

    /** Whether an id is given, and the name belongs to another order. */
    public boolean contradicts(final long id, final String name) {
        final Order order = named(id, name);
        return id != 0 && order != null && order.id() != id;
    }

    /** {@return how many orders the unfinished FIX mass cancel has cancelled, through any gateway} */
    public long massCancelled() {
        return massCancelled;
    }

    /** Whether an order that was entered at this time may have ended before all that are still kept. */
    public boolean mayHaveForgotten(final long enteredNs) {
        return ended.size() == KEPT && enteredNs <= ended.get(0).changedNs();
    }

    /** Whether an order or a name that is not found may nevertheless have existed. */
    public boolean hasForgotten() {
        return hasForgotten;
    }

    /** {@return a view of the live orders, in the order of entry} */
    public Collection<Order> liveOrders() {
        return live.values();
    }

    /** {@return a view of the closed orders, in the order of closing} */
    public Collection<Order> endedOrders() {
        return ended;
    }

    /** {@return a view of the trades, oldest first} */
    public Collection<Execution> trades() {
        return trades;
    }

    /** {@return the time of the newest trade that is no longer kept, or 0} */
    public long evictedTradeNs() {
        return evictedTrade == null ? evictedTradeNs : evictedTrade.order().changedNs();
    }

    void restoreUnused(final long lastEventNumber) {
        lastEvent = lastEventNumber;
    }

    State save() {
        final Map<UUID, Alias> all = new HashMap<>(names);
        for (int i = ended.size() - 1; i >= 0; i--) {
            if (ended.isNamed(i)) {
                final Alias alias = aliasOf(ended.get(i));
                all.putIfAbsent(alias.clientId(), alias);
            }
        }
        return new State(participant, lastEvent, hasForgotten, List.copyOf(live.values()), List.copyOf(ended),
            List.copyOf(all.values()), List.copyOf(earlierNames.values()), List.copyOf(requestNames.values()),
            List.copyOf(trades), massCancel, massCancelled, evictedTradeNs());
    }

    void restore(final State state) {
        lastEvent = state.lastEvent();
        hasForgotten = state.hasForgotten();
        massCancel = state.massCancel();
        massCancelled = state.massCancelled();
        ended.clear();
        List.of(live, names, earlierNames, requestNames).forEach(Map::clear);
        state.live().forEach(order -> live.put(order.id(), order));
        if (!keepsHistory) {
            return;
        }
        state.names().forEach(alias -> names.put(alias.clientId(), alias));
        state.ended().forEach(order ->
            close(order, !live.containsKey(order.id()) && removeName(order), false));
        state.earlierNames().forEach(alias -> earlierNames.put(alias.clientId(), alias));
        state.requestNames().forEach(alias -> requestNames.put(alias.clientId(), alias));
        trades.clear();
        trades.addAll(state.trades());
        lastTradeId = trades.isEmpty() ? 0 : trades.getLast().id();
        evictedTrade = null;
        // An older checkpoint lacks this time.
        evictedTradeNs = state.evictedTradeNs() == 0 && trades.size() == KEPT ? trades.getFirst().order().changedNs()
            : state.evictedTradeNs();
    }

    /** A gap in the numbers means that some of the session's records were not read. */
    void lastEvent(final long number) {
        hasForgotten |= number > Math.max(lastEvent, 0) + 1;
        lastEvent = number;
    }

    void keep(final Order order) {
        final Order before = order.isLive() ? live.put(order.id(), order) : live.remove(order.id());
        final UUID clientId = order.terms().clientId();
        final boolean isRenamed = keepsHistory && before != null && !before.terms().clientId().equals(clientId);
        if (isRenamed) {
            if (removeName(before)) {
                ended.removeName(before.terms().clientId());
            }
            remember(earlierNames, aliasOf(before));
        }
        if (keepsHistory && before == null || isRenamed) {
            names.put(clientId, aliasOf(order));
        }
        if (!order.isLive()) {
            close(order, removeName(order), before == null || hasPlaceholder);
        }
    }

    private void close(final Order order, final boolean isNamed, final boolean mayBeKept) {
        final int index = mayBeKept ? ended.indexOfId(order.id()) : -1;
        if (index < 0) {
            hasForgotten |= ended.append(order, isNamed);
        } else {
            ended.put(index, order, isNamed);
        }
        hasPlaceholder |= order.ended() == null && order.executed() == 0;
    }

    /** Returns an equal object that earlier orders have too, if there is one. */
    Instructions shared(final Instructions instructions) {
        if (!instructions.equals(lastInstructions)) {
            lastInstructions = instructions;
        }
        return lastInstructions;
    }

    /** Gives the orders the current names of their instruments. The function returns null for no change. */
    void rename(final IntFunction<Symbol> symbols) {
        final UnaryOperator<Order> renamed = order -> order.withNamesOf(symbols.apply(order.symbol().id()));
        live.replaceAll((id, order) -> renamed.apply(order));
        ended.replaceAll(renamed);
        for (int left = trades.size(); left > 0; left--) {
            final Execution trade = trades.removeFirst();
            trades.addLast(new Execution(trade.id(), trade.kind(), renamed.apply(trade.order()), trade.before(),
                trade.fill(), trade.isAnswer()));
        }
    }

    /** Updates an order, unless it has been evicted. */
    void correct(final Order order) {
        final int closed = order.isLive() ? -1 : ended.indexOfId(order.id());
        if (closed >= 0) {
            ended.set(closed, order);
        } else if (order.isLive()) {
            live.replace(order.id(), order);
        }
    }

    void massCancelled(final String request, final int count) {
        massCancelled = (request.equals(massCancel) ? massCancelled : 0) + count;
        massCancel = request;
    }

    /** Counts another order for the unfinished FIX mass cancel, if there is one. */
    void massCancelledLater() {
        massCancelled += "".equals(massCancel) ? 0 : 1;
    }

    /** Remembers the ClOrdID of a cancel or replace, unless it has become the name of an order. */
    void requested(final String name, final Order order) {
        if (keepsHistory && name != null && order != null && order(name) == null) {
            remember(requestNames, new Alias(ClientIds.of(name), order.id()));
        }
    }

    private void remember(final Map<UUID, Alias> aliases, final Alias alias) {
        aliases.remove(alias.clientId());
        aliases.put(alias.clientId(), alias);
        if (aliases.size() > KEPT) {
            hasForgotten = true;
            aliases.remove(aliases.keySet().iterator().next());
        }
    }

    /** Returns whether the name still led to this order. */
    private boolean removeName(final Order order) {
        return names.remove(order.terms().clientId(), aliasOf(order));
    }

    private static Alias aliasOf(final Order order) {
        return new Alias(order.terms().clientId(), order.id());
    }

    void forgetClosed() {
        if (!hasPlaceholder) {
            ended.clear();
        }
    }

    void traded(final Execution trade) {
        if (!keepsHistory) {
            return;
        }
        if (trades.size() == KEPT) {
            evictedTrade = trades.removeFirst();
        }
        if (trade.id() >= lastTradeId) {
            lastTradeId = trade.id();
            trades.addLast(trade);
            return;
        }
        // Forwarded fills are added after the session's own fills of the same record.
        final Deque<Execution> later = new ArrayDeque<>(0);
        while (!trades.isEmpty() && trades.getLast().id() > trade.id()) {
            later.addFirst(trades.removeLast());
        }
        trades.addLast(trade);
        trades.addAll(later);
    }

    /** Removes a busted trade or corrects its price. Returns the id of its last report; 0 if it is forgotten. */
    long bust(final long orderId, final long tradeId, final long correctedPrice, final long reportId) {
        long executionId = 0;
        for (int left = trades.size(); left > 0; left--) {
            final Execution trade = trades.removeFirst();
            final Fill fill = trade.fill();
            if (trade.order().id() != orderId || fill.tradeId() != tradeId) {
                trades.addLast(trade);
                continue;
            }
            executionId = fill.executionId();
            if (correctedPrice != OrderTerms.NONE) {
                trades.addLast(new Execution(trade.id(), trade.kind(), trade.order(), trade.before(),
                    new Fill(reportId, tradeId, correctedPrice, fill.quantity(), fill.liquidity(), fill.fee(),
                        fill.isFeeInBase(), fill.profit()),
                    false));
            }
        }
        return executionId;
    }
}
