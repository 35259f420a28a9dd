package io.everbook.history.api;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import io.everbook.gateway.GatewayConfig;
import io.everbook.gateway.HistorySettings;
import io.everbook.gateway.keys.MasterKey;
import io.everbook.gateway.sandbox.FuturesFixture;
import io.everbook.gateway.sandbox.JsonClient;
import io.everbook.gateway.sandbox.SandboxMarket;
import io.everbook.gateway.sandbox.Signer;
import io.everbook.history.HistoryConfig;
import io.everbook.history.HistoryDatabase;
import io.everbook.history.HistoryWriter;
import io.everbook.site.access.NewKey;
import io.everbook.testing.Suite;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import static org.assertj.core.api.Assertions.assertThat;

/** Holds docs/reference/openapi.yaml against a real gateway. It is in this module because routes need a database. */
@Tag(Suite.MEDIUM)
class OpenApiTest extends FuturesFixture {
    private static final Path ROOT = Path.of(System.getProperty("everbook.root"));
    private static final Path SOURCES = ROOT.resolve("services/gateway/src/main/java/io/everbook/gateway/json");
    private static final Path FUTURES = SOURCES.resolveSibling("futures");
    private static final Set<String> SIGNING = Set.of("timestamp", "recvWindow", "signature", "apiKey");
    /** An unknown parameter, which makes a request fail after all others have been read. */
    private static final String UNKNOWN = "zz";

    private final OpenApi api = new OpenApi(read(ROOT.resolve("docs/reference/openapi.yaml")));
    private final MasterKey master = MasterKey.generate();
    private final NewKey key = master.newKey(ANN, "hmac");
    private final JsonObject seen = new JsonObject();
    private int usedWeight;

    private record Example(OpenApi.Operation operation, Map<String, String> params) {
        /** An empty value removes the parameter. */
        Example with(final String name, final String value) {
            final Map<String, String> all = new TreeMap<>(params);
            all.compute(name, (same, old) -> value.isEmpty() ? null : value);
            return new Example(operation, all);
        }
    }

    /** The key's limit is the tighter one, so that a signed request reports the weight that its key has used. */
    @Override
    protected GatewayConfig gatewayConfig() {
        return super.gatewayConfig().jsonLimits(100_000_000, 0).jsonKeyWeight(10_000_000)
            .hmacMasterKeys(List.of(master.text())).history(new HistorySettings(database()).timeoutMs(60_000));
    }

