package io.everbook.gateway.sandbox;

import io.everbook.embedded.EmbeddedConfig;
import io.everbook.embedded.EmbeddedExchange;
import io.everbook.embedded.SteadyClock;
import io.everbook.engine.EngineConfig;
import io.everbook.gateway.GatewayConfig;
import io.everbook.testing.FreePorts;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;
import quickfix.ConfigError;
import quickfix.DataDictionary;
import quickfix.DefaultMessageFactory;
import quickfix.MessageUtils;
import quickfix.ValidationSettings;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/**
 * A practice exchange with two traders, and clients for both protocols. Every received FIX message is validated against
 * the dictionary, as an initiator would do.
 */
public abstract class GatewayFixture {
    protected static final int ANN = 2;
    protected static final int BOB = 3;

    private static final List<String> WARNINGS = new CopyOnWriteArrayList<>();
    private static final HttpClient HTTP = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private static final DataDictionary FIX44 = dictionary();
    private static final int PORTS_PER_RESERVATION = 10;
    private static final Deque<Integer> FIX_PORTS = new ArrayDeque<>();

    protected final Map<Integer, Signer> signers = new HashMap<>();
    @TempDir
    protected Path directory;
    protected SandboxExchange served;

    private final List<SocketClient> lines = new ArrayList<>();
    private volatile long clockErrorNs;

    protected GatewayFixture() {
    }

    private static DataDictionary dictionary() {
        try {
            return new DataDictionary("io/everbook/gateway/fix/FIX44.xml");
        } catch (final ConfigError ex) {
            throw new AssertionError(ex);
        }
    }

    protected static void warn(final String text) {
        WARNINGS.add(text);
        System.err.println(text);
    }

    @BeforeEach
    void open() {
        WARNINGS.clear();
        served = start(gatewayConfig());
        IntStream.of(ANN, BOB).forEach(id -> signers.put(id, served.addTrader(id)));
    }

    @AfterEach
    void close() {
        lines.forEach(SocketClient::close);
        served.close();
    }

    protected EngineConfig engineConfig() {
        return SandboxMarket.engine();
    }

    protected GatewayConfig gatewayConfig() {
        return SandboxMarket.gatewayConfig(directory.resolve("gateway"), reserveFixPort(), 0);
    }

    /** The FIX port is closed until the gateway is ready, so another socket could take an ephemeral one meanwhile. */
    protected static synchronized int reserveFixPort() {
        if (FIX_PORTS.isEmpty()) {
            // The first port of a reservation is taken for TCP.
            final int first = FreePorts.reserve(PORTS_PER_RESERVATION);
            IntStream.range(first + 1, first + PORTS_PER_RESERVATION).forEach(FIX_PORTS::add);
        }
        return FIX_PORTS.remove();
    }

    /** Another gateway, which knows nothing but the journal. */
    protected void restart(final GatewayConfig config) {
        close();
        served = start(config);
    }

    private SandboxExchange start(final GatewayConfig config) {
        final SteadyClock clock = new SteadyClock();
        return new SandboxExchange(EmbeddedConfig.builder().directory(directory).engine(engineConfig())
            .clock(() -> clock.nanoTime() + clockErrorNs()), config, GatewayFixture::warn, null);
    }

    /** Called on the exchange's thread whenever it reads its clock. */
    protected long clockErrorNs() {
        return clockErrorNs;
    }

    /** Sets the error of the exchange's clock, and returns once the gateway has read a record made with it. */
    protected void setClockError(final Duration error) {
        clockErrorNs = error.toNanos();
        // The query makes a record whatever its result is.
        final long before = served.exchange().call(EmbeddedExchange::sequence).join();
        call(BOB, "GET", "order", "symbol=BTCUSDT&origClientOrderId=none");
        assertThat(served.exchange().call(EmbeddedExchange::sequence).join()).isGreaterThan(before);
    }

    /** Makes engine time jump ahead, and then stand still. */
    protected void jumpAhead(final Duration error) {
        setClockError(error);
        setClockError(Duration.ZERO);
    }

    protected <T extends SocketClient> T closedLater(final T line) {
        lines.add(line);
        return line;
    }

