package io.everbook.cli.serve;

import io.everbook.api.EverbookException;
import io.everbook.cli.csv.OrderRow;
import io.everbook.cli.support.ExitCode;
import io.everbook.cli.support.OptionRange;
import io.everbook.cli.support.Report;
import io.everbook.embedded.EngineFile;
import io.everbook.engine.EngineConfig;
import io.everbook.gateway.Gateway;
import io.everbook.gateway.GatewayConfig;
import io.everbook.gateway.HistorySettings;
import io.everbook.gateway.keys.ListenToken;
import io.everbook.gateway.sandbox.SandboxExchange;
import io.everbook.gateway.sandbox.SandboxMarket;
import io.everbook.history.HistoryConfig;
import io.everbook.history.HistoryWriter;
import io.everbook.logging.Log;
import io.everbook.perpetuals.Perpetuals;
import io.everbook.protocol.PolicyKind;
import io.everbook.site.access.NewKey;
import org.agrona.CloseHelper;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;

/** {@code everbook serve} runs a sandbox exchange and a gateway in one process, for trying out FIX and JSON clients. */
@Command(
    name = "serve",
    description = "Run a sandbox exchange in one process, with FIX and JSON on loopback, two spot instruments, a"
        + " perpetual and two traders.")
public final class ServeCommand implements Callable<Integer> {
    private static final int TRADERS = 2;
    private static final int MAKER = SandboxMarket.FIRST_TRADER + TRADERS;
    private static final Duration HISTORY_TIMEOUT = Duration.ofSeconds(20);

    @Spec
    private CommandSpec spec;

    @Mixin
    private Report report;

    @Option(names = "--dir", paramLabel = "DIR", required = true,
        description = "Directory for the exchange's data and the traders' keys. An existing exchange is resumed.")
    private Path directory;

    @Option(names = "--fix-port", paramLabel = "PORT", defaultValue = "9880",
        description = "FIX port, or 0 for any free port (default: ${DEFAULT-VALUE}).")
    private int fixPort;

    @Option(names = "--json-port", paramLabel = "PORT", defaultValue = "9881",
        description = "HTTP and WebSocket port, or 0 for any free port (default: ${DEFAULT-VALUE}).")
    private int jsonPort;

    @Option(names = "--binary-port", paramLabel = "PORT", defaultValue = "0",
        description = "Port of binary order entry (default: any free port).")
    private int binaryPort;

    @Option(names = "--feed-port", paramLabel = "PORT", defaultValue = "0",
        description = "Port of the binary order-by-order feed (default: any free port).")
    private int feedPort;

    @Option(names = "--admin-port", paramLabel = "PORT",
        description = "Port of the administration endpoint, which creates customers, or 0 for any free port (default:"
            + " disabled).")
    private Integer adminPort;

    @Option(names = "--replay", paramLabel = "FILE",
        description = "Replay recorded orders into BTC/USDT in a loop. The CSV file has the columns msg_index, time,"
            + " action, order_id, side, price and qty.")
    private Path recorded;

    @Option(names = "--rate", paramLabel = "N", defaultValue = "200",
        description = "Commands per second for --replay (default: ${DEFAULT-VALUE}).")
    private int rate;

    @Option(names = "--engine", paramLabel = "KEY=VALUE",
        description = "Engine setting, as in a site's configuration file, such as fees=NAME. May be repeated (default:"
            + " the settings recorded in --dir).")
    private Map<String, String> settings = new TreeMap<>();

    @Option(names = "--venue", paramLabel = "FILE",
        description = "Serve this venue file instead of the built-in instruments and traders. It is applied at each"
            + " start, and the sessions' accounts receive funds.")
    private Path venue;

    public ServeCommand() {
    }

