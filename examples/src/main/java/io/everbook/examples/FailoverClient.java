package io.everbook.examples;

import io.aeron.driver.MediaDriver;
import io.aeron.driver.ThreadingMode;
import io.everbook.api.Command;
import io.everbook.api.DefineInstrument;
import io.everbook.api.DefineSession;
import io.everbook.api.EventListener;
import io.everbook.api.NewOrder;
import io.everbook.client.ClientConfig;
import io.everbook.client.ClientState;
import io.everbook.client.ExchangeClient;
import io.everbook.protocol.Reason;
import io.everbook.protocol.Side;
import org.agrona.concurrent.BackoffIdleStrategy;
import org.agrona.concurrent.IdleStrategy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/** Sends ten orders a second to a replicated exchange, and continues when the leader fails. */
public final class FailoverClient implements EventListener, AutoCloseable {
    private static final long ORDER_INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(100);
    private static final long TIMEOUT_NS = TimeUnit.SECONDS.toNanos(60);

    private final IdleStrategy idle = new BackoffIdleStrategy();
    private final ExchangeClient client;
    private final int session;
    private int leader = -1;

    private FailoverClient(String members, String localAddress, String secret, int session, MediaDriver driver) {
        this.session = session;
        client = new ExchangeClient(new ClientConfig()
            .members(members)
            .localAddress(localAddress)
            .aeronDirectory(driver.aeronDirectoryName())
            .participant(1).secret(secret).session(session)
            .resumeFromEvent(ClientConfig.NEW_EVENTS)
            .listener(this));
    }

    /** The arguments are cluster.members, this host's IP address, the operator's key file and the number of orders. */
    public static void main(String[] args) throws IOException {
        String secret = Files.readString(Path.of(args[2])).strip().split(":", 2)[1];
        MediaDriver.Context media = new MediaDriver.Context().threadingMode(ThreadingMode.SHARED);
        try (MediaDriver driver = MediaDriver.launchEmbedded(media.dirDeleteOnShutdown(true))) {
            try (FailoverClient operator = new FailoverClient(args[0], args[1], secret, 1, driver)) {
                operator.defineMarket();
            }
            try (FailoverClient trader = new FailoverClient(args[0], args[1], secret, 2, driver)) {
                trader.trade(Integer.parseInt(args[3]));
            }
        }
    }

    /** On a second run the exchange rejects both commands, because the session and the instrument already exist. */
    private void defineMarket() {
        submit(new DefineSession().newSession(2).participant(1));
        submit(new DefineInstrument().instrument(7).tickSize(5).lotSize(10));
        pollUntil(() -> client.unanswered() == 0);
    }

    private void trade(int orders) {
        pollUntil(() -> client.state() == ClientState.LOGGED_ON);
        for (int i = 0; i < orders; i++) {
            submit(new NewOrder().instrument(7).clientOrderId(0, client.nextCommandNumber())
                .side(i % 2 == 0 ? Side.SELL : Side.BUY).limit(10_005).quantity(10));
            long sentNs = System.nanoTime();
            pollUntil(() -> System.nanoTime() - sentNs >= ORDER_INTERVAL_NS);
        }
        pollUntil(() -> client.unanswered() == 0);
    }

    /** A negative result means that the client did not take the command, so it is safe to try again. */
    private void submit(Command<?> command) {
        pollUntil(() -> client.submit(command) > 0);
    }

    /** Polling delivers events, finds a new leader and resends the commands that the old leader did not commit. */
    private void pollUntil(BooleanSupplier done) {
        long startNs = System.nanoTime();
        while (!done.getAsBoolean()) {
            if (client.state().isFinal() || System.nanoTime() - startNs > TIMEOUT_NS) {
                throw new IllegalStateException("giving up in state " + client.state());
            }
            idle.idle(client.poll());
            if (client.state() == ClientState.LOGGED_ON && client.leader() != leader) {
                leader = client.leader();
                System.out.println("the leader is site " + leader);
            }
        }
    }

    @Override
    public void onCommandDecided(long number, Reason reason, long sequence) {
        System.out.println("session " + session + ", command " + number + ": " + reason + " at sequence " + sequence);
    }

    @Override
    public void close() {
        client.close();
    }
}
