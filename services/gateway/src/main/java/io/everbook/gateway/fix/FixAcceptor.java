package io.everbook.gateway.fix;

import io.everbook.api.JournalRecord;
import io.everbook.gateway.state.Decision;
import io.everbook.gateway.state.LostRecords;
import io.everbook.gateway.state.Market;
import io.everbook.gateway.state.Symbol;
import io.everbook.gateway.transport.GatewayContext;
import io.everbook.gateway.transport.KeyWatch;
import io.everbook.gateway.transport.ProtocolServer;
import io.everbook.gateway.transport.ThrottledLog;
import io.everbook.gateway.upstream.GatewayRemarks;
import io.everbook.protocol.InstrumentState;
import io.everbook.protocol.Side;
import io.everbook.protocol.StateReason;
import io.netty.channel.Channel;

import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ThreadLocalRandom;

/**
 * Accepts FIX 4.4 connections, and owns the outboxes and the resend store that they share. It runs on the gateway's
 * thread.
 */
public final class FixAcceptor implements ProtocolServer, AutoCloseable {
    private final Set<FixConnection> connections = new LinkedHashSet<>();
    private final List<FixConnection> copies = new ArrayList<>();
    private final List<MarketData> watchers = new CopyOnWriteArrayList<>();
    private final Deque<FixConnection> awake = new ArrayDeque<>();
    private final List<FixConnection> dueWatchers = new ArrayList<>();
    private final KeyWatch keys;
    private final FixSettings settings;
    private final MessageParser parser = new MessageParser();
    private final ThrottledLog log;
    private final ResendStore store;
    private final Outboxes outboxes;
    private final Logons logons;
    private final FixRequestMetrics metrics;
    private long copiedEnd;

    /** Creates an acceptor that stores up to {@code spoolMb} megabytes of messages in the directory. */
    public FixAcceptor(
        final GatewayContext gateway, final GatewayRemarks remarks, final FixSettings settings, final Path directory,
        final int spoolMb) {
        keys = new KeyWatch(key -> gateway.customers().holds(key));
        this.settings = settings;
        log = new ThrottledLog("FIX", gateway.messages(), System.nanoTime());
        store = new ResendStore(directory, spoolMb);
        outboxes = new Outboxes(gateway.exchange(), store);
        logons = new Logons(gateway, settings, outboxes, remarks);
        metrics = new FixRequestMetrics(gateway.metrics());
    }

    FixRequestMetrics metrics() {
        return metrics;
    }

    FixSettings settings() {
        return settings;
    }

    MessageParser parser() {
        return parser;
    }

    KeyWatch keys() {
        return keys;
    }

    Logons logons() {
        return logons;
    }

    void warn(final String what) {
        log.warn(what);
    }

    @Override
    public void accept(final Channel channel) {
        final FixConnection connection = new FixConnection(this, channel);
        connections.add(connection);
        channel.pipeline().addLast(new FixFrameDecoder(), connection);
    }

    void onLoggedOn(final FixConnection connection) {
        if (connection.service() instanceof MarketData watcher) {
            watchers.add(watcher);
        } else if (connection.service() instanceof DropCopy) {
            copies.add(connection);
        }
    }

    void onClosed(final FixConnection connection) {
        connections.remove(connection);
        keys.remove(connection);
        copies.remove(connection);
        watchers.removeIf(watcher -> watcher.connection == connection);
    }

    void wake(final FixConnection connection) {
        awake.addLast(connection);
    }

    @Override
    public int flush() {
        if (copiedEnd != store.end()) {
            copiedEnd = store.end();
            copies.forEach(FixConnection::wake);
        }
        final int count = awake.size();
        for (int left = count; left > 0; left--) {
            final FixConnection next = awake.removeFirst();
            if (next.service() instanceof MarketData) {
                dueWatchers.add(next);
            } else {
                next.flush();
            }
        }
        // Subscribers wake in the order of their logons, which must not decide who receives market data first.
        Collections.shuffle(dueWatchers, ThreadLocalRandom.current());
        dueWatchers.forEach(FixConnection::flush);
        dueWatchers.clear();
        return count;
    }

    @Override
    public void tick(final long nowNs) {
        log.tick(nowNs);
        keys.expire(System.currentTimeMillis());
        List.copyOf(connections).forEach(connection -> connection.tick(nowNs));
    }

    @Override
    public boolean drain() {
        List.copyOf(connections).forEach(FixConnection::drain);
        return connections.isEmpty();
    }

    @Override
    public void disconnect(final String reason) {
        List.copyOf(connections).forEach(FixConnection::close);
    }

    @Override
    public void onDecision(final Decision decision) {
        outboxes.onDecision(decision);
    }

    @Override
    public void onRecord(final JournalRecord record) {
        outboxes.copies().onRecord(record);
        keys.onRecord(record);
    }

    @Override
    public void onLoggedOut(final int participant) {
        keys.onLoggedOut(participant);
    }

    @Override
    public void onLoss(final LostRecords loss) {
        outboxes.onLoss(loss);
    }

    @Override
    public void onCaughtUp() {
        outboxes.onCaughtUp();
    }

    /** Makes the stored messages durable. May be called on any thread. */
    public void sync() {
        store.sync();
    }

    @Override
    public void onLevel(final Market market, final Side side, final Market.Level level, final boolean isNew) {
        watchers.forEach(watcher -> watcher.onLevel(market, side, level, isNew));
    }

    @Override
    public void onTrade(final Market market, final Market.Trade trade) {
        watchers.forEach(watcher -> watcher.onTrade(market, trade));
    }

    @Override
    public void onState(final Symbol symbol, final InstrumentState state, final StateReason reason) {
        watchers.forEach(watcher -> watcher.onState(symbol, state, reason));
        for (final FixConnection connection : connections) {
            if (connection.service() instanceof OrderEntry trader) {
                trader.status().onState(symbol, state, reason);
            }
        }
    }

    @Override
    public void close() {
        store.close();
    }
}