    protected FixClient line(final Object sender, final String target) {
        return closedLater(new FixClient(SocketClient.connect(served.gateway().fixPort()), sender, target));
    }

    protected FixClient trader(final int id) {
        final FixClient line = line(id, "EVERBOOK").logOn(signers.get(id), "");
        expect(line, "35=A|34=1");
        return line;
    }

    /** Returns the next message, which must be valid and have these fields. */
    public static String expect(final FixClient line, final String fields) {
        final String message = line.receive();
        assertThat(message).contains(Stream.of(fields.split("\\|")).map(field -> '|' + field + '|').toList());
        try {
            FIX44.validate(MessageUtils.parse(new DefaultMessageFactory(), FIX44, new ValidationSettings(),
                message.replace('|', '\u0001')), new ValidationSettings());
        } catch (final Exception ex) {
            throw new AssertionError("the dictionary refuses " + message, ex);
        }
        return message;
    }

    /** Expects the connection to end, with the reason in a Logout or else in the operator's log. */
    protected static void expectEnd(final FixClient line, final String reason) {
        try {
            assertThat(FixClient.field(expect(line, "35=5"), 58)).contains(reason);
        } catch (final UncheckedIOException ex) {
            assertThat(ex.getCause()).isNotInstanceOf(SocketTimeoutException.class);
            awaitWarning(reason);
        }
        expectClosed(line);
    }

    /** The gateway may close a connection before it logs the reason. */
    private static void awaitWarning(final String text) {
        final long startNs = System.nanoTime();
        while (WARNINGS.stream().noneMatch(warning -> warning.contains(text))) {
            assertThat(Duration.ofNanos(System.nanoTime() - startNs)).as("the wait for '%s' in %s", text, WARNINGS)
                .isLessThan(Duration.ofMinutes(1));
            LockSupport.parkNanos(1_000_000);
        }
    }

    /** Expects the gateway to close the connection without another message. */
    public static void expectClosed(final FixClient line) {
        assertThatThrownBy(line::receive).hasCauseInstanceOf(IOException.class)
            .cause().isNotInstanceOf(SocketTimeoutException.class);
    }

    /** The status, and the body with single quotes. */
    protected String call(final int trader, final String method, final String path, final String params) {
        final String window = params.contains("recvWindow") ? "" : (params.isEmpty() ? "" : "&") + "recvWindow=60000";
        final String query =
            params.contains("timestamp") ? params : params + window + "&timestamp=" + System.currentTimeMillis();
        return text(send(request(path + '?' + query + "&signature="
            + URLEncoder.encode(signers.get(trader).sign(query), UTF_8))
            .header("X-MBX-APIKEY", trader + ".api").method(method, HttpRequest.BodyPublishers.noBody())));
    }

    protected String order(final int trader, final String params) {
        return call(trader, "POST", "order", "symbol=BTCUSDT&" + params);
    }

    protected String get(final String path) {
        return text(send(request(path)));
    }

    /** A path without a leading slash is one of the spot API. */
    protected HttpRequest.Builder request(final String path) {
        final String absolute = path.startsWith("/") ? path : "/api/v3/" + path;
        return HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + served.gateway().jsonPort() + absolute))
            .timeout(Duration.ofMinutes(1));
    }

    protected static HttpResponse<String> send(final HttpRequest.Builder request) {
        return HTTP.sendAsync(request.build(), HttpResponse.BodyHandlers.ofString()).join();
    }

    protected static String text(final HttpResponse<String> response) {
        return response.statusCode() + " " + response.body().replace('"', '\'');
    }

    protected String listenKey(final int trader, final String path) {
        return keyIn(call(trader, "POST", path, ""));
    }

    protected static String keyIn(final String response) {
        assertThat(response).contains("'listenKey':");
        return response.replaceFirst(".*'listenKey':'(\\w+).*", "$1");
    }

    protected JsonClient socket(final String path) {
        return closedLater(new JsonClient(served.gateway().jsonPort(), path));
    }

    protected static String next(final JsonClient line) {
        return line.receive().replace('"', '\'');
    }
}
