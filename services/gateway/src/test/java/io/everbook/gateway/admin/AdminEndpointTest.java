package io.everbook.gateway.admin;

import io.everbook.api.AdjustBalance;
import io.everbook.api.DefineSession;
import io.everbook.api.RaiseLimits;
import io.everbook.engine.EngineConfig;
import io.everbook.gateway.GatewayConfig;
import io.everbook.gateway.keys.MasterKey;
import io.everbook.gateway.sandbox.GatewayFixture;
import io.everbook.gateway.sandbox.SandboxExchange;
import io.everbook.gateway.sandbox.SandboxMarket;
import io.everbook.gateway.sandbox.Signer;
import io.everbook.site.access.NewKey;
import io.everbook.testing.Suite;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpRequest;
import java.time.Duration;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

class AdminEndpointTest extends GatewayFixture {
    private static final int SESSION = 9;
    private static final int CUSTOMER = 1_000_001;
    private static final String KEY = "customers/1000001/keys/api";
    private static final String TOKEN = AdminTokens.generate();
    private static final InetSocketAddress ANY_PORT = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
    private static final String BID = "side=BUY&type=LIMIT&price=100&quantity=1";

    private final MasterKey master = MasterKey.generate();

    @Override
    protected GatewayConfig gatewayConfig() {
        return super.gatewayConfig().hmacMasterKeys(List.of(master.text()))
            .admin(ANY_PORT, SESSION, Map.of("w".repeat(32), TOKEN));
    }

    @BeforeEach
    void defineSession() {
        served.administer(new DefineSession().newSession(SESSION).participant(1).trader(false).enrol(true));
    }

    @Test
    @Tag(Suite.MEDIUM)
    void shouldCreateACustomerOnceAndNeverRestoreARevokedSecret() {
        final String created = admin("PUT", KEY, "");
        assertThat(created).startsWith("201 ").contains("'apiKey':'1000001.api'");
        signers.put(CUSTOMER, new Signer(new NewKey(created.replaceFirst(".*'secret':'(\\w+).*", "$1"), "")));
        assertThat(created).contains("'apiKeyWithToken':'1000001.api." + signers.get(CUSTOMER).token());
        served.administer(new AdjustBalance().account(CUSTOMER).asset(3).deposit(1_000_000_000));
        assertThat(order(CUSTOMER, BID)).contains("'status':'NEW'");

        final MasterKey next = MasterKey.generate();
        restart(gatewayConfig().hmacMasterKeys(List.of(next.text(), master.text())));
        assertThat(admin("PUT", KEY, "{}")).isEqualTo(created.replaceFirst("201", "200"));
        assertThat(admin("PUT", KEY, "{'readOnly':true}")).startsWith("409 ").doesNotContain("'secret'");
        assertThat(admin("PUT", KEY + 2, "{'readOnly':true}")).contains(next.id(), "'readOnly':true");
        assertThat(admin("GET", "masterKeys/" + master.id(), "")).contains(".api'").doesNotContain("api2", "secret");

        assertThat(admin("DELETE", KEY, "")).isEqualTo("200 {'existed':true}");
        assertThat(admin("DELETE", KEY, "")).isEqualTo("200 {'existed':false}");
        assertThat(order(CUSTOMER, BID)).contains("-2015");
        assertThat(admin("PUT", KEY, "")).startsWith("201 ");
        assertThat(order(CUSTOMER, BID)).contains("-2015");
    }

    @Test
    void shouldRegisterAPublicKey() {
        final NewKey pair = NewKey.pair();
        final String body = "{'networks':'127.0.0.1, ::1','publicKey':'-----BEGIN PUBLIC KEY-----\\r\\nMCowBQYDK2VwAyEA"
            + Base64.getEncoder().encodeToString(HexFormat.of().parseHex(pair.known().split(":")[1]))
            + "\\r\\n-----END PUBLIC KEY-----'}";
        assertThat(admin("PUT", KEY, body)).startsWith("201 ").contains("'secret':null");
        signers.put(CUSTOMER, new Signer(pair));
        assertThat(call(CUSTOMER, "GET", "openOrders", "symbol=BTCUSDT")).isEqualTo("200 []");
        assertThat(admin("PUT", "customers/1000002/keys/api", body)).startsWith("409 ");
        assertThat(admin("GET", "customers/1000002", "")).startsWith("404 ");
    }

