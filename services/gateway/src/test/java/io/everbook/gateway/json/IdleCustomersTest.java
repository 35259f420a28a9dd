package io.everbook.gateway.json;

import io.everbook.api.ChangeSession;
import io.everbook.api.LogOutParticipant;
import io.everbook.api.RevokeKey;
import io.everbook.engine.EngineConfig;
import io.everbook.gateway.sandbox.FixClient;
import io.everbook.gateway.sandbox.JsonClient;
import io.everbook.gateway.sandbox.SandboxExchange;
import io.everbook.gateway.sandbox.SandboxMarket;
import io.everbook.site.access.NewKey;
import io.everbook.testing.Suite;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.stream.IntStream;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

@Tag(Suite.MEDIUM)
class IdleCustomersTest extends JsonRig {
    @Test
    void shouldCloseOnlyTheStreamsOfAKeyThatIsRevokedOrReplaced() {
        final JsonClient ann = loggedOn(ANN);
        final JsonClient bob = loggedOn(BOB);
        final JsonClient unsubscribed = loggedOn(ANN);
        List.of(ann, bob, unsubscribed).forEach(line -> ask(line, "userDataStream.subscribe"));
        ask(unsubscribed, "userDataStream.unsubscribe");
        assertThat(next(unsubscribed)).contains("eventStreamTerminated");

        served.administer(SandboxMarket.key(BOB, "other", NewKey.pair()));
        served.administer(new RevokeKey().participant(ANN).name(SandboxMarket.KEY));
        assertThatThrownBy(ann::receive).hasMessageContaining("1008: the key is revoked");
        assertThat(ask(unsubscribed, "account.status")).contains("-2015");
        assertThat(ask(bob, "account.status")).contains("'status':200");

        served.administer(SandboxMarket.key(BOB, SandboxMarket.KEY, NewKey.pair()));
        assertThatThrownBy(bob::receive).hasMessageContaining("1008: the key is revoked");
        served.administer(new LogOutParticipant().participant(ANN));
        assertThatThrownBy(unsubscribed::receive).hasMessageContaining("1008: the operator has disconnected");
    }

    @Test
    void shouldKnowAfterARestartThatAnUnusedSessionHasMissedNoEvent() {
        final String request = "11=never|55=BTC/USDT|54=1";
        final String before = FixClient.field(expect(trader(ANN).send("H", request), "35=8"), 58);

        restart(gatewayConfig());
        final FixClient ann = line(ANN, "EVERBOOK").logOn(signers.get(ANN), "|141=Y");
        expect(ann, "35=A");
        expect(ann.send("H", request), "35=8|58=" + before);
    }

    @Test
    void shouldServeMoreSessionsThanTheEngineHasConnectionsAndKeepTheirOrders() {
        served.close();
        served = new SandboxExchange(directory.resolve("small"),
            EngineConfig.builder().spotRisk().maxConnections(4).conclude().amongSites(),
            gatewayConfig().directory(directory.resolve("small-gateway")), JsonRig::warn);
        final List<Integer> customers = IntStream.range(ANN, ANN + 6).boxed().toList();
        customers.forEach(id -> signers.put(id, served.addTrader(id)));
        served.administer(new ChangeSession().targetSession(ANN).account(ANN).cancelOnDisconnect());

        final List<JsonClient> lines = customers.stream().map(this::loggedOn).toList();
        lines.forEach(line ->
            assertThat(ask(line, "order.place " + BTC + BID + "&newClientOrderId=mine")).contains("'status':'NEW'"));
        lines.forEach(line ->
            assertThat(ask(line, "order.cancel " + BTC + "origClientOrderId=mine")).contains("'status':200"));
    }
}
