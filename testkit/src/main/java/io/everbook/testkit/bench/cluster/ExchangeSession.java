package io.everbook.testkit.bench.cluster;

import io.everbook.api.Command;
import io.everbook.api.EventListener;
import io.everbook.api.EverbookException;
import io.everbook.client.ClientConfig;
import io.everbook.client.ClientCounter;
import io.everbook.client.ClientObserver;
import io.everbook.client.ClientState;
import io.everbook.client.ExchangeClient;
import io.everbook.protocol.CommandRefusedDecoder;
import io.everbook.protocol.Reason;

import java.util.function.Consumer;
import java.util.function.Supplier;

/** Sends a flow through an {@link ExchangeClient} with batching. The loss of the leader ends the measurement. */
final class ExchangeSession implements LoadSession, EventListener, ClientObserver {
    private final ExchangeClient client;
    private final Supplier<Command<?>> flow;
    private final Consumer<Reason> onReject;
    private Command<?> next;
    private long answered;
    private EverbookException failure;

    /** Starts to connect. The configuration supplies the sites, the media driver, the session and the credentials. */
    ExchangeSession(final ClientConfig config, final Supplier<Command<?>> flow, final Consumer<Reason> onReject) {
        this.flow = flow;
        this.onReject = onReject;
        client = new ExchangeClient(config.window(WINDOW).batching(true).resumeFromEvent(ClientConfig.NEW_EVENTS)
            .listener(this).observer(this));
    }

    @Override
    public boolean isReady() {
        return client.state() == ClientState.LOGGED_ON;
    }

    @Override
    public boolean submit() {
        final Command<?> command = next == null ? flow.get() : next;
        next = client.submit(command) > 0 ? null : command;
        return next == null;
    }

    @Override
    public int poll() {
        final int work = client.poll();
        if (failure != null) {
            throw failure;
        }
        return work;
    }

    @Override
    public long answered() {
        return answered;
    }

    @Override
    public long counter(final ClientCounter counter) {
        return client.counter(counter);
    }

    @Override
    public void onCommandDecided(final long commandNumber, final Reason reason, final long sequence) {
        answered++;
        if (reason != Reason.NONE) {
            onReject.accept(reason);
        }
    }

    @Override
    public void onCommandRefused(final CommandRefusedDecoder event) {
        failure = new EverbookException("session " + client.session() + " was refused: " + event.reason());
    }

    @Override
    public void onState(final ClientState from, final ClientState to, final String reason) {
        if (to.isFinal()) {
            failure = new EverbookException("session " + client.session() + " has ended: " + reason);
        } else if (from == ClientState.LOGGED_ON) {
            failure = new ElectionException(reason);
        }
    }

    @Override
    public void close() {
        client.close();
    }
}
