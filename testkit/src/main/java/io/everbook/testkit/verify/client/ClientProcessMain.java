package io.everbook.testkit.verify.client;

import io.everbook.api.EventListener;
import io.everbook.api.NewOrder;
import io.everbook.client.ClientConfig;
import io.everbook.client.ClientState;
import io.everbook.client.ExchangeClient;
import io.everbook.protocol.CommandRejectedDecoder;
import io.everbook.protocol.OrderAcceptedDecoder;
import io.everbook.protocol.Side;

import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/** The main class of a {@link ClientProcess}. It uses only APIs that exist in the first release. */
public final class ClientProcessMain implements EventListener {
    private static final long INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(20);
    private static final long POLL_NS = TimeUnit.MILLISECONDS.toNanos(2);
    private static final int WINDOW = 64;

    private long sent;
    private long accepted;
    private long strays;
    private volatile boolean isToEnd;

    private ClientProcessMain() {
    }

    /**
     * Trades until standard input has a line or is closed, and then prints the counts.
     *
     * @param args the members, this machine's address, the media driver's directory, a participant and its secret.
     * @throws URISyntaxException never.
     */
    public static void main(final String[] args) throws URISyntaxException {
        final ClientProcessMain guest = new ClientProcessMain();
        new Thread(guest::listen, "control").start();
        try (ExchangeClient client = new ExchangeClient(new ClientConfig().members(args[0]).localAddress(args[1])
            .aeronDirectory(args[2]).participant(Integer.parseInt(args[3])).secret(args[4])
                .session(ClientProcess.SESSION)
            .window(WINDOW).listener(guest))) {
            guest.trade(client);
        }
        System.out.println(guest.sent + " " + guest.accepted + " " + guest.strays + " "
            + Path.of(ExchangeClient.class.getProtectionDomain().getCodeSource().getLocation().toURI()));
    }

    @Override
    public void onOrderAccepted(final OrderAcceptedDecoder event) {
        if (event.commandNumber() == accepted + 1) {
            if (++accepted == 1) {
                System.out.println("TRADING");
            }
        } else {
            strays++;
        }
    }

    @Override
    public void onCommandRejected(final CommandRejectedDecoder event) {
        strays++;
    }

    private void trade(final ExchangeClient client) {
        for (long dueNs = System.nanoTime(); !isToEnd || client.unanswered() > 0; LockSupport.parkNanos(POLL_NS)) {
            client.poll();
            if (!isToEnd && System.nanoTime() - dueNs >= 0 && client.state() == ClientState.LOGGED_ON
                && client.submit(next()) > 0) {
                sent++;
                dueNs = System.nanoTime() + INTERVAL_NS;
            }
        }
    }

    private NewOrder next() {
        return new NewOrder().instrument(ClientProcess.INSTRUMENT).clientOrderId(0, sent + 1)
            .side(sent % 2 == 0 ? Side.BUY : Side.SELL).limit(1).quantity(1);
    }

    /** If the parent process has exited, the counts are no longer needed. */
    private void listen() {
        try {
            isToEnd = System.in.read() >= 0;
        } catch (final IOException e) {
            System.err.println("control: " + e);
        }
        if (!isToEnd) {
            Runtime.getRuntime().halt(0);
        }
    }
}
