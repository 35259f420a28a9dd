package io.everbook.client;

import io.everbook.api.EventListener;
import io.everbook.api.NewOrder;
import io.everbook.jmh.Defaults;
import io.everbook.protocol.Side;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.Level;
import org.openjdk.jmh.annotations.Setup;

/**
 * Measures how many orders per second a client can encode, retain, send and match with their responses, without a
 * network or sites.
 */
public class Submit extends Defaults {
    private final NewOrder order = new NewOrder().instrument(7).side(Side.BUY).limit(100).quantity(1);
    private final Loopback sites = new Loopback();
    private final ExchangeClient client = new ExchangeClient(
        new ClientConfig().member(0, "127.0.0.1:22001", "127.0.0.1:22002").session(Loopback.SESSION).participant(1)
            .secret("secret").listener(new EventListener() { }).window(Loopback.WINDOW)
            .aeronDirectory("none").conclude(),
        () -> { }, sites, sites, () -> sites);

    /** Creates the benchmark. */
    public Submit() {
    }

    /**
     * Logs on.
     */
    @Setup(Level.Trial)
    public void logOn() {
        while (client.state() != ClientState.LOGGED_ON) {
            client.poll();
        }
    }

    /**
     * Submits an order, once there is room for it.
     *
     * @return its number.
     */
    @Benchmark
    public long order() {
        long number = client.submit(order);
        while (number < 0) {
            client.poll();
            number = client.submit(order);
        }
        return number;
    }
}