    private String database() {
        return "jdbc:sqlite:" + directory.resolve("history.db");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void shouldDescribeEveryOperation(final boolean usesHttp) throws IOException {
        served.administer(SandboxMarket.key(ANN, "hmac", key));
        final JsonClient spot = socket("/ws-api/v3");
        final JsonClient futures = socket("/ws-fapi/v1");
        try (HistoryWriter writer = HistoryWriter.launch(new HistoryConfig().directory(directory.resolve("writer"))
            .database(HistoryDatabase.of(database())), served.exchange())) {
            assertThat(writer.awaitSequence(1, Duration.ofMinutes(1))).isTrue();
            // The response follows the key's record, so the gateway knows the key afterwards.
            call(BOB, "DELETE", "openOrders", "symbol=BTCUSDT&recvWindow=60000");
            payFundingAndLiquidate();
            final List<Example> examples = examples();
            for (final Example example : examples) {
                final boolean hasMethod = example.operation().text("x-websocket-method") != null;
                final JsonClient socket = isFutures(example.operation()) ? futures : spot;
                final JsonElement body = usesHttp || !hasMethod ? http(example) : webSocket(socket, example);
                assertThat(api.mismatches(example.operation(), 200, body)).as("%s", body).isEmpty();
                if (body instanceof JsonObject object) {
                    object.asMap().forEach(seen::add);
                }
            }
            if (usesHttp) {
                checkRoutes();
                checkRequests(examples);
            }
        }
    }

    @Test
    void shouldHaveNoSpotOrFuturesOperationThatTheManualOmits() {
        final String spot = page("json.md") + page("json-market-data.md");
        final String futures = page("json-futures.md");
        api.operations.values().stream().filter(each -> each.path().matches("/f?api/.*")).forEach(operation -> {
            final String method = operation.text("x-websocket-method");
            assertThat(isFutures(operation) ? futures : spot).as("%s", operation)
                .contains(operation.path().replaceFirst("^/(api/v3|fapi)", ""))
                .contains(method == null ? "" : '`' + method.replace("v2/", "") + '`');
        });
    }

    private static String page(final String name) {
        return read(ROOT.resolve("docs/integrate").resolve(name));
    }

    private void checkRoutes() {
        final String source = read(SOURCES.resolve("Api.java")).replace("\" + V3 + \"", " /api/v3/")
            + read(SOURCES.resolve("HttpConnection.java")) + read(FUTURES.resolve("FuturesRoutes.java"));
        assertThat(api.operations.values().stream().map(Object::toString))
            .hasSameElementsAs(find("\"((?:GET|POST|PUT|DELETE) /[^\"]+)", source).toList());
    }

    private void checkRequests(final List<Example> examples) throws IOException {
        final Set<String> names = new TreeSet<>();
        api.operations.values().forEach(operation -> names.addAll(operation.parameters().keySet()));
        try (Stream<Path> files = Stream.concat(Files.list(SOURCES), Files.list(FUTURES))) {
            files.map(OpenApiTest::read)
                .flatMap(source -> find("(?:params\\.\\w+\\(|params, |\\b(?:id|price|quantity)\\()\"(\\w+)\"", source))
                .forEach(names::add);
        }
        names.removeAll(SIGNING);
        for (final OpenApi.Operation operation : api.operations.values()) {
            final List<Example> probes = examples.stream().filter(each -> each.operation() == operation)
                .map(each -> each.with(UNKNOWN, "1")).toList();
            checkWeight(probes.get(0));
            if (operation.text("x-ignores-parameters") == null) {
                operation.parameters().keySet().stream().filter(names::contains)
                    .forEach(name -> checkListed(probes, name));
                checkUnlisted(probes.get(0),
                    names.stream().filter(name -> !operation.parameters().containsKey(name)).toList());
            }
        }
    }

    /** A listed parameter is read, is mandatory if the description says so, and accepts the listed values. */
    private void checkListed(final List<Example> probes, final String name) {
        final OpenApi.Operation operation = probes.get(0).operation();
        if (operation.requires(name)) {
            assertThat(refusal(probes.get(0).with(name, ""))).contains("Mandatory parameter '" + name + "'");
        }
        final String error = probes.stream().map(probe -> refusal(probe.with(name, "x")))
            .filter(message -> !message.matches("Not all sent.*\\b" + name + ",.*")).findFirst()
            .orElseThrow(() -> new AssertionError(operation + " does not read " + name));
        // A list accepts only some of these values.
        if (!name.endsWith("TimeInForce") && !"selfTradePreventionMode".equals(name) && !error.contains("true,")) {
            assertThat(find("must be one of (.*)\\.", error).flatMap(all -> Stream.of(all.split(", "))))
                .as("%s %s", operation, name)
                .containsExactlyInAnyOrderElementsOf(api.choices(operation.parameters().get(name)));
        }
    }

    /** An error has room for four names. */
    private void checkUnlisted(final Example probe, final List<String> names) {
        for (int i = 0; i < names.size(); i += 4) {
            final List<String> some = names.subList(i, Math.min(names.size(), i + 4));
            Example request = probe;
            for (final String name : some) {
                request = request.with(name, "1");
            }
            assertThat(refusal(request)).as("%s", request).contains('[' + String.join(", ", some) + ", " + UNKNOWN);
        }
    }

    private void checkWeight(final Example probe) {
        final OpenApi.Operation operation = probe.operation();
        assertThat(weight(probe.with("symbol", symbol(operation)))).as("%s", operation)
            .isEqualTo(operation.text("x-weight"));
        assertThat(weight(probe.with("symbol", ""))).as("%s", operation)
            .isEqualTo(Objects.requireNonNullElse(operation.text("x-weight-max"), operation.text("x-weight")));
    }

    /** Measures again if the count was reset meanwhile. */
    private String weight(final Example probe) {
        final long minute = TimeUnit.MILLISECONDS.toMinutes(System.currentTimeMillis());
        http(probe);
        final int before = usedWeight;
        http(probe);
        return minute == TimeUnit.MILLISECONDS.toMinutes(System.currentTimeMillis())
            ? Integer.toString(usedWeight - before) : weight(probe);
    }

    private String refusal(final Example example) {
        final JsonElement body = http(example);
        assertThat(api.mismatches(example.operation(), 400, body)).isEmpty();
        return body.getAsJsonObject().get("msg").getAsString();
    }

    private List<Example> examples() {
        final List<String> lines = new ArrayList<>(read(Path.of("src/test/resources/io/everbook/history/api",
            "requests.txt")).replaceAll("\n +", " ").lines().filter(line -> !line.startsWith("#")).toList());
        final List<String> listed = lines.stream().map(line -> line.split(" ")[0]).toList();
        api.operations.keySet().stream().filter(id -> !listed.contains(id)).forEach(lines::add);
        return lines.stream().map(line -> line.split("[ =]")).map(words -> {
            final OpenApi.Operation operation = api.operations.get(words[0]);
            Example example = new Example(operation, Map.of());
            for (int i = 1; i < words.length; i += 2) {
                assertThat(operation.parameters()).containsKey(words[i]);
                example = example.with(words[i], words[i + 1]);
            }
            return operation.requires("symbol") ? example.with("symbol", symbol(operation)) : example;
        }).toList();
    }

    private static boolean isFutures(final OpenApi.Operation operation) {
        return operation.path().startsWith("/fapi/");
    }

    private static String symbol(final OpenApi.Operation operation) {
        return isFutures(operation) ? PERPETUAL : "BTCUSDT";
    }

    private JsonElement http(final Example example) {
        final OpenApi.Operation operation = example.operation();
        final HttpResponse<String> response = send(HttpRequest.newBuilder(
            URI.create("http://127.0.0.1:" + served.gateway().jsonPort() + operation.path() + '?' + query(example)))
            .timeout(Duration.ofMinutes(2)).header("X-MBX-APIKEY", ANN + ".hmac")
            .method(operation.method(), HttpRequest.BodyPublishers.noBody()));
        usedWeight = Integer.parseInt(response.headers().firstValue("X-MBX-USED-WEIGHT-1M").orElseThrow());
        return JsonParser.parseString(response.body());
    }

    private JsonElement webSocket(final JsonClient socket, final Example example) {
        final OpenApi.Operation operation = example.operation();
        socket.send(JsonClient.request("1", operation.text("x-websocket-method"), query(example
            .with("returnRateLimits", "false")
            .with("apiKey", operation.node().has("security") ? ANN + ".hmac" : ""))), true);
        final JsonObject response = JsonParser.parseString(socket.receive()).getAsJsonObject();
        return response.get(response.has("result") ? "result" : "error");
    }

    private String query(final Example example) {
        final boolean isSigned = example.operation().node().has("security");
        final Example timed = !isSigned ? example
            : example.with("recvWindow", "60000").with("timestamp", Long.toString(System.currentTimeMillis()));
        final String query = Pattern.compile("\\$(\\w+)")
            .matcher(timed.params().entrySet().stream().map(Object::toString).collect(Collectors.joining("&")))
            .replaceAll(name -> seen.get(name.group(1)).getAsString());
        return isSigned ? query + "&signature=" + new Signer(key).sign(query) : query;
    }

    private static Stream<String> find(final String pattern, final String text) {
        return Pattern.compile(pattern).matcher(text).results().map(found -> found.group(1));
    }

    private static String read(final Path file) {
        try {
            return Files.readString(file);
        } catch (final IOException ex) {
            throw new UncheckedIOException(ex);
        }
    }
}
