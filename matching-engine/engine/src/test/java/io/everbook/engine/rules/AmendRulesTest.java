package io.everbook.engine.rules;

import io.everbook.engine.reference.ClientId;
import io.everbook.engine.reference.CommandBytes;
import io.everbook.protocol.OrderType;
import io.everbook.protocol.TimeInForce;
import org.junit.jupiter.api.Test;

import static io.everbook.engine.reference.CommandBytes.NULL;
import static io.everbook.engine.reference.CommandBytes.NULL_ENUM;
import static io.everbook.engine.reference.Exchange.INSTRUMENT;
import static io.everbook.engine.rules.Special.buy;
import static io.everbook.engine.rules.Special.sell;
import static io.everbook.protocol.InstrumentState.HALTED;
import static io.everbook.protocol.InstrumentState.OPENING_AUCTION;
import static org.assertj.core.api.Assertions.assertThat;

/**
 * Amends of what a plain amend doesn't reach.
 */
class AmendRulesTest extends Scenario {
    private static final int PRICE = 88;
    private static final int STOP = 104;
    private static final int DISPLAY = 112;
    private static final int EXPIRY = 120;

    private static CommandBytes amend(final int clientId) {
        final CommandBytes command = CommandBytes.of(CommandBytes.AMEND_SPECIAL_ORDER, 0, INSTRUMENT, 0)
            .put(56, new ClientId(0, clientId)).putU8(128, NULL_ENUM).putU8(129, NULL_ENUM);
        for (int at = PRICE; at <= EXPIRY; at += 8) {
            command.putI64(at, NULL);
        }
        return command;
    }

    private static CommandBytes type(final int clientId, final OrderType type) {
        return amend(clientId).putU8(128, type.value());
    }

    private static CommandBytes time(final int clientId, final TimeInForce time) {
        return amend(clientId).putU8(129, time.value());
    }

    @Test
    @Rule({"AMD-1", "STP-3"})
    void shouldRepeatTheEntryTestOfAStopAndRenewItsPlace() {
        trade(100);
        send(21, buy(1, 20).stop(OrderType.STOP_LIMIT, 110).at(60));
        send(21, buy(2, 20).stop(OrderType.STOP_LIMIT, 105).at(65));
        assertThat(send(21, amend(1).putI64(STOP, 100))).containsExactly("21 rejected 3 WOULD_TRIGGER");
        assertThat(send(21, amend(1).putI64(STOP, 105))).containsExactly(
            "21 amended #1.2 BUY 20 at 60, leaves 20, priority lost", "21 with stopPrice 105");
        sells(22, 3, 20, 105);
        assertThat(buys(31, 4, 20, 105)).endsWith("21 triggered #0.2 by 105", "21 shows #0.2 BUY 20 at 65",
            "21 triggered #1.2 by 105", "21 shows #1.2 BUY 20 at 60");
    }

    @Test
    @Rule("AMD-1")
    void shouldChangeTheTypeOfAStop() {
        trade(100);
        send(21, buy(1, 20).stop(OrderType.STOP, 110));
        assertThat(send(21, type(1, OrderType.STOP_LIMIT))).containsExactly("21 rejected 2 INVALID_COMBINATION");
        assertThat(send(21, type(1, OrderType.STOP_LIMIT).putI64(PRICE, 60))).containsExactly(
            "21 amended #1.2 BUY 20 at 60, leaves 20, priority lost", "21 with stopPrice 110");
        assertThat(send(21, type(1, OrderType.MARKET_IF_TOUCHED))).containsExactly("21 rejected 4 WOULD_TRIGGER");
        assertThat(send(21, type(1, OrderType.STOP))).containsExactly(
            "21 amended #1.2 BUY 20 at market, leaves 20, priority lost", "21 with stopPrice 110");
        assertThat(send(21, type(1, OrderType.LIMIT))).containsExactly("21 rejected 6 INVALID_COMBINATION");
    }

