package io.everbook.gateway.json;

import io.everbook.api.DefineKey;
import io.everbook.api.KeyRight;
import io.everbook.api.RevokeKey;
import io.everbook.gateway.GatewayConfig;
import io.everbook.gateway.keys.ListenToken;
import io.everbook.gateway.keys.MasterKey;
import io.everbook.gateway.sandbox.JsonClient;
import io.everbook.gateway.sandbox.SandboxMarket;
import io.everbook.gateway.sandbox.Signer;
import io.everbook.site.access.NewKey;
import io.everbook.testing.Suite;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.net.http.HttpRequest;
import java.util.List;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

class ListenKeysTest extends JsonRig {
    private static final String SPOT = "userDataStream";
    private static final String FUTURES = "/fapi/v1/listenKey";

    private final MasterKey master = MasterKey.generate();

    @Override
    protected GatewayConfig gatewayConfig() {
        return super.gatewayConfig().hmacMasterKeys(List.of(master.text()));
    }

    @Test
    void shouldIssueAKeyWithoutASignatureOnlyForTheRightToken() {
        final String token = signers.get(ANN).token();
        final NewKey hmac = master.newKey(ANN, "a.b");
        define(SandboxMarket.key(ANN, "a.b", hmac).rights(KeyRight.DROP_COPY));

        assertThat(keyIn(unsigned("POST", FUTURES, "2.api." + token))).isEqualTo(listenKey(ANN, FUTURES));
        assertThat(unsigned("POST", FUTURES, "2.a.b." + ListenToken.ofSecret(hmac.own()))).startsWith("200 ");
        for (final String method : List.of("POST", "PUT", "DELETE")) {
            assertThat(unsigned(method, FUTURES, "2.api")).contains("-2014", ListenToken.TEXT)
                .isEqualTo(unsigned(method, FUTURES, "77.api"));
            assertThat(unsigned(method, FUTURES, "3.api." + token)).contains("-2015")
                .isEqualTo(unsigned(method, FUTURES, "77.api." + token));
        }
        assertThat(unsigned("GET", "account?recvWindow=60000&timestamp=" + System.currentTimeMillis(),
            "2.api." + token)).contains("Mandatory parameter 'signature'");
    }

    @Test
    void shouldStreamOnlyTheOwnersEventsOnEveryPath() {
        final String key = listenKey(ANN, SPOT);
        final List<JsonClient> plain =
            List.of(socket("/ws/" + key), socket("/private/ws/" + key), socket("/private/ws?listenKey=" + key));
        final JsonClient combined = socket("/stream");
        assertThat(command(combined, "SUBSCRIBE", key)).contains("'result':null");
        order(BOB, BID);
        order(ANN, BID + "&newClientOrderId=own");

        plain.forEach(line -> assertThat(next(line)).startsWith("{'e':'executionReport'").contains("'c':'own'"));
        assertThat(next(combined)).startsWith("{'stream':'" + key + "','data':{'e':'executionReport'");
        assertThat(next(combined)).contains("outboundAccountPosition");

        assertThat(command(combined, "LIST_SUBSCRIPTIONS", "")).contains(key);
        command(combined, "UNSUBSCRIBE", key);
        order(ANN, BID);
        assertThat(command(combined, "LIST_SUBSCRIPTIONS", "")).contains("'result':[]");
    }

    @Test
    @Tag(Suite.MEDIUM)
    void shouldRefuseAChangedKeyAndAnotherCustomersKey() {
        final String key = listenKey(ANN, FUTURES);

        for (int i = 0; i < key.length(); i++) {
            expectRefused(key.substring(0, i) + (i == 0 ? 's' : key.charAt(i) == '3' ? '4' : '3')
                + key.substring(i + 1));
        }
        assertThat(call(BOB, "DELETE", FUTURES, "listenKey=" + key)).contains("-1125").doesNotContain(key);
        assertThat(keyIn(call(ANN, "PUT", FUTURES, "listenKey=" + key))).isEqualTo(key);
    }

