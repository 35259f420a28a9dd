package io.everbook.engine.rules;

import io.everbook.api.ProtectMarketMaker;
import io.everbook.api.SetCancelCountdown;
import io.everbook.engine.reference.CommandBytes;
import io.everbook.engine.reference.Exchange;
import io.everbook.protocol.InstrumentState;
import io.everbook.protocol.OrderType;
import io.everbook.protocol.TimeInForce;
import org.junit.jupiter.api.Test;

import java.util.List;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Mass quotes and what protects those who make them.
 */
class QuoteRulesTest extends Scenario {
    @Test
    @Rule("MMP-1")
    void shouldReplaceTheQuoteBefore() {
        assertThat(send(21, Policies.quote(1, 95, 20, 105, 30))).containsExactly(
            "21 accepted #0.1 BUY 20 at 95, LIMIT GTC", "21 accepted #1.1 SELL 30 at 105, LIMIT GTC",
            "21 quoted 1, left out 0");
        assertThat(send(21, Policies.quote(1, 100, 20, 0, 0))).containsExactly(
            "21 cancelled #0.1 BUY 20 at 95, done 0, REPLACED, by command 2",
            "21 cancelled #1.1 SELL 30 at 105, done 0, REPLACED, by command 2",
            "21 accepted #1.2 BUY 20 at 100, LIMIT GTC", "21 quoted 1, left out 0");
        assertThat(send(21, Policies.quote(2, 0, 0, 0, 0))).containsExactly(
            "21 cancelled #1.2 BUY 20 at 100, done 0, REPLACED, by command 3", "21 quoted 1, left out 0");
    }

    @Test
    @Rule("MMP-1")
    void shouldTakeQuotesAwayOnceTooMuchHasTraded() {
        assertThat(send(21, Policies.protection(1_600, 50))).containsExactly("21 MarketMakerProtectionSet");
        send(21, Policies.quote(1, 95, 20, 105, 60));
        assertThat(buys(31, 1, 40, 105)).hasSize(3);
        assertThat(buys(31, 2, 40, 105)).containsExactly(
            "31 accepted #2.2 BUY 40 at 105, LIMIT GTC",
            "31 executed #2.2 BUY 20 at 105, leaves 20, done 20, TAKER, trade 2",
            "21 executed #1.1 SELL 20 at 105, leaves 0, done 60, MAKER, trade 2",
            "21 protection triggered by 60",
            "21 cancelled #0.1 BUY 20 at 95, done 0, MARKET_MAKER_PROTECTION, by command 0");
        assertThat(send(21, Policies.quote(2, 95, 20, 105, 60))).containsExactly(
            "21 rejected 3 MARKET_MAKER_PROTECTION");
        send(21, Policies.protection(1_600, 50));
        assertThat(send(21, Policies.quote(2, 90, 20, 110, 60))).hasSize(3);
    }

    @Test
    @Rule("MMP-1")
    void shouldProtectOnceTheLimitIsReached() {
        send(21, Policies.protection(1_600, 40));
        send(21, Policies.quote(1, 95, 20, 105, 60));
        assertThat(buys(31, 1, 40, 105)).endsWith(
            "21 executed #1.1 SELL 40 at 105, leaves 20, done 40, MAKER, trade 1", "21 protection triggered by 40",
            "21 cancelled #0.1 BUY 20 at 95, done 0, MARKET_MAKER_PROTECTION, by command 0",
            "21 cancelled #1.1 SELL 20 at 105, done 40, MARKET_MAKER_PROTECTION, by command 0");
    }

    @Test
    @Rule("MMP-1")
    void shouldForgetWhatTradedBeforeTheWindow() {
        send(21, Policies.protection(1_600, 50));
        send(21, Policies.quote(1, 95, 20, 105, 200));
        buys(31, 1, 40, 105);
        exchange.at(2_600);
        assertThat(buys(31, 2, 40, 105)).hasSize(3);
        assertThat(buys(31, 3, 20, 105)).hasSize(6);
    }

    @Test
    @Rule("MMP-1")
    void shouldRefuseQuotesThatDontFit() {
        assertThat(send(21, Policies.quote(0, 95, 20, 105, 20))).containsExactly(
            "21 rejected 1 MISSING_CLIENT_ORDER_ID");
        assertThat(send(21, Policies.quote(1, 105, 20, 105, 20))).containsExactly("21 rejected 2 INVALID_COMBINATION");
        assertThat(send(21, Policies.quote(1, 95, 0, 105, 20))).containsExactly("21 rejected 3 INVALID_COMBINATION");
        assertThat(send(21, Policies.quote(1, 96, 20, 105, 20))).containsExactly("21 rejected 4 PRICE_OFF_TICK");
        assertThat(send(21, CommandBytes.of(CommandBytes.MASS_QUOTE, 0, 0, 0).putI64(48, 1)))
            .containsExactly("21 rejected 5 INVALID_FIELD");
        state(InstrumentState.HALTED);
        assertThat(send(21, Policies.quote(1, 95, 20, 105, 20))).containsExactly("21 rejected 6 WRONG_STATE");
    }

