package io.everbook.gateway.json;

import io.everbook.api.ParticipantKey;
import io.everbook.gateway.door.Door;
import io.everbook.gateway.door.Lobby;
import io.everbook.gateway.venue.Decision;
import io.everbook.gateway.venue.Market;
import io.everbook.protocol.Side;
import io.netty.channel.Channel;
import io.netty.handler.codec.http.websocketx.WebSocketCloseStatus;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * The door for JSON: HTTP and WebSocket on one port.
 */
public final class JsonDoor implements Door {
    private final Set<Peer<?>> peers = new LinkedHashSet<>();
    private final Deque<Socket> awake = new ArrayDeque<>();
    private final Lobby lobby;
    private final Streams streams;
    private final Api api;

    /** With the weight that an address may use in a minute, and the orders of a session in ten seconds; 0: any. */
    public JsonDoor(final Lobby lobby, final int weightLimit, final int orderLimit) {
        this.lobby = lobby;
        streams = new Streams(lobby.venue());
        api = new Api(lobby, streams, weightLimit, orderLimit);
    }

    Api api() {
        return api;
    }

    Streams streams() {
        return streams;
    }

    boolean holds(final ParticipantKey key) {
        return lobby.customers().holds(key);
    }

    void complain(final String what) {
        lobby.messages().accept(what);
    }

    void add(final Peer<?> peer) {
        peers.add(peer);
    }

    void remove(final Peer<?> peer) {
        peers.remove(peer);
    }

    void wake(final Socket socket) {
        awake.addLast(socket);
    }

    @Override
    public void accept(final Channel channel) {
        Http.accept(this, channel);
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
        List.copyOf(peers).forEach(peer -> peer.tick(nowNs));
    }

    @Override
    public void dismiss(final String reason) {
        List.copyOf(peers).forEach(peer -> peer.dismiss(reason));
    }

    @Override
    public void onLoggedOut(final int participant) {
        for (final Peer<?> peer : List.copyOf(peers)) {
            if (peer instanceof Socket socket && socket.isOf(participant)) {
                socket.end(WebSocketCloseStatus.POLICY_VIOLATION,
                    "the operator has ended the participant's connections");
            }
        }
    }

    @Override
    public void onDecision(final Decision decision) {
        streams.onDecision(decision);
    }

    @Override
    public void onLevel(
        final Market market, final Side side, final long price, final Market.Level level, final Market.Level before) {
        streams.onLevel(market, side, price, level, before);
    }

    @Override
    public void onTrade(final Market market, final Market.Trade trade) {
        streams.onTrade(market, trade);
    }
}
