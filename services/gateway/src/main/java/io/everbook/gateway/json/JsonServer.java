package io.everbook.gateway.json;

import io.everbook.api.JournalRecord;
import io.everbook.gateway.history.HistoryQueries;
import io.everbook.gateway.proxy.Cors;
import io.everbook.gateway.state.Decision;
import io.everbook.gateway.state.ExchangeView;
import io.everbook.gateway.state.LostRecords;
import io.everbook.gateway.state.Market;
import io.everbook.gateway.state.StatePart;
import io.everbook.gateway.state.Symbol;
import io.everbook.gateway.transport.Deadlines;
import io.everbook.gateway.transport.GatewayContext;
import io.everbook.gateway.transport.KeyWatch;
import io.everbook.gateway.transport.ProtocolServer;
import io.everbook.gateway.transport.RequestMetrics;
import io.everbook.protocol.Side;
import io.netty.channel.Channel;
import org.agrona.concurrent.SystemEpochNanoClock;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** The JSON endpoint, which serves HTTP and WebSocket on one port. It runs on the gateway's thread. */
public final class JsonServer implements ProtocolServer {
    private final Set<Peer<?>> peers = new LinkedHashSet<>();
    private final Deadlines<Peer<?>> timeouts = new Deadlines<>();
    private final Deque<WebSocketConnection> awake = new ArrayDeque<>();
    private final GatewayContext gateway;
    private final KeyWatch keys;
    private final Streams streams;
    private final OrderStatuses statuses;
    private final OrderLists lists;
    private final RecentNames names;
    private final UserStreams users;
    private final ListenKeys listenKeys;
    private final DisconnectWatch disconnects;
    private final Api api;
    private final SharedHandlers shared;
    private final Cors cors;
    private boolean isDrainAnnounced;

    /** Creates the endpoint. */
    public JsonServer(final GatewayContext gateway, final JsonSettings settings, final HistoryQueries queries) {
        this.gateway = gateway;
        cors = settings.cors();
        final ExchangeView exchange = gateway.exchange();
        keys = new KeyWatch(key -> gateway.customers().holds(key));
        streams = new Streams(exchange);
        statuses = new OrderStatuses(exchange);
        lists = new OrderLists(exchange);
        names = new RecentNames(statuses, RecentNames.SESSION_MAX,
            RecentNames.totalMax(Runtime.getRuntime().maxMemory()), SystemEpochNanoClock.INSTANCE, System::nanoTime);
        exchange.checkpointed(
            new StatePart<>("json.names", RecentNames.State.class, names::capture, names::restore, state -> { }));
        final OrderJsonEncoder encoder = new OrderJsonEncoder(exchange, statuses);
        final OrderChecks checks = new OrderChecks(gateway, names, lists, encoder);
        users = new UserStreams(exchange, encoder, keys);
        final HistoryReplies replies = new HistoryReplies(queries);
        final HistoryApi history = new HistoryApi(gateway, replies, statuses);
        disconnects = new DisconnectWatch(gateway, keys);
        final TradingApi trading = new TradingApi(gateway, checks, lists, encoder, disconnects);
        final AccountApi account = new AccountApi(gateway, checks, lists, encoder, history);
        api = new Api(gateway, trading, account, users, settings);
        api.addProtections(new ProtectionApi(gateway), disconnects);
        api.addHistory(history, new MarketHistoryApi(exchange, replies));
        listenKeys = new ListenKeys(gateway, users);
        api.addListenKeys(listenKeys);
        shared = new SharedHandlers(api, trading, account, history, encoder, users);
    }

    /** {@return the means to add further routes} */
    public SharedHandlers shared() {
        return shared;
    }

    UserStreams users() {
        return users;
    }

    ListenKeys listenKeys() {
        return listenKeys;
    }

    Api api() {
        return api;
    }

    RequestMetrics metrics() {
        return gateway.metrics();
    }

    Cors cors() {
        return cors;
    }

    boolean isDrainAnnounced() {
        return isDrainAnnounced;
    }

    /** Returns why a load balancer should send no customers here, or null. */
    String unhealthy() {
        return isDrainAnnounced ? DRAINING : gateway.notReady().get();
    }

    Streams streams() {
        return streams;
    }

    KeyWatch keys() {
        return keys;
    }

    void warn(final String what) {
        gateway.messages().accept(what);
    }

    void add(final Peer<?> peer) {
        peers.add(peer);
        timeouts.set(peer, peer.nextTickNs(System.nanoTime()));
    }

    void remove(final Peer<?> peer) {
        peers.remove(peer);
        timeouts.remove(peer);
    }

    void wake(final WebSocketConnection socket) {
        awake.addLast(socket);
    }

    @Override
    public void accept(final Channel channel) {
        HttpConnection.accept(this, channel);
    }

    @Override
    public int flush() {
        streams.flush();
        final int count = awake.size();
        while (!awake.isEmpty()) {
            awake.removeFirst().flush();
        }
        return count;
    }

    @Override
    public void tick(final long nowNs) {
        streams.tick();
        keys.expire(System.currentTimeMillis());
        users.tick(nowNs);
        disconnects.tick(nowNs);
        for (final Peer<?> peer : timeouts.takeDue(nowNs)) {
            peer.tick(nowNs);
            if (peers.contains(peer)) {
                timeouts.set(peer, peer.nextTickNs(nowNs));
            }
        }
    }

    @Override
    public void announceDrain() {
        isDrainAnnounced = true;
    }

    @Override
    public boolean drain() {
        List.copyOf(peers).forEach(Peer::drain);
        return peers.isEmpty();
    }

    @Override
    public void disconnect(final String reason) {
        List.copyOf(peers).forEach(peer -> peer.disconnect(reason));
    }

    /** Stops the threads that deliver market data. The gateway's event loop must still accept tasks. */
    public void close() {
        streams.close();
    }

    @Override
    public void onDecision(final Decision decision) {
        streams.onDecision(decision);
        statuses.onDecision(decision);
        names.onDecision(decision);
        users.onDecision(decision, lists.onDecision(decision));
    }

    @Override
    public void onRecord(final JournalRecord record) {
        users.onRecord(record);
        keys.onRecord(record);
    }

    @Override
    public void onLoggedOut(final int participant) {
        keys.onLoggedOut(participant);
    }

    @Override
    public void onCaughtUp() {
        lists.onCaughtUp();
    }

    @Override
    public void onLoss(final LostRecords loss) {
        users.onLoss();
    }

    @Override
    public void onLevel(final Market market, final Side side, final Market.Level level, final boolean isNew) {
        streams.onLevel(market, side, level, isNew);
    }

    @Override
    public void onTrade(final Market market, final Market.Trade trade) {
        streams.onTrade(market, trade);
    }

    @Override
    public void onSymbol(final Symbol symbol) {
        streams.onSymbol(symbol);
    }
}