    @Override
    public Integer call() throws IOException {
        OptionRange.positive(spec, "--rate");
        if (venue != null) {
            return serveVenue();
        }
        if (SandboxVenue.isIn(directory)) {
            throw new EverbookException(directory + " was created with --venue; pass it again, or use another --dir");
        }
        final List<OrderRow> rows = recorded == null ? List.of() : OrderRow.read(recorded);
        final EngineConfig engine = engine();
        final SandboxSecrets secrets = new SandboxSecrets(directory, adminPort);
        final GatewayConfig config =
            secrets.addTo(SandboxMarket.gatewayConfig(directory.resolve("gateway"), fixPort, jsonPort));
        addBinaryPorts(config).jsonPairNames(listsPairNames());
        final HistoryConfig history = addHistory(config);
        SandboxMarket.SYMBOLS.forEach(history::symbol);
        try (SandboxExchange served = new SandboxExchange(directory, engine, config, ServeCommand::warn);
            HistoryWriter writer = HistoryWriter.launch(history, served.exchange())) {
            onStarted(served, writer);
            if (Files.notExists(keys())) {
                addTraders(served);
            }
            if (DemonstrationPrices.start(served, line -> report.line("%s", line))) {
                SandboxPerpetual.quote(served, MAKER);
            }
            printConnectionDetails(served, secrets);
            if (!rows.isEmpty()) {
                MarketReplay.start(served.exchange().submitter(MAKER), rows, rate);
            }
            served.gateway().awaitEnd();
            return ExitCode.DONE;
        }
    }

    private int serveVenue() throws IOException {
        if (recorded != null) {
            throw new EverbookException("--replay needs the built-in instruments, and cannot be combined with --venue");
        }
        if (Files.exists(directory.resolve(EngineFile.NAME)) && !SandboxVenue.isIn(directory)) {
            throw new EverbookException(directory + " was created without --venue; use another --dir");
        }
        final SandboxVenue market = new SandboxVenue(venue, line -> report.line("%s", line));
        final InetAddress loopback = InetAddress.getLoopbackAddress();
        final GatewayConfig config = new GatewayConfig().directory(directory.resolve("gateway"))
            .fix(new InetSocketAddress(loopback, fixPort)).json(new InetSocketAddress(loopback, jsonPort));
        final HistoryConfig history = addHistory(config);
        final SandboxSecrets secrets = new SandboxSecrets(directory, adminPort);
        addBinaryPorts(secrets.addTo(config)).jsonPairNames(listsPairNames());
        try (SandboxExchange served =
            new SandboxExchange(directory, engine(), config, ServeCommand::warn, market::setUp);
            HistoryWriter writer = HistoryWriter.launch(history, served.exchange())) {
            onStarted(served, writer);
            DemonstrationPrices.start(served, line -> report.line("%s", line));
            final Gateway gateway = served.gateway();
            report.line("%s: FIX 4.4 at 127.0.0.1:%d, JSON at http://127.0.0.1:%d", venue, gateway.fixPort(),
                gateway.jsonPort());
            printBinaryPorts(gateway);
            secrets.startAdmin(served, report);
            report.line("%ncurl http://127.0.0.1:%d/api/v3/exchangeInfo%n", gateway.jsonPort());
            report.line("READY");
            report.field("fixPort", gateway.fixPort()).field("jsonPort", gateway.jsonPort()).end();
            gateway.awaitEnd();
            return ExitCode.DONE;
        }
    }

    /** Only a new directory is marked, so that the programs of an older one find the names that they know. */
    private boolean listsPairNames() throws IOException {
        final Path marker = directory.resolve("pair-names");
        if (Files.notExists(directory.resolve(EngineFile.NAME))) {
            Files.createDirectories(directory);
            Files.writeString(marker, "");
        }
        return Files.exists(marker);
    }

    private HistoryConfig addHistory(final GatewayConfig gateway) {
        final HistoryConfig history =
            new HistoryConfig().directory(directory.resolve("history")).messages(ServeCommand::warn);
        gateway.history(new HistorySettings(history.database().url()));
        return history;
    }

    /** Waits for the tables, so that a history request can follow READY at once. */
    private static void onStarted(final SandboxExchange served, final HistoryWriter writer) {
        Runtime.getRuntime().addShutdownHook(new Thread(() -> CloseHelper.closeAll(served, writer), "serve-close"));
        writer.awaitSequence(1, HISTORY_TIMEOUT);
    }

    private EngineConfig engine() {
        final Path recordedSettings = directory.resolve(EngineFile.NAME);
        final EngineConfig kept = Files.exists(recordedSettings) ? EngineFile.read(recordedSettings) : null;
        if (settings.isEmpty() && kept != null) {
            return kept.amongSites();
        }
        final Map<String, String> all = new TreeMap<>(Map.of("risk", "SPOT", "extensions",
            kept == null ? Perpetuals.NAME : String.join(",", kept.laterPolicies(PolicyKind.EXTENSION))));
        settings.forEach((key, value) -> all.put(key.replaceFirst("^engine\\.", ""), value));
        return EngineConfig.ofCanonical(all.entrySet().stream()
            .map(setting -> setting.getKey() + '=' + setting.getValue()).collect(
                Collectors.joining("\n"))).amongSites();
    }

