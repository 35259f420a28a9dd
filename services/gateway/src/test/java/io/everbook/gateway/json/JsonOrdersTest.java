package io.everbook.gateway.json;

import io.everbook.api.NewOrder;
import io.everbook.gateway.sandbox.JsonClient;
import io.everbook.protocol.Side;
import io.everbook.testing.Suite;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.util.Collections;
import java.util.List;

import static org.assertj.core.api.Assertions.assertThat;

class JsonOrdersTest extends JsonRig {
    @Test
    @Tag(Suite.MEDIUM)
    void shouldRecogniseRetriesAfterAMassCancelHasFlushedTheEnginesIds() {
        final JsonClient ann = loggedOn(ANN);
        order(BOB, "side=SELL&type=LIMIT&price=105&quantity=9");
        for (int i = 0; i < 11; i++) {
            pipeline(ann, Collections.nCopies(100, "order.place " + BTC + BID).toArray(String[]::new));
        }
        final String market = BTC + "side=BUY&type=MARKET&quantity=1&newClientOrderId=";
        final String buy = "order.place " + market + "a-name-of-more-than-16-characters";
        final String replace = "order.cancelReplace " + market + "r&cancelReplaceMode=ALLOW_FAILURE&cancelOrderId=1";
        final String list = "orderList.place.oco " + OCO;
        final List<String> responses =
            pipeline(ann, buy, replace, list, "openOrders.cancelAll symbol=BTCUSDT", buy, replace, list);
        assertThat(responses.subList(4, 7)).allMatch(each -> each.contains("Duplicate order sent."));
        assertThat(responses.get(4)).contains(orderId(responses.get(0)), "'status':'FILLED'");

        restart(gatewayConfig());
        assertThat(pipeline(loggedOn(ANN), buy, replace, list)).allMatch(each -> each.contains("Duplicate order"));
        assertThat(get("depth?symbol=BTCUSDT")).contains("'asks':[['105.00','7.00000000']]");
        assertThat(call(ANN, "GET", "order", BTC + "origClientOrderId=r")).contains("-2026", "'status':'FILLED'");
        assertThat(call(ANN, "GET", "order", BTC + "orderId=" + orderId(responses.get(0)))).contains("-2026");
        assertThat(call(ANN, "GET", "order", BTC + "origClientOrderId=never")).contains("-2013");
    }

    @Test
    void shouldRefuseIdsOfTwoOrdersAndHideOtherCustomersOrders() {
        final JsonClient ann = loggedOn(ANN);
        final String id = orderId(order(ANN, BID + "&newClientOrderId=one"));
        order(ANN, BID + "&newClientOrderId=two");
        final String both = BTC + "orderId=" + id + "&origClientOrderId=";
        final String replace = BTC + BID + "&cancelReplaceMode=STOP_ON_FAILURE&cancelOrderId=";
        assertThat(pipeline(ann, "order.cancel " + both + "two", "order.status " + both + "two",
            "order.amend.keepPriority " + both + "two&newQty=1",
            "order.cancelReplace " + replace + id + "&cancelOrigClientOrderId=two"))
            .allMatch(each -> each.contains("'code':-2039"));

        final JsonClient bob = loggedOn(BOB);
        for (final String request : List.of("order.cancel " + BTC + "orderId=", "order.cancelReplace " + replace,
            "order.cancel " + BTC + "origClientOrderId=two&orderId=", "order.status " + BTC + "orderId=",
            "order.amend.keepPriority " + BTC + "newQty=1&orderId=")) {
            assertThat(ask(bob, request + id)).isEqualTo(ask(bob, request + 7));
        }
        final List<String> renamed = pipeline(ann, "order.amend.keepPriority " + both + "one&newQty=1"
            + "&newClientOrderId=new", "order.cancel " + both + "one", "order.cancel " + both + "new");
        assertThat(renamed.get(1)).contains("-2039");
        assertThat(renamed.get(2)).contains("'status':'CANCELED'");
    }

    @Test
    void shouldCheckAnAmendAgainstRequestsInFlight() {
        final String amend = "order.amend.keepPriority " + BTC + "origClientOrderId=a&newClientOrderId=a&newQty=";
        final List<String> responses = pipeline(loggedOn(ANN), "order.place " + BTC + BID + "&newClientOrderId=a",
            amend + 3, amend + 1, amend + 1.5);

        assertThat(List.of(responses.get(1), responses.get(3))).allMatch(each -> each.contains("quantity increase"));
        assertThat(get("depth?symbol=BTCUSDT")).contains("[['100.00','1.00000000']]");
    }

