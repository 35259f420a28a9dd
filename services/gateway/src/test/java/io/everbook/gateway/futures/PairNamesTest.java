package io.everbook.gateway.futures;

import io.everbook.api.SetName;
import io.everbook.gateway.sandbox.FuturesFixture;
import io.everbook.protocol.NameKind;
import io.everbook.testing.Suite;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.stream.Stream;

import static org.assertj.core.api.Assertions.assertThat;

class PairNamesTest extends FuturesFixture {
    private static final String BID = "side=BUY&price=80&quantity=1&symbol=";

    @Test
    @Tag(Suite.MEDIUM)
    void shouldAnswerWithTheNameOfTheRequestAndListThePair() {
        payFundingAndLiquidate();
        accepted(ANN, "POST v1/order side=BUY&type=LIMIT&price=80&quantity=1");
        for (final String name : List.of(PAIR, PERPETUAL)) {
            final String target = "symbol=" + name + "&origClientOrderId=" + name;
            assertThat(List.of(signed("POST", "v1/order", BID + name + "&type=LIMIT&newClientOrderId=" + name),
                signed("PUT", "v1/order", target + "&side=BUY&price=81&quantity=1"), signed("GET", "v1/order", target),
                signed("DELETE", "v1/order", target), signed("GET", "v1/allOrders", "symbol=" + name),
                signed("GET", "v1/userTrades", "symbol=" + name)))
                .allSatisfy(response -> assertThat(values("symbol", response)).containsOnly(name));
            checkLists("symbol=" + name, name);
        }
        checkLists("", PAIR);
        assertThat(get("/fapi/v1/exchangeInfo")).contains("'symbol':'BTCUSDC','pair':'BTCUSDC','name':'BTCUSDC-PERP'",
            "'maintMarginPercent':'2.5000','requiredMarginPercent':'5.0000'");

        restart(gatewayConfig().jsonPairNames(false));
        checkLists("", PERPETUAL);
        checkLists("symbol=" + PAIR, PAIR);
    }

    @Test
    void shouldRefuseThePairWhileItHasTwoPerpetuals() {
        list(4, "BTC-PERP");

        assertThat(values("symbol", get("/fapi/v1/exchangeInfo"))).containsExactly(PERPETUAL, "BTC-PERP");
        assertThat(signed("POST", "v1/order", BID + PAIR + "&type=LIMIT"))
            .contains("-1121", "use one of BTCUSDC-PERP, BTC-PERP");

        rename(4, PAIR);
        assertThat(values("symbol", get("/fapi/v1/exchangeInfo"))).containsExactly(PERPETUAL, PAIR);
        assertThat(values("markPrice", get("/fapi/v1/premiumIndex?symbol=" + PAIR))).containsExactly("0.00");

        rename(4, "kPEPE-PERP");
        assertThat(values("symbol", get("/fapi/v1/exchangeInfo"))).containsExactly(PAIR, "kPEPEUSDC");
        assertThat(values("symbol", get("/fapi/v1/premiumIndex?symbol=KPEPEUSDC"))).containsExactly("kPEPEUSDC");
    }

    @Test
    void shouldKeepASpotSymbolOfTheSameNameApart() {
        restart(gatewayConfig().symbol(1, "BTC/USDC"));

        signed("POST", "v1/order", BID + PAIR + "&type=LIMIT&newClientOrderId=future");
        call(ANN, "POST", "order", BID + PAIR + "&type=LIMIT&newClientOrderId=spot");

        assertThat(values("clientOrderId", futures(ANN, "GET v1/openOrders"))).containsExactly("future");
        assertThat(values("clientOrderId", call(ANN, "GET", "openOrders", ""))).containsExactly("spot");
    }

    private void rename(final int instrument, final String name) {
        served.administer(new SetName().kind(NameKind.INSTRUMENT).id(instrument).name(name));
        await(() -> get("/fapi/v1/exchangeInfo"), "'name':'" + name + "'");
    }

    private void checkLists(final String params, final String name) {
        Stream.concat(
            Stream.of("premiumIndex", "fundingInfo", "fundingRate", "ticker/24hr", "ticker/bookTicker", "ticker/price")
                .map(route -> get("/fapi/v1/" + route + '?' + params)),
            Stream.of("v1/openOrders", "v2/positionRisk", "v1/symbolConfig", "v1/leverageBracket", "v1/income",
                "v1/forceOrders").map(route -> signed("GET", route, params)))
            .forEach(response -> assertThat(values("symbol", response)).as(response).containsOnly(name));
    }

    private String signed(final String method, final String route, final String params) {
        return call(ANN, method, "/fapi/" + route, params);
    }
}