    @Test
    @Rule("MMP-1")
    void shouldBeginAnewWhereTheProtectionIsSetAgain() {
        send(21, Policies.protection(1_600, 50));
        send(21, Policies.quote(1, 95, 20, 105, 200));
        buys(31, 1, 40, 105);
        send(21, Policies.protection(1_600, 50));
        assertThat(buys(31, 2, 40, 105)).hasSize(3);
        assertThat(buys(31, 3, 20, 105)).contains("21 protection triggered by 60");
    }

    @Test
    @Rule("MMP-2")
    void shouldCancelLimitOrdersAfterTheTakersRunAndBeforeItsStops() {
        exchange.upgradeTo(8);
        sells(21, 1, 20, 100);
        sells(21, 2, 40, 105);
        buys(21, 3, 20, 90);
        send(21, Special.sell(4, 20).stop(OrderType.STOP, 80));
        send(31, Special.buy(1, 20).stop(OrderType.STOP, 105));
        send(21, protect(20, 1_600));
        final List<String> events = send(31, Special.buy(2, 40).at(105).time(TimeInForce.FOK));
        assertThat(events).filteredOn(event -> event.startsWith("21 ")).map(QuoteRulesTest::withoutId).containsExactly(
            "21 executed SELL 20 at 100, leaves 0, done 20, MAKER, trade 1",
            "21 protection triggered by 20",
            "21 executed SELL 20 at 105, leaves 20, done 20, MAKER, trade 2",
            "21 cancelled SELL 20 at 105, done 20, MARKET_MAKER_PROTECTION, by command 0",
            "21 cancelled BUY 20 at 90, done 0, MARKET_MAKER_PROTECTION, by command 0");
    }

    @Test
    @Rule("MMP-2")
    void shouldAcceptOnlyHedgesUntilTheProtectionIsReset() {
        exchange.upgradeTo(8);
        send(21, protect(20, 1_600));
        sells(31, 1, 200, 100);
        assertThat(buys(21, 1, 20, 100)).endsWith("21 protection triggered by 20");
        assertThat(buys(21, 2, 20, 90)).containsExactly("21 rejected 3 MARKET_MAKER_PROTECTION");
        assertThat(send(21, Special.buy(3, 20).at(100).time(TimeInForce.IOC))).last().asString().endsWith("trade 2");
        assertThat(send(31, protect(-1, 0).targetSession(21))).containsExactly("31 rejected 2 NOT_AUTHORISED");
        send(21, protect(-1, 0));
        assertThat(send(21, Special.buy(4, 20).at(100).time(TimeInForce.IOC))).last().asString().endsWith("trade 3");
        assertThat(buys(21, 5, 20, 100)).endsWith("21 protection triggered by 20");
    }

    @Test
    @Rule("DMS-3")
    void shouldCancelRestingOrdersWhenTheLastCountdownEnds() {
        exchange.upgradeTo(8);
        buys(21, 1, 20, 90);
        send(21, Special.sell(2, 20).stop(OrderType.STOP, 80));
        buys(31, 1, 20, 90);
        send(21, countdown(1_000));
        send(31, countdown(1_000));
        exchange.at(1_500);
        send(21, countdown(1_000));
        send(31, countdown(0));
        assertThat(time(2_499)).isEmpty();
        assertThat(time(2_500)).map(QuoteRulesTest::withoutId)
            .containsExactly("21 cancelled BUY 20 at 90, done 0, DEAD_MANS_SWITCH, by command 0");
        buys(21, 3, 20, 90);
        assertThat(time(9_000)).isEmpty();
    }

    private static ProtectMarketMaker protect(final long limit, final long windowNs) {
        return new ProtectMarketMaker().instrument(Exchange.INSTRUMENT).quantityLimit(limit).windowNs(windowNs);
    }

    private static SetCancelCountdown countdown(final long timeoutNs) {
        return new SetCancelCountdown().instrument(Exchange.INSTRUMENT).timeoutNs(timeoutNs);
    }

    private static String withoutId(final String event) {
        return event.replaceFirst(" #\\S+", "");
    }
}