    @Test
    @Tag(Suite.MEDIUM)
    void shouldKeepTheStatusOfAnOrderByAmountAndTheTypeOfATrailingOrder() {
        order(BOB, "side=SELL&type=LIMIT&price=100&quantity=1");
        order(BOB, "side=SELL&type=LIMIT&price=200&quantity=1");
        assertThat(order(ANN, "side=BUY&type=MARKET&quoteOrderQty=100.0015")).contains("'status':'FILLED'");
        assertThat(order(ANN, "side=BUY&type=MARKET&quoteOrderQty=1000&newClientOrderId=thin"))
            .contains("'status':'EXPIRED'", "'origQuoteOrderQty':'1000.000000'");
        order(BOB, BID);
        assertThat(order(ANN, "side=SELL&type=MARKET&quoteOrderQty=1000")).contains("'status':'EXPIRED'");
        final String trailing = "side=SELL&type=TAKE_PROFIT&quantity=1&trailingDelta=100&stopPrice=";
        assertThat(order(ANN, trailing + 50)).contains("would trigger immediately");
        order(ANN, trailing + 300);

        restart(gatewayConfig());
        assertThat(call(ANN, "GET", "order", BTC + "origClientOrderId=thin")).contains("'status':'EXPIRED'");
        assertThat(call(ANN, "GET", "openOrders", "symbol=BTCUSDT"))
            .contains("'type':'TAKE_PROFIT'", "'trailingDelta':100");
    }

    @Test
    @Tag(Suite.MEDIUM)
    void shouldNotCancelALaterOrderWithTheSecondCommandOfACancelAll() {
        for (int i = 1; i <= 10_001; i++) {
            served.exchange().submitter(ANN).submit(new NewOrder().instrument(1).clientOrderId(0, i).side(Side.BUY)
                .limit(10_000).quantity(100_000)).join();
        }

        final JsonClient ann = loggedOn(ANN);
        final String time = "recvWindow=60000&timestamp=" + System.currentTimeMillis();
        ann.send(JsonClient.request("1", "openOrders.cancelAll", BTC + time), false);
        ann.send(JsonClient.request("2", "order.place", BTC + BID + "&newClientOrderId=later&" + time), false);
        assertThat(ask(ann, "openOrders.status symbol=ETHUSDT")).as("a query overtakes both").contains("'result':[]");

        assertThat(call(ANN, "GET", "openOrders", "symbol=BTCUSDT")).containsOnlyOnce("'orderId'").contains("'later'");
    }

    @Test
    @Tag(Suite.MEDIUM)
    void shouldFindAndCancelAListWhoseWorkingOrderFills() {
        assertThat(call(ANN, "POST", "orderList/otoco", BTC + "listClientOrderId=all&workingType=LIMIT&workingSide=SELL"
            + "&workingPrice=100&workingQuantity=2&pendingSide=BUY&pendingQuantity=2&pendingAboveType=STOP_LOSS"
            + "&pendingAboveStopPrice=110&pendingBelowType=LIMIT_MAKER&pendingBelowPrice=90"))
            .containsSubsequence("'NEW'", "'PENDING_NEW'", "'PENDING_NEW'");
        restart(gatewayConfig());
        final JsonClient ann = loggedOn(ANN);
        assertThat(ask(ann, "openOrderLists.status")).contains("'EXECUTING','listClientOrderId':'all'");
        assertThat(call(BOB, "GET", "orderList", "origClientOrderId=all")).contains("-2013");

        final List<String> responses = pipeline(ann, "order.place " + BTC + BID,
            "orderList.cancel " + BTC + "listClientOrderId=all",
            "order.place " + BTC + "side=SELL&type=LIMIT&price=90&quantity=1&timeInForce=IOC");
        assertThat(responses.get(2)).as("an order after the cancel").contains("'status':'EXPIRED'", "'fills':[]");
        assertThat(responses.get(1)).containsSubsequence("'ALL_DONE'", "'CANCELED'", "'CANCELED'");
        assertThat(ask(ann, "orderList.status origClientOrderId=all")).contains("'listOrderStatus':'ALL_DONE'");
        assertThat(pipeline(ann, "orderList.place.oco " + OCO, "orderList.cancel " + BTC + "listClientOrderId=exit")
            .get(1)).contains("'ALL_DONE'");
        assertThat(pipeline(ann, "openOrders.status", "openOrderLists.status", "voidedReports"))
            .allMatch(each -> each.contains("'result':[]"));
    }
}
