package io.everbook.engine.rules;

import io.everbook.api.AmendOrder;
import io.everbook.engine.reference.Limits;
import io.everbook.protocol.InstrumentState;
import io.everbook.protocol.OrderType;
import io.everbook.protocol.SelfTradePrevention;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import java.util.List;

import static io.everbook.engine.reference.CommandBytes.NULL;
import static io.everbook.engine.reference.Exchange.INSTRUMENT;
import static io.everbook.engine.reference.Exchange.OPERATOR;
import static io.everbook.engine.rules.Special.buy;
import static io.everbook.engine.rules.Special.sell;
import static org.assertj.core.api.Assertions.assertThat;

/**
 * Accounts that trade what they own and no more: 5 of session 21 has 10,000 of the asset that is paid, 6 of session 31
 * has 100 of the asset that is traded.
 */
class MoneyRulesTest extends Scenario {
    private static final int TRADED = 1;
    private static final int PAID = 2;

    @BeforeEach
    void deposit() {
        exchange = exchange(Limits.ORDINARY.withBalances());
        send(OPERATOR, Policies.account(5, 2, 0));
        send(OPERATOR, Policies.account(6, 3, 0));
        send(OPERATOR, Policies.session(21, 5, SelfTradePrevention.NONE));
        send(OPERATOR, Policies.session(31, 6, SelfTradePrevention.NONE));
        market(new Market());
        send(OPERATOR, Policies.deposit(5, PAID, 10_000));
        send(OPERATOR, Policies.deposit(6, TRADED, 100));
    }

    private void market(final Market market) {
        market.command.putI32(120, TRADED).putI32(124, PAID);
        rules(market);
    }

    /** Looks at a balance by putting one in and taking it out again. */
    private String balance(final int account, final int asset) {
        send(OPERATOR, Policies.deposit(account, asset, 1));
        final List<String> events = send(OPERATOR, Policies.deposit(account, asset, -1));
        return events.get(0).substring("1 balance ".length());
    }

    @Test
    @Rule("RSK-1")
    void shouldTieUpWhatAnOrderMayCost() {
        buys(21, 1, 60, 100);
        assertThat(balance(5, PAID)).isEqualTo("10000, reserved 6000");
        assertThat(buys(21, 2, 50, 100)).containsExactly("21 rejected 2 INSUFFICIENT_BALANCE");
        assertThat(buys(21, 2, 40, 100)).hasSize(1);
        assertThat(send(OPERATOR, Policies.deposit(5, PAID, -1))).hasSize(1).first().asString()
            .endsWith("INSUFFICIENT_BALANCE");
        assertThat(buys(22, 3, 20, 100)).containsExactly("22 rejected 1 UNKNOWN_ACCOUNT");
    }

    @Test
    @Rule("RSK-1")
    void shouldReserveTheQuantityOfASale() {
        sells(31, 1, 60, 120);
        assertThat(balance(6, TRADED)).isEqualTo("100, reserved 60");
        assertThat(sells(31, 2, 50, 120)).containsExactly("31 rejected 2 INSUFFICIENT_BALANCE");
    }

    @Test
    @Rule("RSK-1")
    void shouldSettleAtTheTradeAndReleaseWhatThePriceSaved() {
        sells(31, 1, 60, 95);
        buys(21, 2, 80, 100);
        assertThat(balance(5, PAID)).isEqualTo("4300, reserved 2000");
        assertThat(balance(5, TRADED)).isEqualTo("60, reserved 0");
        assertThat(balance(6, TRADED)).isEqualTo("40, reserved 0");
        assertThat(balance(6, PAID)).isEqualTo("5700, reserved 0");
    }

    @Test
    @Rule("RSK-1")
    void shouldPriceMarketOrdersByTheBook() {
        sells(31, 1, 50, 100);
        sells(31, 2, 50, 105);
        assertThat(send(21, buy(3, 100))).containsExactly("21 rejected 1 INSUFFICIENT_BALANCE");
        assertThat(send(21, buy(3, 90))).hasSize(2 + 4);
        assertThat(balance(5, PAID)).isEqualTo("800, reserved 0");
    }

    @Test
    @Rule("FEE-1")
    void shouldChargeWhatIsOwedInAllLessWhatWasOwed() {
        send(OPERATOR, Policies.fees(0, 1_000, 2_500));
        buys(21, 1, 60, 50);
        assertThat(balance(5, PAID)).isEqualTo("10000, reserved 3009");
        assertThat(sells(31, 2, 30, 50)).containsExactly(
            "31 accepted #1.1 SELL 30 at 50, LIMIT GTC",
            "31 executed #1.1 SELL 30 at 50, leaves 0, done 30, TAKER, trade 1", "31 pays 4 of 2 for trade 1",
            "21 executed #0.1 BUY 30 at 50, leaves 30, done 30, MAKER, trade 1", "21 pays 2 of 2 for trade 1");
        assertThat(sells(31, 3, 30, 50)).endsWith("21 pays 1 of 2 for trade 2");
        assertThat(balance(0, PAID)).isEqualTo("11, reserved 0");
        assertThat(balance(5, PAID)).isEqualTo("6997, reserved 0");
    }

