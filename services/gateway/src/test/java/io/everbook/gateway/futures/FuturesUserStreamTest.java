package io.everbook.gateway.futures;

import io.everbook.api.AdjustBalance;
import io.everbook.api.ChangeInstrumentRules;
import io.everbook.api.ChangeInstrumentTerms;
import io.everbook.api.DefineInstrument;
import io.everbook.api.SetName;
import io.everbook.embedded.MoneyFlow;
import io.everbook.gateway.sandbox.FuturesFixture;
import io.everbook.gateway.sandbox.JsonClient;
import io.everbook.gateway.sandbox.SandboxMarket;
import io.everbook.gateway.sandbox.Signer;
import io.everbook.perpetuals.PerpetualCommands;
import io.everbook.protocol.NameKind;
import io.everbook.site.access.NewKey;
import io.everbook.testing.Suite;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.util.ArrayList;
import java.util.List;

import static org.assertj.core.api.Assertions.assertThat;

class FuturesUserStreamTest extends FuturesFixture {
    private static final int OTHER = 4;
    private static final String ORDER = "ORDER_TRADE_UPDATE";
    private static final String ACCOUNT = "ACCOUNT_UPDATE";
    private static final String ALGO = "ALGO_UPDATE";
    private static final String STOP = "POST v1/algoOrder algoType=CONDITIONAL&type=STOP_MARKET&side=SELL"
        + "&workingType=MARK_PRICE&triggerPrice=95&";

    private JsonClient line;

    @Test
    void shouldReportAnOrdersLifeAndThePositionOnlyToTheirOwner() {
        listen();
        order(ANN, "side=BUY&type=LIMIT&price=100&quantity=1");
        accepted(ANN, "POST v1/order side=BUY&type=LIMIT&price=99&quantity=3&newClientOrderId=a");
        accepted(ANN, "PUT v1/order side=BUY&price=100&quantity=3&origClientOrderId=a");
        accepted(BOB, "POST v1/order side=SELL&type=MARKET&quantity=2");
        accepted(ANN, "DELETE v1/order origClientOrderId=a");
        accepted(BOB, "POST v1/order side=BUY&type=LIMIT&price=101&quantity=2");
        accepted(ANN, "POST v1/order side=SELL&type=MARKET&quantity=2&reduceOnly=true");
        final List<String> trades = values("id", futures(ANN, "GET v1/userTrades"));

        expect(ORDER, "s=BTCUSDC c=a x=NEW X=NEW o=LIMIT p=99.00 t=0");
        expect(ORDER, "c=a x=AMENDMENT X=NEW p=100.00");
        expect(ACCOUNT, "m=ORDER wb=1000.000000 s=BTCUSDC pa=2.00000000 ep=100 mt=cross");
        expect(ORDER, "x=TRADE X=PARTIALLY_FILLED l=2.00000000 L=100.00 m=true t=" + trades.get(0));
        expect(ORDER, "c=a x=CANCELED X=CANCELED z=2.00000000");
        expect(ACCOUNT, "m=ORDER wb=1002.000000 pa=0.00000000");
        expect(ORDER, "x=NEW o=MARKET R=true");
        expect(ORDER, "x=TRADE X=FILLED m=false rp=2.000000 t=" + trades.get(1));
        assertThat(remaining()).isEmpty();
    }

    @Test
    void shouldReportAStopAsConditionalAndOnceTriggeredAlsoAsPlain() {
        buy(2);
        accepted(BOB, "POST v1/order side=BUY&type=LIMIT&price=95&quantity=2");
        listen();
        accepted(ANN, STOP + "quantity=1&clientAlgoId=a");
        accepted(ANN, "DELETE v1/algoOrder clientAlgoId=a");
        final String id = values("algoId", accepted(ANN, STOP + "quantity=2")).get(0);
        mark(95);

        expect(ALGO, "caid=a X=NEW o=STOP_MARKET tp=95.00 wt=MARK_PRICE");
        expect(ALGO, "caid=a X=CANCELED");
        expect(ALGO, "X=NEW aid=" + id);
        expect(ACCOUNT, "pa=0.00000000 wb=990.000000");
        expect(ALGO, "X=TRIGGERED ai=" + id);
        expect(ORDER, "x=NEW i=" + id);
        expect(ORDER, "x=TRADE X=FILLED");
        expect(ALGO, "X=FINISHED aq=2.00000000 ap=95");
        assertThat(remaining()).isEmpty();
    }

    @Test
    void shouldShowAClosingStopAsWaitingAgainAfterAPartialFill() {
        buy(2);
        accepted(BOB, "POST v1/order side=BUY&type=LIMIT&price=95&quantity=1");
        accepted(ANN, STOP + "closePosition=true");
        listen();
        mark(95);

        final List<String> events = remaining();
        assertThat(events).filteredOn(each -> each.contains("'x':'TRADE'")).hasSize(1);
        check(events.get(events.size() - 1), ALGO, "X=NEW cp=true aq=1.00000000");
    }

    @Test
    void shouldFollowTheWalletThroughSettingsMarginAndSpotOrders() {
        listAgainst(USDC);
        served.administer(new SetName().kind(NameKind.INSTRUMENT).id(OTHER).name("BTC/USDC"));
        accepted(ANN, "POST v1/marginType marginType=ISOLATED");
        listen();
        accepted(ANN, "POST v1/leverage leverage=10");
        accepted(ANN, "POST v1/order side=BUY&type=LIMIT&price=100&quantity=2");
        accepted(ANN, "DELETE v1/allOpenOrders");
        assertThat(call(ANN, "POST", "order", "symbol=BTCUSDC&side=BUY&type=LIMIT&price=100&quantity=1"))
            .startsWith("200 ");

        expect("ACCOUNT_CONFIG_UPDATE", "s=BTCUSDC l=10");
        expect(ACCOUNT, "m=MARGIN_TYPE_CHANGE mt=isolated");
        expect(ACCOUNT, "m=MARGIN_TRANSFER wb=1000.000000 cw=980.000000 iw=20.000000");
        expect(ORDER, "X=NEW");
        expect(ACCOUNT, "m=MARGIN_TRANSFER cw=1000.000000 iw=0.000000");
        expect(ORDER, "X=CANCELED");
        expect(ACCOUNT, "m=ORDER wb=900.000000");
        assertThat(remaining()).isEmpty();
    }