    private Path keys() {
        return directory.toAbsolutePath().resolve("keys");
    }

    private static void warn(final String message) {
        Log.of(ServeCommand.class).warn(message);
    }

    private void addTraders(final SandboxExchange served) throws IOException {
        Files.createDirectory(keys(),
            PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
        for (int id = SandboxMarket.FIRST_TRADER; id < MAKER; id++) {
            final NewKey password = NewKey.secret();
            Files.writeString(keys().resolve(id + ".pem"), served.addTrader(id).pem());
            Files.writeString(keys().resolve(id + ".password"), password.own());
            served.administer(SandboxMarket.key(id, SandboxMarket.PASSWORD, password));
        }
        SandboxMarket.trader(MAKER).forEach(served::administer);
        if (served.exchange().config().engine().laterPolicies(PolicyKind.EXTENSION).contains(Perpetuals.NAME)) {
            try {
                SandboxPerpetual.define(served, MAKER);
            } catch (final EverbookException ex) {
                warn("the engine's settings do not allow the perpetual: " + ex.getMessage());
            }
        }
    }

    private GatewayConfig addBinaryPorts(final GatewayConfig config) {
        return config.binary(new InetSocketAddress(InetAddress.getLoopbackAddress(), binaryPort))
            .binaryFeed(new InetSocketAddress(InetAddress.getLoopbackAddress(), feedPort));
    }

    private void printBinaryPorts(final Gateway gateway) {
        report.line("Binary order entry on port %d, and its feed on port %d", gateway.binaryPort(),
            gateway.binaryFeedPort());
        report.field("binaryPort", gateway.binaryPort()).field("feedPort", gateway.binaryFeedPort());
    }

    private void printConnectionDetails(final SandboxExchange served, final SandboxSecrets secrets) throws IOException {
        final Gateway gateway = served.gateway();
        final String url = "http://127.0.0.1:" + gateway.jsonPort();
        report.line("BTC/USDT and ETH/USDT: FIX 4.4 at 127.0.0.1:%d, JSON at %s", gateway.fixPort(), url);
        printBinaryPorts(gateway);
        report.line("");
        for (int id = SandboxMarket.FIRST_TRADER; id < MAKER; id++) {
            report.line("trader %d  JSON  API key %d.%s, private key %s", id, id, SandboxMarket.KEY, pem(id));
            final String secret = secrets.ofTrader(served, id, keys().resolve(id + ".hmac"));
            if (secret != null) {
                report.line("          HMAC  API key %d.%s, secret %s", id, SandboxSecrets.KEY, secret);
                report.line("                for bots with listen keys: %d.%s.%s", id, SandboxSecrets.KEY,
                    ListenToken.ofSecret(secret));
            }
            report.line("          FIX   SenderCompID=%d TargetCompID=EVERBOOK LogonTag=553=%s LogonTag1=554=%s", id,
                SandboxMarket.PASSWORD, Files.readString(keys().resolve(id + ".password")));
        }
        secrets.startAdmin(served, report);
        report.line("%ncurl '%s/api/v3/depth?symbol=BTCUSDT&limit=5'", url);
        report.line("%npython3 -c \"import ccxt, re, sys; x = ccxt.binance({'apiKey': '%d.%s', 'secret':"
            + " sys.stdin.read()}); x.urls['api'] = {k: re.sub('https://[^/]+', '%s', v) for k, v in"
            + " x.urls['api'].items()}; print(x.create_order('BTC/USDT', 'limit', 'buy', 0.01, 50000))\" < '%s'",
            SandboxMarket.FIRST_TRADER, SandboxMarket.KEY, url,
            pem(SandboxMarket.FIRST_TRADER).toString().replace("'", "'\\''"));
        report.line("");
        report.line("READY");
        report.field("fixPort", gateway.fixPort()).field("jsonPort", gateway.jsonPort())
            .field("keys", keys().toString()).end();
    }

    private Path pem(final int trader) {
        return keys().resolve(trader + ".pem");
    }
}
