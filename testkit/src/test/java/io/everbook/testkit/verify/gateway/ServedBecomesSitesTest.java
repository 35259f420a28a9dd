package io.everbook.testkit.verify.gateway;

import io.everbook.api.DefineKey;
import io.everbook.api.KeyRight;
import io.everbook.api.SetOrderLimits;
import io.everbook.client.ClientConfig;
import io.everbook.embedded.EmbeddedExchange;
import io.everbook.gateway.Gateway;
import io.everbook.gateway.sandbox.FixClient;
import io.everbook.gateway.sandbox.GatewayFixture;
import io.everbook.gateway.sandbox.JsonClient;
import io.everbook.gateway.sandbox.SandboxMarket;
import io.everbook.gateway.sandbox.SocketClient;
import io.everbook.site.SiteBeginning;
import io.everbook.site.SiteConfig;
import io.everbook.site.access.NewKey;
import io.everbook.testing.Suite;
import io.everbook.testkit.process.Hosts;
import io.everbook.testkit.process.Rig;
import io.everbook.testkit.process.RunComponents;
import io.everbook.testkit.process.Waiting;
import io.everbook.testkit.process.Workspace;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.util.Map;
import java.util.stream.Stream;

import static org.assertj.core.api.Assertions.assertThat;

@Tag(Suite.SYSTEM)
@Tag(Suite.SLOW)
class ServedBecomesSitesTest extends GatewayFixture {
    @Test
    void shouldGoOnWithItsOrdersKeysAndFixNumbers() throws IOException {
        final NewKey key = NewKey.pair();
        served.administer(new DefineKey().participant(1).name("gateways").proof(key.known())
            .rights(KeyRight.TRADER, KeyRight.GATEWAY, KeyRight.JOURNAL));
        served.administer(new SetOrderLimits().instrument(1).maxIcebergParts(1_000));
        expect(trader(ANN).send("D", FixClient.order("entered at the embedded exchange", 2, "100")), "34=2|150=0");
        served.exchange().call(EmbeddedExchange::snapshot).join().join();
        served.close();

        final Workspace workspace = new Workspace("served", directory.resolve("providers"));
        try (Rig sites = new Rig(Providers.NAMES, workspace, Map.of(1, "operator"),
            RunComponents.real().with(Map.of("engine.risk", "SPOT")), Hosts.LOOPBACK)) {
            Providers.NAMES.forEach(
                name -> SiteBeginning.prepare(SiteConfig.load(workspace.configuration(name)), directory));
            sites.start();
            try (Gateway gateway = Gateway.launch(gatewayConfig().engine(SandboxMarket.engine())
                .sites(new ClientConfig().members(sites.members()).participant(1).secret(key.own())))) {
                assertThat(Waiting.holds(() -> gateway.status().isReady(), 30_000)).as("%s", gateway.status()).isTrue();
                goOn(gateway);
            }
        } finally {
            workspace.removeMemory();
        }
    }

    private void goOn(final Gateway gateway) {
        final FixClient ann = closedLater(new FixClient(SocketClient.connect(gateway.fixPort()), ANN, "EVERBOOK"));
        expect(ann.next(3).logOn(signers.get(ANN), ""), "35=A|34=3");
        final JsonClient bob = closedLater(JsonClient.loggedOn(gateway.jsonPort(), BOB, signers.get(BOB)));
        bob.send(JsonClient.request("1", "depth", "symbol=BTCUSDT"), true);
        assertThat(next(bob)).as("as the snapshot has it").contains("'asks':[['100.00','0.00100000']]");

        bob.send(JsonClient.order("buy", 1, "100"), true);
        assertThat(next(bob)).contains("'status':'FILLED'");
        expect(ann, "34=4|150=F|11=entered at the embedded exchange");
        cancelAllWhileBusy(ann, "530=1|55=BTC/USDT");
        cancelAllWhileBusy(ann, "530=7");
    }

    /** Only sites decide other commands while a large order matches, so an embedded exchange cannot show this. */
    private static void cancelAllWhileBusy(final FixClient ann, final String scope) {
        final String name = scope.substring(4, 5);
        expect(ann.send("D", FixClient.order("frozen" + name, 1, "50")), "150=0");
        for (int i = 0; i < 12; i++) {
            expect(ann.send("D", FixClient.order(name + '-' + i, 2, "100").replace("38=0.001", "38=0.01|111=0.00001")),
                "150=0");
        }

        ann.write(
            ann.frame("D", FixClient.now(), FixClient.order(name, 1, "100").replace("38=0.001", "38=0.12")), false);
        ann.send("q", "11=all|" + scope + "|60=" + FixClient.now());

        assertThat(Stream.generate(ann::receive).filter(each -> each.contains("|35=r|")).findFirst())
            .get().asString().contains("|531=" + name + '|');
        expect(ann.send("AF", "584=left|585=7"), "911=0");
    }
}
