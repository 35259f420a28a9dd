package io.everbook.gateway.json;

import io.everbook.api.AdjustBalance;
import io.everbook.api.ChangeSession;
import io.everbook.api.DefineSession;
import io.everbook.gateway.sandbox.JsonClient;
import io.everbook.testing.Suite;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.stream.Stream;

import static org.assertj.core.api.Assertions.assertThat;

class UserStreamsTest extends JsonRig {
    @Test
    void shouldNotActOnARequestWithAnUnknownParameter() {
        final JsonClient line = loggedOn(ANN);
        assertThat(ask(line, "userDataStream.subscribe symbol=BTCUSDT")).contains("-1104");
        ask(line, "userDataStream.subscribe");

        assertThat(ask(line, "userDataStream.unsubscribe subscriptionID=7")).contains("-1104");
        assertThat(ask(line, "session.logout all=false")).contains("-1104");
        assertThat(ask(line, "session.status")).contains("'userDataStream':true");
    }

    @Test
    @Tag(Suite.MEDIUM)
    void shouldReportCancelsListsAndEveryChangeOfTheAccount() {
        final JsonClient ann = loggedOn(ANN);
        order(ANN, BID + "&newClientOrderId=mine");
        ask(ann, "userDataStream.subscribe");
        call(ANN, "DELETE", "order", BTC + "origClientOrderId=mine&newClientOrderId=why");
        assertThat(events(ann).get(0)).contains("'c':'why'", "'C':'mine'", "'x':'CANCELED'", "'r':'NONE'");

        served.administer(new AdjustBalance().account(BOB).asset(3).deposit(1));
        served.administer(new AdjustBalance().account(ANN).asset(3).deposit(5_000_000));
        assertThat(next(ann)).contains("'e':'balanceUpdate'", "'a':'USDT','d':'5.000000'");
        assertThat(next(ann)).contains("'B':[{'a':'USDT','f':'100000000005.000000'");

        served.administer(new DefineSession().newSession(20).participant(ANN));
        served.administer(new ChangeSession().targetSession(20).account(ANN));
        signers.put(20, signers.get(ANN));
        order(20, BID);
        assertThat(events(ann)).singleElement().asString().contains("outboundAccountPosition", "'l':'200.000000'");

        order(ANN, "side=SELL&type=MARKET&quoteOrderQty=500");
        assertThat(events(ann).toString())
            .containsSubsequence("'x':'TRADE','X':'PARTIALLY_FILLED'", "'x':'EXPIRED','X':'EXPIRED'");
        call(ANN, "POST", "orderList/oco", OCO);
        call(ANN, "DELETE", "openOrders", "symbol=BTCUSDT");
        assertThat(events(ann).toString()).containsSubsequence(
            "'l':'EXEC_STARTED'", "'X':'CANCELED'", "'X':'CANCELED'", "'l':'ALL_DONE'", "'C':'exit'");
    }

    @Test
    void shouldKeepSubscriptionsApartAndEndThemAsAsked() {
        final JsonClient line = socket("/ws-api/v3");
        assertThat(pipeline(line, "session.logon " + signed(ANN), "userDataStream.subscribe",
            "userDataStream.subscribe.signature " + signed(BOB), "userDataStream.subscribe").toString())
            .containsSubsequence("'subscriptionId':0", "'subscriptionId':1", "-2035");
        assertThat(ask(line, "order.place " + BTC + BID + "&apiKey=3.api")).contains("'signature' was not sent");
        order(ANN, BID);
        assertThat(events(line)).hasSize(2).allMatch(each -> each.startsWith("{'subscriptionId':0"));

        assertThat(ask(line, "session.logout")).contains("'subscriptionId':0", "eventStreamTerminated");
        assertThat(next(line)).contains("'apiKey':null", "'userDataStream':true");
        order(ANN, BID);
        order(BOB, BID);
        assertThat(events(line)).hasSize(2).allMatch(each -> each.startsWith("{'subscriptionId':1"));
        assertThat(ask(line, "session.subscriptions")).contains("[{'subscriptionId':1}]");
        assertThat(ask(line, "userDataStream.unsubscribe subscriptionId=0")).contains("-2036");
        ask(line, "userDataStream.unsubscribe subscriptionId=1");
        order(BOB, BID);
        assertThat(events(line)).singleElement().asString().contains("eventStreamTerminated");
    }

    private String signed(final int session) {
        final String params = "apiKey=" + session + ".api&recvWindow=60000&timestamp=" + System.currentTimeMillis();
        return params + "&signature=" + signers.get(session).sign(params);
    }

    /** Returns the events that come before the response to a ping. */
    private static List<String> events(final JsonClient line) {
        line.send("{\"id\":1,\"method\":\"ping\"}", true);
        return Stream.generate(() -> next(line)).takeWhile(each -> each.contains("'event'")).toList();
    }
}