    @Test
    @Tag(Suite.MEDIUM)
    void shouldReportFundingAndALiquidation() {
        listen();
        payFundingAndLiquidate();
        final String funding = values("income", futures(ANN, "GET v1/income incomeType=FUNDING_FEE")).get(0);
        final String wallet = values("walletBalance", call(ANN, "GET", "/fapi/v2/balance", "")).get(0);
        final List<String> events = remaining();

        assertThat(events).anySatisfy(each -> check(each, ACCOUNT, "m=FUNDING_FEE bc=" + funding))
            .anySatisfy(each -> check(each, "MARGIN_CALL", "s=BTCUSDC mt=ISOLATED mp=91.00 pa=0.00000000"));
        assertThat(events).filteredOn(each -> each.contains("'o':'LIQUIDATION'")).singleElement().asString()
            .contains("'c':'autoclose-", "'x':'CALCULATED','X':'FILLED'", "'L':'91.00'");
        assertThat(events).filteredOn(each -> each.contains(ACCOUNT)).last()
            .satisfies(each -> check(each, ACCOUNT, "pa=0.00000000 wb=" + wallet));
    }

    @Test
    void shouldReportEachMovementOfMoneyOnceToEverySessionOfTheAccount() {
        served.administer(new SetName().kind(NameKind.ASSET).id(MoneyFlow.ASSET).name("USDT"));
        listAgainst(MoneyFlow.ASSET);
        served.administer(PerpetualCommands.definePerpetual(OTHER, settings().build()));
        served.administer(new SetName().kind(NameKind.INSTRUMENT).id(OTHER).name("BTCUSDT-PERP"));
        final MoneyFlow flow = new MoneyFlow(served.exchange(), served::administer);
        final NewKey key = NewKey.pair();
        served.administer(SandboxMarket.key(MoneyFlow.FIRM, SandboxMarket.KEY, key));
        signers.put(MoneyFlow.TRADER, new Signer(key));
        // The gateway has seen the key once it knows this price.
        mark(101);
        line = socket("/ws/" + listenKey(MoneyFlow.TRADER, "/fapi/v1/listenKey"));
        flow.play();

        expect(ACCOUNT, "m=DEPOSIT a=USDT bc=0.001000 wb=0.001000");
        expect(ACCOUNT, "m=WITHDRAW bc=-0.000052 wb=0.000948");
        expect(ACCOUNT, "m=WITHDRAW_REJECT bc=0.000052 wb=0.001000");
        expect(ACCOUNT, "m=WITHDRAW bc=-0.000302 wb=0.000698");
        expect(ACCOUNT, "m=ASSET_TRANSFER bc=-0.000098 wb=0.000600");
        expect(ACCOUNT, "m=ADJUSTMENT bc=-0.000100 wb=0.000500");
    }

    /** At 95 the equity is 500 and the maintenance margin 350; at 94 they are 400 and 345. */
    @Test
    @Tag(Suite.MEDIUM)
    void shouldWarnOnceBeforeALiquidation() throws InterruptedException {
        accepted(ANN, "POST v1/leverage leverage=10");
        accepted(BOB, "POST v1/leverage leverage=10");
        buy(100);
        listen();
        mark(95);
        Thread.sleep(300);
        mark(94);

        expect("MARGIN_CALL", "cw=1000.000000 pa=100.00000000 mt=CROSSED mp=94.00 up=-600.000000 mm=345");
        Thread.sleep(300);
        assertThat(remaining()).isEmpty();
    }

    private void listAgainst(final int quote) {
        served.administer(
            new DefineInstrument().instrument(OTHER).tickSize(10).lotSize(100_000).priceRange(10, 1_000_000));
        served.administer(new ChangeInstrumentTerms().instrument(OTHER).decimals(2, 8, 8, 6));
        served.administer(new ChangeInstrumentRules().instrument(OTHER).assets(1, quote));
    }

    private void listen() {
        line = socket("/private/ws?listenKey=" + listenKey(ANN, "/fapi/v1/listenKey"));
    }

    private void buy(final int quantity) {
        accepted(BOB, "POST v1/order side=SELL&type=LIMIT&price=100&quantity=" + quantity);
        accepted(ANN, "POST v1/order side=BUY&type=MARKET&quantity=" + quantity);
    }

    /** Marks the end with a correction of the balance, and returns the events before it. */
    private List<String> remaining() {
        served.administer(new AdjustBalance().account(ANN).asset(USDC).deposit(7));
        final List<String> events = new ArrayList<>();
        do {
            events.add(next(line));
        } while (!events.get(events.size() - 1).contains("ADJUSTMENT"));
        check(events.remove(events.size() - 1), ACCOUNT, "bc=0.000007");
        return events;
    }

    private void expect(final String type, final String fields) {
        check(next(line), type, fields);
    }

    private static void check(final String event, final String type, final String fields) {
        assertThat(event).startsWith("{'e':'" + type + "'").doesNotContain("null");
        for (final String field : fields.split(" ")) {
            assertThat(event).containsPattern("'" + field.replace("=", "':'?") + "[',}]");
        }
    }
}