    @Test
    @Rule({"AMD-1", "ICE-1"})
    void shouldShowAnotherQuantityFromTheNextRefreshOn() {
        send(21, sell(1, 100).at(100).showing(20));
        assertThat(send(21, amend(1).putI64(DISPLAY, 30))).containsExactly(
            "21 amended #0.1 SELL 100 at 100, leaves 100, priority kept", "21 with displayQuantity 30");
        assertThat(buys(31, 2, 20, 100)).endsWith("21 shows #0.1 SELL 30 at 100 again");
        assertThat(send(21, amend(1).putI64(DISPLAY, 0))).containsExactly("21 rejected 3 INVALID_FIELD");
        sells(21, 3, 20, 100);
        assertThat(send(21, amend(3).putI64(DISPLAY, 20))).containsExactly("21 rejected 5 INVALID_COMBINATION");
    }

    @Test
    @Rule({"AMD-1", "TIF-1"})
    void shouldChangeHowLongAnOrderStands() {
        send(21, buy(1, 20).at(100));
        assertThat(send(21, time(1, TimeInForce.GTD))).containsExactly("21 rejected 2 INVALID_FIELD");
        assertThat(send(21, time(1, TimeInForce.GTD).putI64(EXPIRY, 1_500))).containsExactly(
            "21 amended #0.1 BUY 20 at 100, leaves 20, priority kept", "21 with expireTimeNs 1500");
        assertThat(send(21, time(1, TimeInForce.IOC))).containsExactly("21 rejected 4 INVALID_COMBINATION");
        assertThat(send(21, amend(1).putI64(EXPIRY, 2_000))).hasSize(2);
        assertThat(time(2_000)).isEmpty();
        assertThat(time(2_001)).containsExactly("21 expired #0.1 BUY 20 at 100, done 0, GOOD_TILL_DATE");
    }

    @Test
    @Rule({"AMD-1", "STA-1"})
    void shouldRequeueInACallAndOnlyShrinkInAHalt() {
        state(OPENING_AUCTION);
        buys(21, 1, 20, 100);
        buys(22, 2, 20, 100);
        send(21, buy(3, 20));
        assertThat(send(21, amend(3).putI64(PRICE, 100))).containsExactly("21 rejected 3 INVALID_COMBINATION");
        assertThat(send(21, amend(1).putI64(96, 30))).containsExactly(
            "21 amended #0.1 BUY 30 at 100, leaves 30, priority lost");
        state(HALTED);
        assertThat(send(21, amend(1).putI64(PRICE, 105))).containsExactly("21 rejected 5 WRONG_STATE");
        assertThat(send(21, amend(1).putI64(96, 20))).containsExactly(
            "21 amended #0.1 BUY 20 at 100, leaves 20, priority kept");
        assertThat(send(21, time(1, TimeInForce.DAY))).containsExactly("21 rejected 7 WRONG_STATE");
    }

    @Test
    @Rule("AMD-1")
    void shouldKeepWhatHasTradedAtAnotherPrice() {
        sells(21, 1, 100, 100);
        buys(31, 2, 40, 100);
        assertThat(send(21, amend(1).putI64(PRICE, 105))).containsExactly(
            "21 amended #0.1 SELL 100 at 105, leaves 60, priority lost");
        assertThat(buys(31, 3, 100, 105)).endsWith(
            "21 executed #0.1 SELL 60 at 105, leaves 0, done 100, MAKER, trade 2");
    }

    @Test
    @Rule("AMD-1")
    void shouldReachAPlainOrderOnlyWhereAPlainOneCanBe() {
        buys(21, 1, 20, 100);
        assertThat(send(21, time(1, TimeInForce.DAY))).containsExactly(
            "21 amended #0.1 BUY 20 at 100, leaves 20, priority kept");
        assertThat(send(21, amend(1).putI64(STOP, 90))).containsExactly("21 rejected 3 INVALID_COMBINATION");
        assertThat(send(21, type(1, OrderType.STOP_LIMIT))).containsExactly("21 rejected 4 INVALID_COMBINATION");
    }
}
