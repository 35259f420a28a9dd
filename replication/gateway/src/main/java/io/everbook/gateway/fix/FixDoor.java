package io.everbook.gateway.fix;

import io.everbook.api.JournalRecord;
import io.everbook.gateway.door.Door;
import io.everbook.gateway.door.Lobby;
import io.everbook.gateway.link.GatewayRemarks;
import io.everbook.gateway.venue.Decision;
import io.everbook.gateway.venue.LostRecords;
import io.everbook.gateway.venue.Market;
import io.everbook.gateway.venue.Symbol;
import io.everbook.protocol.InstrumentState;
import io.everbook.protocol.Side;
import io.everbook.protocol.StateReason;
import io.netty.channel.Channel;

import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;

/**
 * The door for FIX 4.4.
 */
public final class FixDoor implements Door, AutoCloseable {
    private final Set<Connection> connections = new LinkedHashSet<>();
    private final List<Connection> copies = new ArrayList<>();
    private final List<MarketData> watchers = new CopyOnWriteArrayList<>();
    private final Deque<Connection> awake = new ArrayDeque<>();
    private final Lobby lobby;
    private final FixSettings settings;
    private final MessageParser parser = new MessageParser();
    private final ThrottledLog log;
    private final Spool spool;
    private final Outboxes outboxes;
    private final Logons logons;
    private long copiedEnd;

    /** Keeps so many megabytes of messages in the directory. */
    public FixDoor(
        final Lobby lobby, final GatewayRemarks remarks, final FixSettings settings, final Path directory,
        final int spoolMb) {
        this.lobby = lobby;
        this.settings = settings;
        log = new ThrottledLog(lobby.messages(), System.nanoTime());
        spool = new Spool(directory, spoolMb);
        outboxes = new Outboxes(lobby.venue(), spool);
        logons = new Logons(lobby, settings, outboxes, remarks);
    }

    FixSettings settings() {
        return settings;
    }

    MessageParser parser() {
        return parser;
    }

    Logons logons() {
        return logons;
    }

    void complain(final String what) {
        log.warn(what);
    }

    @Override
    public void accept(final Channel channel) {
        final Connection connection = new Connection(this, channel);
        connections.add(connection);
        channel.pipeline().addLast(new Frames(), connection);
    }

    void onLoggedOn(final Connection connection) {
        if (connection.service() instanceof MarketData watcher) {
            watchers.add(watcher);
        } else if (connection.service() instanceof DropCopy) {
            copies.add(connection);
        }
    }

    void onClosed(final Connection connection) {
        connections.remove(connection);
        copies.remove(connection);
        watchers.removeIf(watcher -> watcher.connection == connection);
    }

    void wake(final Connection connection) {
        awake.addLast(connection);
    }

    @Override
    public int flush() {
        if (copiedEnd != spool.end()) {
            copiedEnd = spool.end();
            copies.forEach(Connection::wake);
        }
        final int count = awake.size();
        for (int left = count; left > 0; left--) {
            awake.removeFirst().flush();
        }
        return count;
    }

    @Override
    public void tick(final long nowNs) {
        log.tick(nowNs);
        for (final Connection connection : List.copyOf(connections)) {
            if (connection.key() != null && connection.isOpen() && !lobby.customers().holds(connection.key())) {
                connection.logOut("the key is revoked or has expired");
            }
            connection.tick(nowNs);
        }
    }

    @Override
    public void dismiss(final String reason) {
        List.copyOf(connections).forEach(Connection::close);
    }

    @Override
    public void onLoggedOut(final int participant) {
        connections.stream().filter(each -> each.key() != null && each.key().participant() == participant).toList()
            .forEach(connection -> connection.logOut("the operator has ended the participant's connections"));
    }

    @Override
    public void onDecision(final Decision decision) {
        outboxes.onDecision(decision);
    }

    @Override
    public void onRecord(final JournalRecord record) {
        outboxes.copies().onRecord(record);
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
        spool.sync();
    }

    @Override
    public void onLevel(
        final Market market, final Side side, final long price, final Market.Level level, final Market.Level before) {
        watchers.forEach(watcher -> watcher.onLevel(market, side, price, level, before));
    }

    @Override
    public void onTrade(final Market market, final Market.Trade trade) {
        watchers.forEach(watcher -> watcher.onTrade(market, trade));
    }

    @Override
    public void onState(final Symbol symbol, final InstrumentState state, final StateReason reason) {
        watchers.forEach(watcher -> watcher.onState(symbol, state, reason));
        for (final Connection connection : connections) {
            if (connection.service() instanceof OrderEntry trader) {
                trader.status().onState(symbol, state, reason);
            }
        }
    }

    @Override
    public void close() {
        spool.close();
    }
}