    @Test
    @Rule("RSK-2")
    void shouldReserveTheLargerLegOfAnOcoOnce() {
        send(31, Special.list(1, sell(1, 80).at(120), sell(2, 80).stop(OrderType.STOP, 90)));
        assertThat(balance(6, TRADED)).isEqualTo("100, reserved 80");
        assertThat(send(31, new AmendOrder().instrument(INSTRUMENT).clientOrderId(0, 1).quantity(110)))
            .containsExactly("31 rejected 2 INSUFFICIENT_BALANCE");
    }

    @Test
    @Rule({"OTO-1", "RSK-2"})
    void shouldAskTheMarketBeforeTheMoneyWhenAWaitingLegGoesLive() {
        sells(31, 1, 40, 105);
        assertThat(send(21, Special.list(2, buy(2, 20).at(105), buy(3, 100).at(105).flags(Special.POST_ONLY))))
            .endsWith("21 triggered #2.1 by a fill",
                "21 cancelled #2.1 BUY 100 at 105, done 0, WRONG_STATE, by command 1");
        assertThat(send(21, Special.list(2, buy(4, 20).at(105), buy(5, 100).at(105))))
            .endsWith("21 triggered #1.2 by a fill",
                "21 cancelled #1.2 BUY 100 at 105, done 0, INSUFFICIENT_BALANCE, by command 2");
    }

    @Test
    @Rule("RSK-2")
    void shouldCheckAMarketBuyStopWhenItIsElected() {
        assertThat(send(21, buy(1, 100).stop(OrderType.STOP, 105))).hasSize(2);
        assertThat(balance(5, PAID)).isEqualTo("10000, reserved 0");
        sells(31, 2, 20, 105);
        sells(31, 3, 80, 200);
        assertThat(buys(21, 4, 20, 105)).endsWith("21 triggered #0.1 by 105",
            "21 cancelled #0.1 BUY 100 at market, done 0, INSUFFICIENT_BALANCE, by command 2");
    }

    @Test
    @Rule("RSK-2")
    void shouldReserveMarketBuysOfACallAtTheUpperBand() {
        state(InstrumentState.OPENING_AUCTION);
        assertThat(send(21, buy(1, 50))).containsExactly("21 rejected 1 RISK_REFUSED");
        market(new Market().staticPrice(100).entryBand(1_000));
        assertThat(send(21, buy(1, 50))).hasSize(2);
        assertThat(balance(5, PAID)).isEqualTo("10000, reserved 5500");
        market(new Market());
        assertThat(send(21, new AmendOrder().instrument(INSTRUMENT).clientOrderId(0, 1).quantity(40))).hasSize(2);
        assertThat(balance(5, PAID)).isEqualTo("10000, reserved 4400");
    }

    @Test
    @Rule("BST-1")
    void shouldTakeATradeBackOrCorrectItsPrice() {
        sells(31, 1, 60, 100);
        buys(21, 2, 60, 100);
        assertThat(send(OPERATOR, Policies.bust(1, 90))).containsExactly(
            "21 trade 1 of 60 at 100 now at 90", "31 trade 1 of 60 at 100 now at 90",
            "1 trade 1 of 60 at 100 now at 90");
        assertThat(balance(5, PAID)).isEqualTo("4600, reserved 0");
        assertThat(send(OPERATOR, Policies.bust(1, NULL))).endsWith("1 trade 1 of 60 at 90 is no more");
        assertThat(balance(5, PAID)).isEqualTo("10000, reserved 0");
        assertThat(balance(6, TRADED)).isEqualTo("100, reserved 0");
        assertThat(send(OPERATOR, Policies.bust(1, NULL))).hasSize(1).first().asString().endsWith("UNKNOWN_TRADE");
    }

    @Test
    @Rule({"BST-1", "FEE-1"})
    void shouldGiveTheFeesOfABustedTradeBack() {
        send(OPERATOR, Policies.fees(0, 1_000, 2_500));
        sells(31, 1, 60, 100);
        buys(21, 2, 60, 100);
        assertThat(balance(5, PAID)).isEqualTo("3985, reserved 0");
        assertThat(balance(6, PAID)).isEqualTo("5994, reserved 0");
        assertThat(send(OPERATOR, Policies.bust(1, NULL))).hasSize(3);
        assertThat(balance(5, PAID)).isEqualTo("10000, reserved 0");
        assertThat(balance(6, PAID)).isEqualTo("0, reserved 0");
        assertThat(balance(0, PAID)).isEqualTo("0, reserved 0");
    }
}
