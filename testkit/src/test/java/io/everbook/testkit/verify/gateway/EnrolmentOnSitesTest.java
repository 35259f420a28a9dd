package io.everbook.testkit.verify.gateway;

import com.google.gson.JsonParser;
import io.everbook.api.DefineSession;
import io.everbook.gateway.Gateway;
import io.everbook.gateway.GatewayConfig;
import io.everbook.gateway.admin.AdminTokens;
import io.everbook.gateway.keys.MasterKey;
import io.everbook.gateway.sandbox.JsonClient;
import io.everbook.gateway.sandbox.Signer;
import io.everbook.site.access.NewKey;
import io.everbook.standby.Promotion;
import io.everbook.testing.Suite;
import io.everbook.testkit.process.RunComponents;
import io.everbook.testkit.process.Waiting;
import io.everbook.testkit.process.Workspace;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.IntStream;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/** Two gateways create the same customers at once, and then live through a promotion that loses one of them. */
@Tag(Suite.SYSTEM)
@Tag(Suite.SLOW)
class EnrolmentOnSitesTest {
    private static final int KEPT = 1_000_000;
    private static final int LOST = 2_000_000;
    private static final long TIMEOUT_MS = 60_000;

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path directory;

    private final HttpClient http = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final String token = AdminTokens.generate();
    private final List<Gateway> gateways = new ArrayList<>();
    private Providers providers;

    @BeforeEach
    void start() {
        providers = new Providers(
            new Workspace("enrolment", directory), RunComponents.siteJava(), List.of("aws", Providers.STANDBY));
        providers.start(0, 0);
        final List<String> masterKeys = List.of(MasterKey.generate().text());
        for (int at = 0; at < 2; at++) {
            final int session = 90 + at;
            providers.administer(
                List.of(new DefineSession().newSession(session).participant(1).trader(false).enrol(true)));
            gateways.add(Gateway.launch(GatewayConfig.load(providers.gatewayFile(at)).hmacMasterKeys(masterKeys)
                .admin(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), session, Map.of("web", token))));
        }
        gateways.forEach(Gateway::awaitReady);
    }

    @AfterEach
    void stop() {
        CloseHelper.closeAll(gateways);
        CloseHelper.closeAll(providers, providers.workspace()::removeMemory);
    }

    @Test
    void shouldAgreeOnOneSecretAndNotReviveALostOne() {
        IntStream.range(KEPT, KEPT + 20).forEach(customer -> {
            final CompletableFuture<String> other =
                CompletableFuture.supplyAsync(() -> enrol(1, customer), Suite.NEW_THREAD);
            assertThat(enrol(0, customer)).isEqualTo(other.join());
        });
        final String kept = enrol(0, KEPT);
        providers.cutOffStandby();
        final String lost = enrol(0, LOST);
        logOn(LOST, lost);

        providers.rig().killSites();
        providers.promoteStandby(new Promotion("test"));

        assertThat(enrol(0, KEPT)).isEqualTo(kept);
        logOn(LOST, enrol(0, LOST));
        assertThatThrownBy(() -> logOn(LOST, lost)).hasMessageContaining("-2015");
    }

    /** Repeats the call until it succeeds, as an application does, and returns the secret. */
    private String enrol(final int at, final int customer) {
        final HttpRequest request = HttpRequest.newBuilder(URI.create(
                "http://127.0.0.1:" + gateways.get(at).adminPort() + "/admin/v1/customers/" + customer + "/keys/api"))
            .header("Authorization", "Bearer " + token).timeout(Duration.ofMillis(TIMEOUT_MS))
            .PUT(HttpRequest.BodyPublishers.noBody()).build();
        final AtomicReference<String> body = new AtomicReference<>();
        Waiting.until(() -> {
            body.set(http.sendAsync(request, HttpResponse.BodyHandlers.ofString()).thenApply(HttpResponse::body)
                .exceptionally(String::valueOf).join());
            return body.get().contains("\"secret\"");
        }, TIMEOUT_MS, () -> "a secret: " + body.get());
        return JsonParser.parseString(body.get()).getAsJsonObject().get("secret").getAsString();
    }

    private void logOn(final int customer, final String secret) {
        JsonClient.loggedOn(gateways.get(0).jsonPort(), customer, new Signer(new NewKey(secret, ""))).close();
    }
}
