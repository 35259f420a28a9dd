package io.everbook.testkit.verify.gateway;

import io.everbook.cli.Everbook;
import io.everbook.gateway.sandbox.Signer;
import io.everbook.site.access.NewKey;
import io.everbook.testing.FreePorts;
import io.everbook.testing.Suite;
import io.everbook.testing.Tools;
import io.everbook.testkit.process.ChildProcess;
import io.everbook.testkit.process.JavaCommand;
import io.everbook.testkit.process.Waiting;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;

import static org.assertj.core.api.Assertions.assertThat;

/** Runs unmodified Binance client libraries against {@code everbook serve}. They can connect to nothing else. */
@Tag(Suite.SYSTEM)
@Tag(Suite.SLOW)
class ClientLibrariesTest {
    private static final long TIMEOUT_MS = 240_000;

    @TempDir
    private Path directory;
    private ChildProcess serve;
    private String port;
    private String keys;

    @BeforeEach
    void start() throws Exception {
        final CompletableFuture<String> ready = new CompletableFuture<>();
        final Pattern address = Pattern.compile("JSON at http://127.0.0.1:(\\d+)");
        final String fixPort = Integer.toString(FreePorts.reserve(2) + 1);
        serve = ChildProcess.start("serve", java().of(Everbook.class.getName(), "serve", "--dir",
            directory.resolve("venue").toString(), "--fix-port", fixPort, "--json-port", "0"), directory,
            line -> address.matcher(line).results().forEach(found -> ready.complete(found.group(1))));
        port = ready.get(TIMEOUT_MS, TimeUnit.MILLISECONDS);
        keys = directory.resolve("venue/keys").toString();
        // The address is printed before the HMAC keys exist, and each request for them uses up request weight.
        final Path lastKey = Path.of(keys, "3.hmac");
        Waiting.until(() -> Files.exists(lastKey), TIMEOUT_MS, lastKey::toString);
        awaitLastKey(lastKey);
    }

    /** A signed request succeeds once the gateway has read the key from the journal. */
    private void awaitLastKey(final Path file) throws IOException, InterruptedException {
        final HttpClient http = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
        final long endMs = System.currentTimeMillis() + TIMEOUT_MS;
        for (String body = ""; !body.startsWith("["); Waiting.pause()) {
            assertThat(System.currentTimeMillis()).as(body).isLessThan(endMs);
            final String query = "timestamp=" + System.currentTimeMillis();
            final String secret = Files.readString(file).strip();
            final String signature = secret.isEmpty() ? "" : new Signer(new NewKey(secret, "")).sign(query);
            body = http.send(HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port
                + "/sapi/v1/asset/tradeFee?" + query + "&signature=" + signature))
                .header("X-MBX-APIKEY", "3.hmac").timeout(Duration.ofMillis(TIMEOUT_MS)).build(),
                HttpResponse.BodyHandlers.ofString()).body();
        }
    }

    @AfterEach
    void stop() {
        serve.kill();
    }

    @ParameterizedTest
    @ValueSource(strings = {"Ed25519", "HMAC"})
    void shouldServeEverySpotCallOfTheNodeLibraries(final String signature) throws IOException {
        Tools.assumeInstalled("node", "npm");
        final Path scripts = NodeLibraries.install();

        assertThat(run(List.of("node", scripts.resolve("main.mjs").toString(), port, keys, signature)))
            .contains("ccxt: 79 work, 0 left out", "binance: 104 work, 9 left out",
                "binance-spot: 109 work, 8 left out", "binance-api-node: 46 work, 0 left out");
    }

    @Test
    void shouldLetCcxtTradeThePerpetual() throws IOException {
        Tools.assumeInstalled("node", "npm");
        final Path script = NodeLibraries.install().resolve("ccxt-futures.mjs");

        assertThat(run(List.of("node", script.toString(), port, keys, "Ed25519", "trading"))).contains("DONE");
    }

    /** With an empty hosts file, the JVM resolves no name. */
    @Test
    void shouldLetXChangeTrade() throws IOException {
        assertThat(run(java().flag("-Djdk.net.hosts.file=" + Files.createFile(directory.resolve("hosts")))
            .of(XChangeTrader.class.getName(), port, keys))).contains("DONE");
    }

    private static JavaCommand java() {
        return new JavaCommand().flag("-XX:TieredStopAtLevel=1").flag("-XX:+UseSerialGC");
    }

    private List<String> run(final List<String> command) throws IOException {
        final List<String> lines = new CopyOnWriteArrayList<>();
        try (ChildProcess client = ChildProcess.start("client", command, directory, lines::add)) {
            final boolean hasPassed = client.awaitExit(TIMEOUT_MS) && client.exitCode() == 0;
            assertThat(hasPassed).as("%s%n%s%n%s", String.join("\n", lines),
                Files.readString(directory.resolve("client.err")), Files.readString(directory.resolve("serve.err")))
                .isTrue();
        }
        return lines;
    }
}
