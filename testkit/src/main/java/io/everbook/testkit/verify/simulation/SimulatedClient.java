package io.everbook.testkit.verify.simulation;

import io.everbook.api.Command;
import io.everbook.api.Epoch;
import io.everbook.api.EventListener;
import io.everbook.client.ClientConfig;
import io.everbook.client.ClientCounter;
import io.everbook.client.ClientObserver;
import io.everbook.client.ClientState;
import io.everbook.client.ExchangeClient;
import io.everbook.client.Loss;
import io.everbook.protocol.MessageHeaderDecoder;
import io.everbook.protocol.OrderExecutedDecoder;

import java.nio.ByteBuffer;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.LongStream;

/**
 * A trader that uses the production client. It keeps the responses that it received, except those that a {@link Loss}
 * has declared void.
 */
final class SimulatedClient implements EventListener, ClientObserver {
    static final int WINDOW = 8;

    /** Also its node in the network. */
    final int session;
    final ClientLink link;
    final ExchangeClient client;
    /** The sequence that decided each acknowledged command. */
    final NavigableMap<Long, Long> acknowledged = new TreeMap<>();
    /** The bytes of each fill, by event number. */
    final NavigableMap<Long, ByteBuffer> fills = new TreeMap<>();
    final Set<Long> lost = new TreeSet<>();
    int answeredAt = -1;
    int refusedAt = -1;
    String lastReason = "";

    private final World world;
    private final Customer customer;
    private long refusals;

    SimulatedClient(final World world, final int session) {
        this.world = world;
        this.session = session;
        link = new ClientLink(world, session);
        customer = new Customer(world, session);
        client = link.newClient(new ClientConfig().listener(this).observer(this).lossListener(this::onLoss));
    }

    void step() {
        world.network.deliver(session);
        final Command<?> command =
            client.state() == ClientState.LOGGED_ON ? customer.next(client.nextCommandNumber()) : null;
        if (command != null) {
            client.submit(command);
        }
        client.poll();
        if (refusals != client.counter(ClientCounter.LOWER_GENERATIONS_REFUSED)) {
            refusals = client.counter(ClientCounter.LOWER_GENERATIONS_REFUSED);
            refusedAt = world.tick;
        }
    }

    @Override
    public void onAnswered(final long commandNumber, final long sequence, final boolean replayed) {
        answeredAt = world.tick;
        world.checks.require(Violation.Check.EXACTLY_ONCE, acknowledged.put(commandNumber, sequence) == null,
            () -> this + " received two responses to command " + commandNumber);
    }

    @Override
    public void onOrderExecuted(final OrderExecutedDecoder event) {
        fills.put(event.header().eventNumber(), ByteBuffer.wrap(SimulatedService.bytes(event.buffer(),
            event.offset() - MessageHeaderDecoder.ENCODED_LENGTH,
            MessageHeaderDecoder.ENCODED_LENGTH + OrderExecutedDecoder.BLOCK_LENGTH)));
    }

    @Override
    public void onState(final ClientState from, final ClientState to, final String reason) {
        lastReason = reason;
        if (to == ClientState.LOGGED_ON) {
            world.trace(() -> this + " logs on in generation " + Epoch.generation(client.epoch()));
        } else if (to.isFinal()) {
            world.trace(() -> this + " " + to + ": " + reason);
            world.checks.onClientEnded(this, reason);
        }
    }

    @Override
    public String toString() {
        return "client" + session;
    }

    private void onLoss(final Loss loss) {
        world.trace(() -> this + " " + loss);
        world.checks.onLoss(this, loss);
        LongStream.rangeClosed(loss.firstCommand(), loss.lastCommand()).forEach(number -> {
            acknowledged.remove(number);
            lost.add(number);
        });
        acknowledged.entrySet().removeIf(each -> lost.contains(each.getKey()) && each.getValue() > loss.lastSequence());
        LongStream.rangeClosed(loss.firstEvent(), loss.lastEvent()).forEach(fills::remove);
    }
}
