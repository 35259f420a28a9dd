package io.everbook.gateway.json;

import io.everbook.api.DefineKey;
import io.everbook.api.KeyRight;
import io.everbook.embedded.EmbeddedExchange;
import io.everbook.gateway.GatewayConfig;
import io.everbook.gateway.keys.MasterKey;
import io.everbook.gateway.sandbox.JsonClient;
import io.everbook.gateway.sandbox.SandboxMarket;
import io.everbook.gateway.sandbox.Signer;
import io.everbook.site.access.NewKey;
import io.everbook.testing.Suite;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;

import static org.assertj.core.api.Assertions.assertThat;

class ApiKeysTest extends JsonRig {
    private final MasterKey master = MasterKey.generate();

    @Override
    protected GatewayConfig gatewayConfig() {
        return super.gatewayConfig().hmacMasterKeys(List.of(master.text()));
    }

    @Test
    void shouldAcceptAnHmacSecretOnlyForItsOwnParticipantAndKey() {
        final NewKey key = master.newKey(ANN, "api");
        served.administer(use(ANN, key));
        assertThat(order(ANN, BID)).startsWith("200 ");
        assertThat(ask(loggedOn(ANN), "order.place " + BTC + BID)).contains("'status':'NEW'");
        trader(ANN);

        served.administer(use(ANN, key).networks("192.0.2.0/24"));
        assertThat(order(ANN, BID)).contains("-2015");
        served.administer(use(ANN, master.newKey(ANN, "other")));
        assertThat(order(ANN, BID)).contains("-2015");
        served.administer(use(BOB, key));
        assertThat(order(BOB, BID)).contains("-2015");
    }

    @Test
    @Tag(Suite.MEDIUM)
    void shouldKeepSecretsValidWhileTheirMasterKeyIsListed() {
        final MasterKey next = MasterKey.generate();
        served.administer(use(ANN, master.newKey(ANN, "api")));
        served.administer(use(BOB, next.newKey(BOB, "api")));
        assertThat(order(BOB, BID)).contains("-2015");

        restart(gatewayConfig().hmacMasterKeys(List.of(next.text(), master.text())));
        assertThat(List.of(order(ANN, BID), order(BOB, BID))).allMatch(response -> response.startsWith("200 "));
    }

    @Test
    void shouldLetAReadOnlyKeyQueryButSendNoCommand() {
        order(ANN, BID + "&newClientOrderId=a");
        served.administer(use(ANN, master.newKey(ANN, "api")).rights(KeyRight.DROP_COPY));
        final long before = served.exchange().call(EmbeddedExchange::sequence).join();
        final JsonClient line = loggedOn(ANN);

        assertThat(call(ANN, "GET", "openOrders", "symbol=BTCUSDT")).contains("'clientOrderId':'a'");
        assertThat(ask(line, "account.status")).contains("'balances'");
        assertThat(ask(line, "order.status " + BTC + "origClientOrderId=b")).contains("-2013");
        assertThat(List.of(order(ANN, BID), call(ANN, "DELETE", "openOrders", "symbol=BTCUSDT"),
            ask(line, "order.cancel " + BTC + "origClientOrderId=a"), ask(line, "orderList.place.oco " + OCO)))
            .allMatch(response -> response.contains("-2015") && response.contains("read-only"));
        expectEnd(line(ANN, "EVERBOOK").logOn(signers.get(ANN), ""), "not authorised");
        assertThat(served.exchange().call(EmbeddedExchange::sequence).join()).isEqualTo(before);
    }

    @Test
    @Tag(Suite.MEDIUM)
    void shouldRefuseAndThrottleAlikeWhetherOrNotAKeyExists() {
        served.administer(use(ANN, master.newKey(ANN, "api")));
        final List<String> keys = List.of("2.api", "3.api", "2.other", "99.api");
        assertThat(keys.stream().map(key -> text(send(request("account?signature=AAAA&recvWindow=60000&timestamp="
            + System.currentTimeMillis()).header("X-MBX-APIKEY", key)))).distinct())
            .singleElement().asString().startsWith("401 {'code':-2015");

        final JsonClient line = socket("/ws-api/v3");
        for (final String key : keys) {
            final String[] wrong =
                Collections.nCopies(100, "session.logon signature=AAAA&apiKey=" + key).toArray(String[]::new);
            assertThat(Stream.generate(() -> pipeline(line, wrong)).limit(10).flatMap(List::stream)
                .filter(each -> !each.contains("-2015")).findFirst()).as(key).get().asString()
                .contains("Too many wrong signatures");
        }
        assertThat(order(ANN, BID)).startsWith("200 ");
    }

    private DefineKey use(final int trader, final NewKey key) {
        signers.put(trader, new Signer(key));
        return SandboxMarket.key(trader, SandboxMarket.KEY, key);
    }
}