    @Test
    @Tag(Suite.MEDIUM)
    void shouldAcceptAKeyAtEveryGatewayThatHasItsMasterKey() {
        final String key = listenKey(ANN, SPOT);
        final String next = MasterKey.generate().text();

        restart(gatewayConfig().directory(directory.resolve("other")).hmacMasterKeys(List.of(next, master.text())));
        final JsonClient line = socket("/ws/" + key);
        order(ANN, BID);
        assertThat(next(line)).contains("executionReport");
        assertThat(call(ANN, "PUT", SPOT, "")).isEqualTo("200 {}");

        restart(gatewayConfig().hmacMasterKeys(List.of()));
        expectRefused(key);
        assertThat(call(ANN, "PUT", SPOT, "")).contains("-1125", "only at the gateway that issued it");
    }

    @Test
    void shouldEndAClosedKeyAndIssueAnother() {
        final String key = listenKey(ANN, FUTURES);
        final JsonClient line = socket("/ws/" + key);
        final JsonClient spot = socket("/ws/" + listenKey(ANN, SPOT));

        assertThat(call(ANN, "DELETE", FUTURES, "")).isEqualTo("200 {}");
        expectExpired(line, "the listen key was closed");
        assertThat(call(ANN, "PUT", FUTURES, "")).contains("-1125");
        socket("/ws/" + listenKey(ANN, FUTURES));
        expectRefused(key);
        order(ANN, BID);
        assertThat(next(spot)).contains("executionReport");
    }

    @Test
    void shouldEndAKeyWithItsApiKeyEvenIfThatIsDefinedAgain() {
        final NewKey pair = NewKey.pair();
        signers.put(ANN, new Signer(pair));
        define(SandboxMarket.key(ANN, "api", pair));
        final String key = listenKey(ANN, FUTURES);
        final JsonClient line = socket("/ws/" + key);

        served.administer(new RevokeKey().participant(ANN).name("api"));
        expectExpired(line, "revoked");
        expectRefused(key);
        define(SandboxMarket.key(ANN, "api", pair));
        expectRefused(key);
    }

    @Test
    void shouldIssueAFuturesKeyAfterALogonButTradeNoSpotThere() {
        final JsonClient line = socket("/ws-fapi/v1");
        final String params = "apiKey=2.api." + signers.get(ANN).token() + "&recvWindow=60000&timestamp="
            + System.currentTimeMillis();
        assertThat(ask(line, "userDataStream.start")).contains("-2014");
        ask(line, "session.logon " + params + "&signature=" + signers.get(ANN).sign(params));

        line.send("{\"id\":1,\"method\":\"userDataStream.start\"}", true);
        assertThat(keyIn(next(line))).isEqualTo(listenKey(ANN, FUTURES));
        assertThat(ask(line, "order.place " + BTC + BID)).contains("-1121", "It is a spot symbol");
    }

    /** The order's response comes through the log, so the gateway has then seen the key. */
    private void define(final DefineKey key) {
        served.administer(key);
        order(BOB, BID);
    }

    private String unsigned(final String method, final String path, final String apiKey) {
        return text(send(request(path).header("X-MBX-APIKEY", apiKey)
            .method(method, HttpRequest.BodyPublishers.noBody())));
    }

    private static String command(final JsonClient line, final String method, final String name) {
        line.send("{\"id\":1,\"method\":\"" + method + "\",\"params\":[\"" + name + "\"]}", true);
        return next(line);
    }

    private void expectRefused(final String key) {
        assertThatThrownBy(() -> socket("/ws/" + key)).hasMessageContaining("HTTP/1.1 400");
    }

    private static void expectExpired(final JsonClient line, final String reason) {
        assertThat(next(line)).startsWith("{'e':'listenKeyExpired'");
        assertThatThrownBy(line::receive).hasMessageContaining(reason);
    }
}
