package io.everbook.gateway.sandbox;

import io.everbook.api.AdjustBalance;
import io.everbook.api.ChangeInstrumentRules;
import io.everbook.api.ChangeInstrumentTerms;
import io.everbook.api.ChangePolicy;
import io.everbook.api.Command;
import io.everbook.api.DefineInstrument;
import io.everbook.api.DefineParticipant;
import io.everbook.api.DefineSession;
import io.everbook.api.SetName;
import io.everbook.engine.EngineConfig;
import io.everbook.gateway.GatewayConfig;
import io.everbook.perpetuals.MarkMode;
import io.everbook.perpetuals.PerpetualCommands;
import io.everbook.perpetuals.PerpetualSettings;
import io.everbook.perpetuals.Perpetuals;
import io.everbook.perpetuals.PremiumMode;
import io.everbook.perpetuals.PriceEntry;
import io.everbook.protocol.NameKind;
import org.junit.jupiter.api.BeforeEach;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import static org.assertj.core.api.Assertions.assertThat;

/** Adds a perpetual with a mark price of 100 to the sandbox. Each trader has 1,000 USDC. The funding rate is 0. */
public abstract class FuturesFixture extends GatewayFixture {
    protected static final String PERPETUAL = "BTCUSDC-PERP";
    protected static final String PAIR = "BTCUSDC";
    protected static final int INSTRUMENT = 3;
    protected static final int USDC = 4;
    private static final int FEED = 9;
    private static final long DOLLAR = 1_000_000;

    private long observedMs = System.currentTimeMillis();

    protected FuturesFixture() {
    }

    @Override
    protected EngineConfig engineConfig() {
        return EngineConfig.builder().spotRisk().extension(Perpetuals.NAME, new Perpetuals()).conclude().amongSites();
    }

    @Override
    protected GatewayConfig gatewayConfig() {
        return super.gatewayConfig().jsonLimits(0, 0).jsonKeyWeight(0);
    }

    @BeforeEach
    void listPerpetual() {
        served.administer(new ChangePolicy().extension(Perpetuals.NAME));
        list(INSTRUMENT, PERPETUAL);
        Stream.of(new SetName().kind(NameKind.ASSET).id(USDC).name("USDC"),
            new AdjustBalance().account(ANN).asset(USDC).deposit(1_000 * DOLLAR),
            new AdjustBalance().account(BOB).asset(USDC).deposit(1_000 * DOLLAR),
            new DefineParticipant().participant(FEED),
            new DefineSession().newSession(FEED).participant(FEED).trader(false).prices(true))
            .forEach(served::administer);
        mark(100);
    }

    /** Lists a perpetual in USDC, whose base is taken from its name. */
    protected void list(final int instrument, final String name) {
        Stream.of(new DefineInstrument().instrument(instrument).tickSize(10).lotSize(100_000).priceRange(10, 1_000_000),
            new ChangeInstrumentTerms().instrument(instrument).decimals(2, 8, 8, 6),
            new ChangeInstrumentRules().instrument(instrument).assets(1, USDC),
            PerpetualCommands.definePerpetual(instrument, settings().build()),
            new SetName().kind(NameKind.INSTRUMENT).id(instrument).name(name)).forEach(served::administer);
        await(() -> get("/fapi/v1/exchangeInfo"), "'name':'" + name + "'");
    }

    protected static PerpetualSettings.Builder settings() {
        return PerpetualSettings.builder().tier(0, 25_000, 20).tier(5_000 * DOLLAR, 50_000, 10)
            .maxPosition(100_000_000_000L).quorum(1).maxAgeMs(86_400_000).markMode(MarkMode.INDEX)
            .premiumMode(PremiumMode.MARK).intervalMs(1_000).ratePeriodMs(8_000).interest(0).graceMs(0);
    }

    /** Sets the mark price, and returns once the gateway knows it. */
    protected void mark(final long price) {
        final Command<?> prices = PerpetualCommands.setPrices(0,
            new PriceEntry(INSTRUMENT, price * 100, 0, TimeUnit.MILLISECONDS.toNanos(++observedMs) + clockErrorNs()));
        SandboxMarket.require(prices, served.exchange().submitter(FEED).submit(prices).join().reason());
        await(() -> get("/fapi/v1/premiumIndex"), "'markPrice':'" + price + ".00'");
    }

    /** ANN buys 2 from BOB at 100, pays funding at a rate of 0.00001, and is liquidated at 91. */
    protected void payFundingAndLiquidate() {
        accepted(ANN, "POST v1/marginType marginType=ISOLATED");
        accepted(ANN, "POST v1/leverage leverage=10");
        accepted(BOB, "POST v1/order side=SELL&type=LIMIT&price=100&quantity=2");
        accepted(ANN, "POST v1/order side=BUY&type=MARKET&quantity=2");
        accepted(BOB, "POST v1/order side=BUY&type=LIMIT&price=91&quantity=2");
        served.administer(PerpetualCommands.changePerpetual(INSTRUMENT, settings().interest(80).build()));
        await(() -> futures(ANN, "GET v1/income"), "FUNDING_FEE");
        mark(91);
        await(() -> futures(ANN, "GET v1/forceOrders"), "FILLED");
    }

    /** Sends a signed request for the perpetual: a method, a path under /fapi and parameters, separated by spaces. */
    protected String futures(final int trader, final String request) {
        final String[] parts = request.split(" ");
        return call(trader, parts[0], "/fapi/" + parts[1],
            "symbol=" + PERPETUAL + (parts.length > 2 ? '&' + parts[2] : ""));
    }

    protected String accepted(final int trader, final String request) {
        final String response = futures(trader, request);
        assertThat(response).as(request).startsWith("200 ");
        return response;
    }

    /** Returns the values of a field in a successful response. */
    protected static List<String> values(final String field, final String response) {
        assertThat(response).startsWith("200 ");
        return Pattern.compile("'" + field + "':'?([^',}]*)").matcher(response).results().map(found -> found.group(1))
            .toList();
    }

    protected static void await(final Supplier<String> request, final String text) {
        final long startNs = System.nanoTime();
        for (String response = request.get(); !response.contains(text); response = request.get()) {
            assertThat(Duration.ofNanos(System.nanoTime() - startNs)).as("the wait for %s in %s", text, response)
                .isLessThan(Duration.ofMinutes(1));
            LockSupport.parkNanos(20_000_000);
        }
    }
}
