package io.everbook.testkit.bench.gateway;

import io.everbook.api.NewOrder;
import io.everbook.embedded.EmbeddedConfig;
import io.everbook.embedded.EmbeddedExchange;
import io.everbook.embedded.Submitter;
import io.everbook.gateway.Gateway;
import io.everbook.gateway.sandbox.SandboxMarket;
import io.everbook.protocol.Side;
import io.everbook.protocol.TimeInForce;
import io.everbook.testkit.process.Waiting;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;

import static java.nio.charset.StandardCharsets.US_ASCII;

/**
 * The child process of the gateway start benchmark. It opens an embedded exchange, starts a gateway and prints how long
 * the gateway took. It then trades as many records as each input line says, and stops at an empty line.
 */
public final class GatewayStartProcess {
    static final String RESULT = "RESULT ";
    static final int TRADERS = 20;

    private static final long PRICE = 5_000_000;
    private static final int BURST = 1_000;

    private GatewayStartProcess() {
    }

    /**
     * Runs the process.
     *
     * @param args the directory that holds the exchange and the gateway.
     * @throws IOException if the standard input cannot be read.
     */
    public static void main(final String[] args) throws IOException {
        final Path directory = Path.of(args[0]);
        try (EmbeddedExchange exchange = EmbeddedExchange.open(config(directory).conclude());
            BufferedReader input = new BufferedReader(new InputStreamReader(System.in, US_ASCII))) {
            final long records = exchange.sequence();
            final long startNs = System.nanoTime();
            try (Gateway gateway =
                Gateway.launch(SandboxMarket.gatewayConfig(directory.resolve("gateway"), 0, 0), exchange)) {
                gateway.awaitReady();
                GatewayLoad.require(
                    gateway.status().sequence() >= records, "the gateway was ready before it caught up");
                System.out.println(RESULT + TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNs));
                for (String line = input.readLine(); line != null && !line.isEmpty(); line = input.readLine()) {
                    trade(exchange, gateway, Long.parseLong(line));
                    System.out.println(RESULT + line);
                }
            }
        }
    }

    static EmbeddedConfig.Builder config(final Path directory) {
        return EmbeddedConfig.builder().directory(directory.resolve("exchange")).engine(SandboxMarket.engine());
    }

    /** Returns an order that lies some ticks away from the market. At distance 0, consecutive orders trade. */
    static NewOrder order(final long number, final long distance) {
        final boolean buys = number % 2 == 0;
        return new NewOrder().instrument(1).clientOrderId("n" + number).side(buys ? Side.BUY : Side.SELL)
            .limit(buys ? PRICE - distance : PRICE + distance).quantity(SandboxMarket.LOT).timeInForce(TimeInForce.GTC);
    }

    private static void trade(final EmbeddedExchange exchange, final Gateway gateway, final long count) {
        final long first = gateway.status().sequence();
        final Submitter trader = exchange.submitter(SandboxMarket.FIRST_TRADER);
        for (long sent = 1; sent <= count; sent++) {
            final NewOrder order = order(first + sent, 0);
            final var outcome = trader.submit(order);
            if (sent % BURST == 0) {
                SandboxMarket.require(order, outcome.join().reason());
            }
        }
        Waiting.until(() -> gateway.status().sequence() >= first + count, 60_000, () -> "the gateway to catch up");
    }
}
