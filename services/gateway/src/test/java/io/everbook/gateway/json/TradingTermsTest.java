package io.everbook.gateway.json;

import io.everbook.api.AdjustBalance;
import io.everbook.api.SetFees;
import io.everbook.api.SetOrderLimits;
import io.everbook.gateway.sandbox.JsonClient;
import io.everbook.testing.Suite;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

/** Commission rates, the less common order parameters, and the parts of Binance's API that are left out. */
class TradingTermsTest extends JsonRig {
    private static final String OPO = "orderList.place.opo " + BTC + "workingType=LIMIT&workingSide=BUY"
        + "&workingPrice=100&workingQuantity=2&pendingType=LIMIT&pendingPrice=120&pendingClientOrderId=p&pendingSide=";

    @Test
    void shouldReportTheRatesThatAnOrderPays() {
        served.administer(new SetFees().rates(750, 2_000));
        served.administer(new SetFees().account(ANN).instrument(1).rates(-100, 1_500));
        order(BOB, "side=SELL&type=LIMIT&price=100&quantity=2");
        final JsonClient ann = loggedOn(ANN);

        assertThat(ask(ann, "order.place " + BTC + BID)).contains("'commission':'0.300000'");
        final String own = "{'maker':'-0.00010000','taker':'0.00150000'";
        assertThat(ask(ann, "account.commission symbol=BTCUSDT")).contains("'standardCommission':" + own);
        assertThat(ask(ann, "order.test " + BTC + BID + "&computeCommissionRates=true"))
            .contains("'standardCommissionForOrder':" + own);
        final String usual = "{'maker':'0.00075000','taker':'0.00200000'";
        assertThat(ask(ann, "account.status")).contains("'makerCommission':8,'takerCommission':20", usual);
        assertThat(ask(ann, "account.commission symbol=ETHUSDT")).contains(usual);
        assertThat(ask(loggedOn(BOB), "account.commission symbol=BTCUSDT")).contains(usual);
    }

    @Test
    void shouldPegLabelAndCancelOnlyAfterAFill() {
        order(BOB, BID);
        final JsonClient ann = loggedOn(ANN);
        final String pegged = "order.place " + BTC + "side=BUY&type=LIMIT&quantity=2&pegPriceType=PRIMARY_PEG";
        assertThat(ask(ann, pegged + "&strategyType=5")).contains("is 5, but must be from 1000000");
        assertThat(ask(ann, pegged + "&pegOffsetValue=1")).contains("-1104", "only to the best price");
        assertThat(ask(ann, pegged + "&newClientOrderId=a&strategyId=7&strategyType=1000001"
            + "&selfTradePreventionMode=EXPIRE_BOTH")).contains("'price':'100.00'", "'pegPriceType':'PRIMARY_PEG'");

        final String cancel = "order.cancel " + BTC + "origClientOrderId=a&cancelRestrictions=";
        assertThat(ask(ann, cancel + "ONLY_NEW")).contains("-1100");
        assertThat(ask(ann, cancel + "ONLY_PARTIALLY_FILLED")).contains("-2011", "cancel restrictions");
        order(BOB, "side=SELL&type=MARKET&quantity=3");
        assertThat(ask(ann, cancel + "ONLY_PARTIALLY_FILLED"))
            .contains("'CANCELED'", "'strategyId':7,'strategyType':1000001", "'EXPIRE_BOTH'");
    }

    @Test
    void shouldFitTheLongestIdsAndLabelsIntoACommand() {
        final JsonClient ann = loggedOn(ANN);
        ask(ann, "order.place " + BTC + BID + "&newClientOrderId=" + "a".repeat(36));
        assertThat(ask(ann, "order.cancelReplace " + BTC + "side=BUY&type=TAKE_PROFIT_LIMIT&price=1&quantity=1"
            + "&trailingDelta=100&cancelReplaceMode=STOP_ON_FAILURE&strategyType=2147483647&strategyId="
            + "9".repeat(18) + "&cancelOrigClientOrderId=" + "a".repeat(36))).contains("'newOrderResult':'SUCCESS'");
    }

    @ParameterizedTest
    @CsvSource({"false, 1000, 2.00000000", "true, 1000, 1.99800000", "true, 750, 1.99849000"})
    @Tag(Suite.MEDIUM)
    void shouldSellWhatTheWorkingOrderHasBought(final boolean paysInBase, final int rate, final String sold) {
        served.administer(new SetFees().rates(rate, rate));
        served.administer(new SetOrderLimits().instrument(1).feeInReceivedAsset(paysInBase));
        order(BOB, "side=SELL&type=LIMIT&price=100&quantity=0.00001");
        final JsonClient ann = loggedOn(ANN);
        assertThat(ask(ann, "order.place " + BTC + "side=SELL&type=LIMIT&price=500&quantity=1")).contains("'NEW'");
        served.administer(new AdjustBalance().account(ANN).asset(1).withdraw(999_999 * 100_000_000L));
        assertThat(ask(ann, OPO + "BUY")).contains("'pendingSide' must be SELL");
        assertThat(ask(ann, OPO + "SELL")).contains("'PENDING_NEW'");
        order(BOB, "side=SELL&type=MARKET&quantity=2");
        assertThat(ask(ann, "order.status " + BTC + "origClientOrderId=p"))
            .contains("'status':'NEW'", "'origQty':'" + sold);
    }

    @Test
    void shouldSayWhyAPartIsLeftOut() {
        final JsonClient ann = loggedOn(ANN);
        assertThat(ask(ann, "sor.order.place " + BTC + BID)).contains("-1020", "does not route orders");
        assertThat(ask(ann, "orderList.place.oco " + OCO + "&aboveIcebergQty=1")).contains("cannot be an iceberg");
        assertThat(ask(ann, "orderList.place.oco " + OCO + "&selfTradePreventionMode=DECREMENT")).contains("-1100");
        assertThat(ask(ann, "openOrders.status")).contains("'result':[]");
    }
}
