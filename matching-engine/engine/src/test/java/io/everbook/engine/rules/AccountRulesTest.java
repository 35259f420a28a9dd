package io.everbook.engine.rules;

import io.everbook.api.CancelOrder;
import io.everbook.engine.reference.CommandBytes;
import io.everbook.protocol.DisconnectPolicy;
import io.everbook.protocol.SelfTradePrevention;
import org.junit.jupiter.api.Test;

import static io.everbook.engine.reference.Exchange.INSTRUMENT;
import static io.everbook.engine.reference.Exchange.OPERATOR;
import static io.everbook.engine.rules.Special.buy;
import static org.assertj.core.api.Assertions.assertThat;

/**
 * Accounts, and what governs sessions: switches, disconnects, throttles.
 */
class AccountRulesTest extends Scenario {
    private static final int TIMEOUT = 3;

    private static Special buyFor(final int account, final int clientId) {
        final Special order = buy(clientId, 20).at(100);
        order.command.putI32(140, account);
        return order;
    }

    @Test
    @Rule("KIL-1")
    void shouldCancelWhatADisabledAccountHasAndTakeNoMore() {
        assertThat(send(OPERATOR, Policies.account(5, 2, 0))).containsExactly("1 AccountDefined");
        send(21, buyFor(5, 1));
        buys(21, 2, 20, 100);
        send(22, buyFor(5, 3));
        assertThat(send(OPERATOR, Policies.enable(5, false))).containsExactly(
            "21 cancelled #0.1 BUY 20 at 100, done 0, KILL_SWITCH, by command 0",
            "22 cancelled #2.1 BUY 20 at 100, done 0, KILL_SWITCH, by command 0",
            "1 account 5 off, cancelled 2, remaining 0");
        assertThat(send(21, buyFor(5, 1))).containsExactly("21 rejected 3 ACCOUNT_DISABLED");
        assertThat(send(OPERATOR, Policies.enable(5, true)))
            .containsExactly("1 account 5 on, cancelled 0, remaining 0");
        assertThat(send(21, buyFor(5, 1))).hasSize(3);
        assertThat(send(31, buyFor(5, 1))).containsExactly("31 rejected 1 UNKNOWN_ACCOUNT");
    }

    @Test
    @Rule("KIL-1")
    void shouldReachTheOwnParticipantsAccountsAlone() {
        send(OPERATOR, Policies.account(5, 2, 0));
        send(OPERATOR, Policies.account(6, 3, 0));
        assertThat(send(22, Policies.enable(5, false))).hasSize(1).first().asString().contains("account 5 off");
        assertThat(send(22, Policies.enable(6, false))).containsExactly("22 rejected 2 NOT_AUTHORISED");
        assertThat(send(22, Policies.enable(7, false))).containsExactly("22 rejected 3 UNKNOWN_ACCOUNT");
        assertThat(send(21, Policies.enable(5, true))).containsExactly("21 rejected 1 NOT_AUTHORISED");
    }

    @Test
    @Rule("SMP-1")
    void shouldPreventMatchesWithinATradeGroup() {
        send(OPERATOR, Policies.account(5, 2, 9));
        send(OPERATOR, Policies.account(6, 3, 9));
        send(OPERATOR, Policies.session(21, 5, SelfTradePrevention.CANCEL_NEWEST));
        send(OPERATOR, Policies.session(31, 6, SelfTradePrevention.NONE));
        sells(31, 1, 20, 100);
        assertThat(buys(21, 2, 20, 100)).endsWith("21 cancelled #1.1 BUY 20 at 100, done 0, SELF_TRADE, by command 1");
    }

    @Test
    @Rule("COD-1")
    void shouldCancelAtOnceOrAfterAGraceOrNotAtAll() {
        send(OPERATOR, Policies.session(21, DisconnectPolicy.CANCEL, 0));
        send(OPERATOR, Policies.session(22, DisconnectPolicy.CANCEL_AFTER_GRACE, 1_000));
        buys(21, 1, 20, 100);
        buys(22, 2, 20, 100);
        buys(31, 3, 20, 100);
        assertThat(exchange.close(2)).containsExactly(
            "21 cancelled #0.1 BUY 20 at 100, done 0, DISCONNECTED, by command 0");
        assertThat(exchange.close(3)).isEmpty();
        assertThat(time(1_999)).isEmpty();
        assertThat(time(2_000)).containsExactly("22 cancelled #1.1 BUY 20 at 100, done 0, DISCONNECTED, by command 0");
    }

    @Test
    @Rule("COD-1")
    void shouldSpareWhoComesBackWithinTheGrace() {
        send(OPERATOR, Policies.session(21, DisconnectPolicy.CANCEL_AFTER_GRACE, 1_000));
        buys(21, 1, 20, 100);
        exchange.close(2);
        exchange.open(9, 2);
        exchange.logon(21, 9);
        assertThat(time(5_000)).isEmpty();
    }

