package io.everbook.testkit.verify.gateway;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import io.everbook.api.Reopen;
import io.everbook.gateway.Gateway;
import io.everbook.gateway.GatewayConfig;
import io.everbook.gateway.GatewayStatus;
import io.everbook.gateway.sandbox.FixClient;
import io.everbook.gateway.sandbox.JsonClient;
import io.everbook.gateway.sandbox.SandboxMarket;
import io.everbook.gateway.sandbox.SocketClient;
import io.everbook.protocol.InstrumentState;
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

import java.math.BigDecimal;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * A gateway lives through the promotion of a standby that lacks acknowledged orders and fills. Its configuration has no
 * engine settings. One trader sells over FIX, and another buys over JSON.
 */
@Tag(Suite.SYSTEM)
class LossyPromotionTest {
    private static final int SELLER = SandboxMarket.FIRST_TRADER;
    private static final int BUYER = SELLER + 1;
    private static final String KEPT = Customers.name(SELLER, 1);
    private static final String LOST = Customers.name(SELLER, 2);
    private static final long TIMEOUT_MS = 60_000;

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path directory;
    private final FixBlotter blotter = new FixBlotter();
    private final AtomicReference<Throwable> fatalError = new AtomicReference<>();
    private Providers providers;
    private Gateway gateway;
    private FixClient seller;
    private JsonClient buyer;

    @BeforeEach
    void start() {
        providers = new Providers(
            new Workspace("lossy", directory), RunComponents.siteJava(), List.of("aws", Providers.STANDBY));
        providers.start(2, 0);
        assertThat(providers.gatewayFile(0)).content().doesNotContain("engine.");
        gateway = Gateway.launch(GatewayConfig.load(providers.gatewayFile(0)).onFatalError(fatalError::set));
        gateway.awaitReady();
    }

    @AfterEach
    void stop() {
        CloseHelper.closeAll(seller, buyer, gateway, providers, providers.workspace()::removeMemory);
    }

    @Test
    void shouldVoidTheLostReportsAndKeepServing() {
        connect(1);
        seller.send("D", FixClient.order(KEPT, 2, "50000").replace("38=0.001", "38=0.003"));
        receive("150=0");
        buy("kept");
        providers.cutOffStandby();

        final String sentAt = FixClient.now();
        seller.send("D", FixClient.order(LOST, 2, "60000"));
        receive("150=0");
        final String voidFill = buy("lost");
        assertThat(buyersCoins()).isEqualByComparingTo("1000000.002");
        final long lostMs = System.currentTimeMillis();
        promote();

        connect(4);
        assertThat(seller.receive()).contains("|35=2|", "|7=3|");
        seller.send("2", "7=" + (Integer.parseInt(FixClient.field(voidFill, 34)) + 1) + "|16=0");
        assertThat(receive("150=H")).contains("|19=" + FixClient.field(voidFill, 17) + "|");
        assertThat(receive("150=4")).contains("|11=" + LOST + "|", "|58=LOST");
        receive("148=REPORTS_VOID");
        assertThat(receive("150=D")).contains("|11=" + KEPT + "|");
        seller.next(3).send("D", "43=Y|122=" + sentAt + "|" + FixClient.order(LOST, 2, "60000"));
        assertThat(receive("150=8")).contains("|11=" + LOST + "|", "|58=LOST");

        assertThat(buyersCoins()).isEqualByComparingTo("1000000.001");
        buy("later");
        assertThat(blotter.differences(providers.journal().visibleTo(SELLER))).isEmpty();
        assertThat(blotter.counts()).containsEntry(FixBlotter.VOIDED_BY_NEWS, 0L);
        final JsonObject loss = query("voidedReports").getAsJsonArray().get(0).getAsJsonObject();
        assertThat(lostMs).isStrictlyBetween(loss.get("startTime").getAsLong(), loss.get("endTime").getAsLong());
        assertThat(loss.toString()).contains("\"lost\"").doesNotContain("\"kept\"", "\"later\"");
    }

    private void promote() {
        final long lastLost = gateway.status().sequence();
        providers.rig().killSites();
        providers.promoteStandby(new Promotion("test"));
        providers.administer(List.of(new Reopen().step(InstrumentState.CONTINUOUS, 0)));
        Waiting.until(() -> {
            final GatewayStatus status = gateway.status();
            assertThat(fatalError.get()).doesNotThrowAnyException();
            return status.isReady() && status.connections() == 0 && status.sequence() > lastLost;
        }, TIMEOUT_MS, () -> "the gateway to serve: " + gateway.status());
    }

    private void connect(final int number) {
        CloseHelper.closeAll(seller, buyer);
        buyer = JsonClient.loggedOn(gateway.jsonPort(), BUYER, providers.signer(BUYER));
        seller = new FixClient(SocketClient.connect(gateway.fixPort()), SELLER, FixTrader.ORDER_ENTRY);
        assertThat(seller.next(number).logOn(providers.signer(SELLER), "").receive()).contains("|35=A|");
    }

    /** Returns the seller's report of the fill. */
    private String buy(final String name) {
        buyer.send(JsonClient.order(name, 1, "50000"), true);
        assertThat(buyer.receive()).contains("\"status\":\"FILLED\"");
        return receive("150=F");
    }

    /** Returns the seller's next message other than a gap fill, which must have the field. */
    private String receive(final String field) {
        final String message =
            Stream.generate(seller::receive).filter(next -> !next.contains("|35=4|")).findFirst().orElseThrow();
        assertThat(message).contains("|" + field + "|");
        blotter.apply(message);
        return message;
    }

    private BigDecimal buyersCoins() {
        return query("account.status").getAsJsonObject().getAsJsonArray("balances").asList().stream()
            .map(JsonElement::getAsJsonObject).filter(balance -> "BTC".equals(balance.get("asset").getAsString()))
            .findAny().orElseThrow().get("free").getAsBigDecimal();
    }

    private JsonElement query(final String method) {
        buyer.send(JsonClient.request("1", method, "timestamp=" + System.currentTimeMillis()), true);
        final String response = buyer.receive();
        assertThat(response).contains("\"status\":200");
        return JsonParser.parseString(response).getAsJsonObject().get("result");
    }
}
