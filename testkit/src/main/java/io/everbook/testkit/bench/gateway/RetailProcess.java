package io.everbook.testkit.bench.gateway;

import io.everbook.api.AdjustBalance;
import io.everbook.api.ChangeSession;
import io.everbook.api.DefineAccount;
import io.everbook.api.DefineParticipant;
import io.everbook.api.DefineSession;
import io.everbook.api.EventListener;
import io.everbook.api.EverbookException;
import io.everbook.api.RaiseLimits;
import io.everbook.api.TradingSession;
import io.everbook.embedded.EmbeddedExchange;
import io.everbook.gateway.sandbox.SandboxExchange;
import io.everbook.gateway.sandbox.SandboxMarket;
import io.everbook.protocol.CommandRejectedDecoder;
import io.everbook.site.access.NewKey;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

import static java.nio.charset.StandardCharsets.US_ASCII;

/**
 * The child process of the retail benchmark: an embedded exchange with a gateway, one trader and any number of
 * customers. It reads the master key from its standard input, and then responds to each query with a number.
 */
public final class RetailProcess {
    /** The file with the key proofs of the trader and the customers, one on each line. */
    static final String KEYS = "keys";
    static final int FIRST_CUSTOMER = SandboxMarket.FIRST_TRADER + 1;

    private static final int LIMIT = 1 << 20;

    enum Query { PORT, MEMORY_BYTES, THREAD_CPU_NS }

    private RetailProcess() {
    }

    /**
     * Runs the process.
     *
     * @throws IOException if the standard input cannot be read.
     * @throws InterruptedException if it is interrupted.
     */
    public static void main(final String[] args) throws IOException, InterruptedException {
        final Path directory = Path.of(args[0]);
        try (BufferedReader input = new BufferedReader(new InputStreamReader(System.in, US_ASCII));
            SandboxExchange served = new SandboxExchange(directory.resolve("exchange"), SandboxMarket.engine(),
                SandboxMarket.gatewayConfig(directory.resolve("gateway"), 0, 0).jsonLimits(0, 0)
                    .maxConnections(LIMIT, LIMIT).hmacMasterKeys(List.of(input.readLine())),
                System.err::println, exchange -> define(exchange, directory.resolve(KEYS)))) {
            for (String line = input.readLine(); line != null; line = input.readLine()) {
                System.out.println(GatewayStartProcess.RESULT + switch (Query.valueOf(line)) {
                    case PORT -> served.gateway().jsonPort();
                    case MEMORY_BYTES -> memoryBytes(served);
                    case THREAD_CPU_NS -> served.exchange()
                        .call(exchange -> ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime()).join();
                });
            }
        }
    }

    /** Waits for a running checkpoint, which holds a copy of the state. */
    private static long memoryBytes(final SandboxExchange served) throws InterruptedException {
        for (final Thread thread : served.exchange().call(exchange -> Thread.getAllStackTraces().keySet()).join()) {
            if ("gateway-checkpoint".equals(thread.getName())) {
                thread.join();
            }
        }
        return GatewayLoad.memoryBytes();
    }

    private static void define(final EmbeddedExchange exchange, final Path keyFile) {
        try (TradingSession operator = exchange.logon(SandboxMarket.OPERATOR, new EventListener() {
            @Override
            public void onCommandRejected(final CommandRejectedDecoder event) {
                throw new EverbookException("the benchmark's command was rejected: " + event.reason());
            }
        })) {
            SandboxMarket.market().forEach(operator::submit);
            SandboxMarket.trader(SandboxMarket.FIRST_TRADER).forEach(operator::submit);
            operator.submit(new RaiseLimits().maxParticipants(LIMIT).maxSessions(LIMIT).maxAccounts(LIMIT));
            int id = SandboxMarket.FIRST_TRADER;
            for (final String key : Files.readAllLines(keyFile)) {
                if (id >= FIRST_CUSTOMER) {
                    List.of(new DefineParticipant().participant(id), new DefineAccount().account(id).participant(id),
                        new DefineSession().newSession(id).participant(id),
                        new ChangeSession().targetSession(id).account(id),
                        new AdjustBalance().account(id).asset(1).deposit(SandboxMarket.LOT)).forEach(operator::submit);
                }
                final long number = operator.submit(SandboxMarket.key(id++, SandboxMarket.KEY, new NewKey("", key)));
                GatewayLoad.require(number > 0, "the disk is full");
            }
        } catch (final IOException ex) {
            throw new UncheckedIOException(ex);
        }
    }
}