    @Test
    @Rule("COD-1")
    void shouldWaitAMinuteWhereAClusterStartedCold() {
        send(OPERATOR, Policies.session(21, DisconnectPolicy.CANCEL, 0));
        buys(21, 1, 20, 100);
        exchange.term(7);
        assertThat(exchange.raw(0, CommandBytes.of(CommandBytes.CONNECTION_CLOSED, 0, 0, 0)
            .putI64(48, 2).putU8(56, TIMEOUT).array())).isEmpty();
        assertThat(time(60_000_000_999L)).isEmpty();
        assertThat(time(60_000_001_000L)).containsExactly(
            "21 cancelled #0.1 BUY 20 at 100, done 0, DISCONNECTED, by command 0");
    }

    @Test
    @Rule("DMS-1")
    void shouldCancelWhenNobodyHoldsTheSwitch() {
        buys(21, 1, 20, 100);
        assertThat(send(21, Policies.deadMansSwitch(1_000))).containsExactly("21 dead man's switch at 2000");
        exchange.at(1_500);
        assertThat(send(21, Policies.deadMansSwitch(1_000))).containsExactly("21 dead man's switch at 2500");
        assertThat(time(2_499)).isEmpty();
        assertThat(time(2_500)).containsExactly(
            "21 cancelled #0.1 BUY 20 at 100, done 0, DEAD_MANS_SWITCH, by command 0");
        buys(21, 1, 20, 100);
        assertThat(time(9_000)).isEmpty();
    }

    @Test
    @Rule("THR-1")
    void shouldCountNewOrdersWithinTheWindow() {
        send(OPERATOR, Policies.throttle(21, 2, 1_000));
        assertThat(buys(21, 1, 20, 101)).containsExactly("21 rejected 1 PRICE_OFF_TICK");
        buys(21, 1, 20, 100);
        buys(21, 2, 20, 100);
        assertThat(buys(21, 3, 20, 100)).containsExactly("21 rejected 4 THROTTLED");
        assertThat(send(21, new CancelOrder().instrument(INSTRUMENT).clientOrderId(0, 1))).hasSize(1).first()
            .asString().contains("cancelled");
        exchange.at(1_999);
        assertThat(buys(21, 3, 20, 100)).containsExactly("21 rejected 6 THROTTLED");
        exchange.at(2_000);
        assertThat(buys(21, 3, 20, 100)).hasSize(1).first().asString().contains("accepted");
    }

    @Test
    @Rule("KIL-1")
    void shouldLeaveItsSwitchToTheExchange() {
        exchange.changeToNewestRules();
        send(OPERATOR, Policies.account(5, 2, 0));
        send(22, Policies.enable(5, false));
        assertThat(send(22, Policies.enable(5, true))).containsExactly("22 account 5 on, cancelled 0, remaining 0");
        send(OPERATOR, Policies.enable(5, false));
        send(22, Policies.enable(5, false));
        assertThat(send(22, Policies.enable(5, true))).containsExactly("22 rejected 4 NOT_AUTHORISED");
        assertThat(send(OPERATOR, Policies.enable(5, true))).hasSize(1).first().asString().contains("account 5 on");
    }

    @Test
    @Rule("THR-1")
    void shouldCountForTheExchangeBesideANarrowerThrottle() {
        exchange.changeToNewestRules();
        send(OPERATOR, Policies.throttle(21, 2, 1_000));
        assertThat(send(22, Policies.throttle(21, 3, 1_000))).containsExactly("22 rejected 1 NOT_AUTHORISED");
        assertThat(send(22, Policies.throttle(21, 2, 999))).containsExactly("22 rejected 2 NOT_AUTHORISED");
        buys(21, 1, 20, 100);
        send(22, Policies.throttle(21, 1, 500));
        buys(21, 2, 20, 100);
        assertThat(buys(21, 3, 20, 100)).containsExactly("21 rejected 3 THROTTLED");
        send(22, Policies.throttle(21, 1, 600));
        assertThat(buys(21, 3, 20, 100)).containsExactly("21 rejected 4 THROTTLED");
        send(22, Policies.throttle(21, 0, 0));
        assertThat(buys(21, 3, 20, 100)).containsExactly("21 rejected 5 THROTTLED");
        exchange.at(2_000);
        assertThat(buys(21, 3, 20, 100)).hasSize(1).first().asString().contains("accepted");
    }

    @Test
    @Rule("SMP-1")
    void shouldTradeBetweenOthersAccountsAndOtherGroups() {
        send(OPERATOR, Policies.account(5, 2, 9));
        send(OPERATOR, Policies.account(6, 3, 8));
        send(OPERATOR, Policies.session(21, 5, SelfTradePrevention.CANCEL_NEWEST));
        send(OPERATOR, Policies.session(31, 6, SelfTradePrevention.CANCEL_NEWEST));
        buys(21, 1, 20, 100);
        assertThat(sells(31, 2, 20, 100)).hasSize(3);
        send(OPERATOR, Policies.account(7, 2, 0));
        send(OPERATOR, Policies.account(8, 3, 0));
        send(OPERATOR, Policies.session(21, 7, SelfTradePrevention.CANCEL_NEWEST));
        send(OPERATOR, Policies.session(31, 8, SelfTradePrevention.CANCEL_NEWEST));
        buys(21, 3, 20, 100);
        assertThat(sells(31, 4, 20, 100)).hasSize(3);
    }
}