    @Test
    void shouldRefuseBadRequestsAndChangeNothing() {
        assertThat(send(adminRequest("PUT", KEY, "")).statusCode()).isEqualTo(401);
        assertThat(send(adminRequest("PUT", KEY, "").header("Authorization", "Bearer " + TOKEN + 0)).statusCode())
            .isEqualTo(401);
        for (final String body : List.of("[]", "{} {}", "{'readonly':true}", "{'readOnly':'yes'}", "{'publicKey':''}",
            "{'readOnly':true,'readOnly':false}", "{'networks':'home'}", "{'expireTime':1}", "{'expireTime':1e30}")) {
            assertThat(admin("PUT", KEY, body)).as(body).startsWith("400 ");
        }
        assertThat(admin("PUT", KEY, "{'publicKey':'-----BEGIN PUBLIC KEY-----MCowBQYDK2VwAyEA" + "A".repeat(43)
            + "=-----END PUBLIC KEY-----'}")).startsWith("400 ").contains("small order");
        assertThat(admin("PUT", "customers/1/keys/api", "")).startsWith("400 ");
        assertThat(admin("PUT", KEY + "x".repeat(30), "")).startsWith("400 ");
        assertThat(admin("PUT", KEY + "?readOnly=true", "")).startsWith("404 ");

        served.addUnfundedTrader(CUSTOMER, "api", master.newKey(CUSTOMER, "api"));
        assertThat(List.of(admin("PUT", KEY, ""), admin("DELETE", KEY, ""))).allMatch(text -> text.startsWith("403 "));
        assertThat(admin("GET", "customers/" + CUSTOMER, "")).startsWith("404 ");
        restart(gatewayConfig().admin(ANY_PORT, SandboxMarket.OPERATOR, Map.of("web", TOKEN)));
        assertThat(admin("DELETE", KEY, "")).startsWith("503 ").contains("role ENROL");
        assertThatThrownBy(() -> new AdminTokens(Map.of("web", "short"))).hasMessageContaining("is not a token");
    }

    @Test
    @Tag(Suite.MEDIUM)
    void shouldWarnBeforeALimitAndCreateNothingBeyondIt() throws InterruptedException {
        final BlockingQueue<String> warnings = new LinkedBlockingQueue<>();
        served.close();
        served = new SandboxExchange(directory.resolve("small"),
            EngineConfig.builder().spotRisk().maxSessions(5).conclude().amongSites(),
            gatewayConfig().directory(directory.resolve("other")), warnings::add);
        defineSession();
        admin("PUT", "customers/2000001/keys/api", "");
        admin("PUT", "customers/2000002/keys/api", "");
        assertThat(warnings.poll(1, TimeUnit.MINUTES)).startsWith("engine.maxSessions is 5, and 4 are in use");
        admin("PUT", "customers/2000003/keys/api", "");

        assertThat(admin("PUT", KEY, "")).startsWith("507 ");
        assertThat(served.gateway().limitsUsed().get("engine.maxSessions")).isGreaterThanOrEqualTo(0.8);
        served.administer(new RaiseLimits().maxSessions(6));
        assertThat(admin("PUT", KEY, "")).startsWith("201 ");
    }

    @Test
    void shouldCreateAndRevokeKeysWhileEngineTimeIsAhead() {
        jumpAhead(Duration.ofHours(8));

        assertThat(admin("PUT", KEY, "")).startsWith("201 ");
        assertThat(admin("DELETE", KEY, "")).isEqualTo("200 {'existed':true}");
    }

    private String admin(final String method, final String path, final String body) {
        return text(send(adminRequest(method, path, body).header("Authorization", "Bearer " + TOKEN)));
    }

    private HttpRequest.Builder adminRequest(final String method, final String path, final String body) {
        final URI uri = URI.create("http://127.0.0.1:" + served.gateway().adminPort() + "/admin/v1/" + path);
        return HttpRequest.newBuilder(uri).timeout(Duration.ofMinutes(1))
            .method(method, HttpRequest.BodyPublishers.ofString(body.replace('\'', '"')));
    }
}
