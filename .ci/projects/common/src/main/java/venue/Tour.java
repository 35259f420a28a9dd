package venue;

import io.everbook.api.AdjustBalance;
import io.everbook.api.ChangeInstrumentRules;
import io.everbook.api.Command;
import io.everbook.api.DefineAccount;
import io.everbook.api.DefineInstrument;
import io.everbook.api.DefineParticipant;
import io.everbook.api.DefineSession;
import io.everbook.api.FatalErrorHandler;
import io.everbook.api.NewOrder;
import io.everbook.api.SetFees;
import io.everbook.embedded.EmbeddedConfig;
import io.everbook.embedded.EmbeddedExchange;
import io.everbook.embedded.Submitter;
import io.everbook.engine.EngineConfig;
import io.everbook.gateway.Gateway;
import io.everbook.gateway.GatewayConfig;
import io.everbook.outcome.OutcomeConfig;
import io.everbook.outcome.OutcomeReader;
import io.everbook.outcome.OutcomeStore;
import io.everbook.protocol.Side;
import io.everbook.site.Site;
import io.everbook.site.SiteConfig;
import io.everbook.testkit.PolicyCheck;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.locks.LockSupport;

import static java.nio.charset.StandardCharsets.UTF_8;

/** Uses each embeddable part of Everbook with a policy that is found by name. Throws if a result is wrong. */
public final class Tour {
    private static final String LOOPBACK = "127.0.0.1";

    private Tour() {
    }

    /** The arguments are a new directory and the first of six free ports. */
    public static void main(final String[] args) throws Exception {
        final Path directory = Path.of(args[0]);
        final EngineConfig engine = EngineConfig.builder().spotRisk().namedPolicy("fees", "FLAT").conclude();
        final EmbeddedConfig config = EmbeddedConfig.builder().directory(directory).engine(engine).conclude();
        trade(config);
        readOutcomes(directory);
        serve(config);
        runSite(directory, args[1]);
        new PolicyCheck(engine).commands(200).run();
        System.out.println("the tour is complete");
    }

    private static void trade(final EmbeddedConfig config) {
        try (EmbeddedExchange exchange = EmbeddedExchange.open(config)) {
            submit(exchange.submitter(1), new DefineParticipant().participant(2),
                new DefineSession().newSession(2).participant(2), new DefineAccount().account(1).participant(2),
                new DefineInstrument().instrument(1).tickSize(1).lotSize(1),
                new ChangeInstrumentRules().instrument(1).assets(2, 1), new SetFees().account(1).rates(1, 1),
                new AdjustBalance().account(1).asset(1).deposit(10_000),
                new AdjustBalance().account(1).asset(2).deposit(100));
            submit(exchange.submitter(2),
                new NewOrder().instrument(1).account(1).clientOrderId(0, 1).side(Side.SELL).limit(125).quantity(30),
                new NewOrder().instrument(1).account(1).clientOrderId(0, 2).side(Side.BUY).limit(125).quantity(20));
            expect("10", exchange.call(it -> it.balance(0, 1)).join());
            exchange.call(EmbeddedExchange::snapshot).join().join();
        }
    }

    private static void readOutcomes(final Path directory) {
        final OutcomeConfig config = OutcomeConfig.builder().directory(directory.resolve("outcomes"))
            .journal(directory.resolve("journal")).conclude();
        try (OutcomeStore store = new OutcomeStore(config)) {
            for (int i = 0; i < 100; i++) {
                store.doWork();
            }
            try (OutcomeReader reader = OutcomeReader.open(config.directory())) {
                expect("20", reader.order(2, 0, 1, 1).executedQuantity());
            }
        }
    }

    private static void serve(final EmbeddedConfig config) throws IOException {
        final InetSocketAddress anyPort = new InetSocketAddress(LOOPBACK, 0);
        final GatewayConfig ports = new GatewayConfig().directory(config.directory().resolve("gateway"))
            .symbol(1, "GOLD/USD,2,0").json(anyPort).fix(anyPort);
        try (EmbeddedExchange exchange = EmbeddedExchange.open(config);
            Gateway gateway = Gateway.launch(ports, exchange)) {
            gateway.awaitReady();
            expect(".*asks.*1\\.25.*", exchangeText(gateway.jsonPort(),
                "GET /api/v3/depth?symbol=GOLDUSD HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\n\r\n"));
            expect("8=FIX.4.4.*\u000135=5\u0001.*", exchangeText(gateway.fixPort(), logonWithoutKey()));
        }
    }

    private static String logonWithoutKey() {
        final String body = "35=A|49=2|56=EVERBOOK|34=1|52=20260101-00:00:00|98=0|108=30|141=Y|";
        final String message = ("8=FIX.4.4|9=" + body.length() + "|" + body).replace('|', '\u0001');
        return message + "10=%03d\u0001".formatted(message.chars().sum() % 256);
    }

    private static String exchangeText(final int port, final String request) throws IOException {
        try (Socket socket = new Socket(LOOPBACK, port)) {
            socket.getOutputStream().write(request.getBytes(UTF_8));
            return new String(socket.getInputStream().readAllBytes(), UTF_8);
        }
    }

    /** The last setting causes a warning, which must reach the application's logging backend. */
    private static void runSite(final Path directory, final String port) throws IOException {
        final Path file = Files.write(directory.resolve("site.properties"), List.of("site.name=one",
            "site.dir=" + directory.resolve("site"), "site.aeronDir=" + directory.resolve("driver"), "site.warmUp=0",
            "cluster.members=one=0@" + LOOPBACK + ":" + port, "cluster.secret=" + UUID.randomUUID(),
            "auth.1=" + "0".repeat(64), "engine.fees=FLAT", "readers=outcomes", "site.acceptLostTail=maybe"));
        try (Site site = Site.launch(SiteConfig.load(file), FatalErrorHandler.HALT)) {
            while (site.sequence() == 0 || Files.notExists(directory.resolve("site-readers/outcomes/store.state"))) {
                LockSupport.parkNanos(10_000_000);
            }
        }
    }

    private static void submit(final Submitter session, final Command<?>... commands) {
        for (final Command<?> command : commands) {
            expect("NONE", session.submit(command).join().reason());
        }
    }

    private static void expect(final String pattern, final Object found) {
        if (!found.toString().matches("(?s)" + pattern)) {
            throw new IllegalStateException("expected " + pattern + ", found " + found);
        }
    }
}
