package io.everbook.testkit.verify.simulation;

import io.aeron.Publication;
import io.everbook.client.ClientConfig;
import io.everbook.client.ClientTimeouts;
import io.everbook.client.ExchangeClient;
import io.everbook.client.link.ClusterLink;
import io.everbook.site.generation.Generation;
import io.everbook.site.protocol.Beacon;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import java.util.ArrayDeque;
import java.util.Queue;
import java.util.function.Predicate;

/** A client's connection to whichever simulated site leads. */
final class ClientLink implements ClusterLink {
    private static final int LEADER_TIMEOUT_TICKS = 10;

    /** Also the client's session. */
    final int node;

    private final World world;
    private final Queue<byte[]> received = new ArrayDeque<>();
    private SimulatedProcess leader;
    private Generation generation;
    private int term;
    private long connection;
    private int attempts;
    private int ledAt;
    private int shunned = Beacon.NONE;
    private boolean isWanted;

    ClientLink(final World world, final int node) {
        this.world = world;
        this.node = node;
    }

    /** Creates a production client on this link, from a configuration that has only its listeners. */
    ExchangeClient newClient(final ClientConfig config) {
        config.member(0, "127.0.0.1:1", "127.0.0.1:2").session(node).participant(Market.PARTICIPANT)
            .secret("simulated").window(SimulatedClient.WINDOW).heldEventsLength(4_096)
            .aeronDirectory("unused").nanoClock(world::nowNs).epochClock(world::nowNs)
            .timeouts(new ClientTimeouts().logonTimeoutNs(6 * World.TICK_NS).answerTimeoutNs(8 * World.TICK_NS));
        return new ExchangeClient(config.conclude(), this, new ReplayLink(world, node));
    }

    /** A new generation has a new log, and so cannot send on a connection that its engine has yet to close. */
    long connectionIn(final Generation of) {
        return of.equals(generation) ? connection : 0;
    }

    void receive(final long to, final byte[] message) {
        if (to == connection) {
            received.add(message);
        }
    }

    @Override
    public void connect() {
        isWanted = true;
    }

    @Override
    public int poll(final Listener listener) {
        while (!received.isEmpty()) {
            final byte[] message = received.remove();
            listener.onMessage(new UnsafeBuffer(message), 0, message.length);
        }
        if (isWanted) {
            attempt(listener);
        } else if (hasLeader()) {
            ledAt = world.tick;
        } else if (connection != 0) {
            if (find(site -> site.shared.generation().equals(generation) && site.journal.engine().isOpen(connection))) {
                listener.onNewLeader(leader.id, term);
            } else if (world.tick - ledAt > LEADER_TIMEOUT_TICKS) {
                disconnect();
                listener.onLost("no leader");
            }
        }
        return 0;
    }

    @Override
    public long offer(final DirectBuffer buffer, final int offset, final int length) {
        if (!hasLeader()) {
            return Publication.NOT_CONNECTED;
        }
        final byte[] message = SimulatedService.bytes(buffer, offset, length);
        final long from = connection;
        final SimulatedProcess to = leader;
        world.network.send(node, to.id, () -> to.log.append(LogEntry.Kind.MESSAGE, from, message));
        return length;
    }

    @Override
    public void keepAlive() {
        // A simulated connection ends only when its client opens the next one.
    }

    @Override
    public boolean hasLeader() {
        return connection != 0 && leader.machine.process == leader && leader.log.leads() && leader.disk.term == term
            && leader.shared.generation() == generation;
    }

    @Override
    public void shun(final int site) {
        shunned = site;
    }

    @Override
    public void disconnect() {
        isWanted = false;
        connection = 0;
        received.clear();
    }

    @Override
    public void close() {
        disconnect();
    }

    private void attempt(final Listener listener) {
        isWanted = false;
        if (find(site -> site.id != shunned)) {
            connection = (long) ++attempts * World.NODES + node;
            leader.log.append(LogEntry.Kind.CONNECT, connection, null);
            listener.onConnected(connection, leader.id, term);
        } else {
            listener.onConnectFailed("no leader");
        }
        shunned = Beacon.NONE;
    }

    private boolean find(final Predicate<SimulatedProcess> condition) {
        for (int i = 0; i < World.SITES; i++) {
            final SimulatedProcess site = world.machines.get((i + world.tick) % World.SITES).process;
            if (site != null && site.isServing() && world.tick >= site.machine.stalledUntil
                && world.network.connects(node, site.id) && condition.test(site)) {
                leader = site;
                generation = site.shared.generation();
                term = site.disk.term;
                ledAt = world.tick;
                return true;
            }
        }
        return false;
    }
}
