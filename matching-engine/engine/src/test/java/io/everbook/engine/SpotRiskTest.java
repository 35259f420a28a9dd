package io.everbook.engine;

import io.everbook.api.AdjustBalance;
import io.everbook.api.AmendOrder;
import io.everbook.api.AmendSpecialOrder;
import io.everbook.api.CancelReplace;
import io.everbook.api.ChangeAccount;
import io.everbook.api.ChangeInstrument;
import io.everbook.api.ChangeInstrumentRules;
import io.everbook.api.Command;
import io.everbook.api.MassQuote;
import io.everbook.api.NewOrderList;
import io.everbook.api.NewSpecialOrder;
import io.everbook.api.OrderLeg;
import io.everbook.engine.risk.SpotRisk;
import io.everbook.protocol.InstrumentState;
import io.everbook.protocol.Reason;
import io.everbook.protocol.SelfTradePrevention;
import io.everbook.protocol.Side;
import org.junit.jupiter.api.Test;

import java.util.List;

import static io.everbook.engine.EngineRig.OPERATOR;
import static io.everbook.engine.EngineRig.amend;
import static io.everbook.engine.EngineRig.cancel;
import static io.everbook.engine.EngineRig.limit;
import static io.everbook.engine.EngineRig.market;
import static io.everbook.engine.LedgerRig.BASE;
import static io.everbook.engine.LedgerRig.QUOTE;
import static io.everbook.protocol.Side.BUY;
import static io.everbook.protocol.Side.SELL;
import static org.assertj.core.api.Assertions.assertThat;

/**
 * Accounts that trade what they own (RSK-1, RSK-2). Each expected figure was computed by hand from the rule.
 */
class SpotRiskTest {
    private final LedgerRig rig = LedgerRig.spot();

    private static NewSpecialOrder special(final long clientId, final Side side, final long quantity) {
        return new NewSpecialOrder().instrument(7).clientOrderId(0, clientId).side(side).quantity(quantity);
    }

    private static OrderLeg leg(final long clientId, final Side side, final long quantity) {
        return new OrderLeg().clientOrderId(0, clientId).side(side).quantity(quantity);
    }

    private static LedgerRig funded(final EngineConfig.Builder config) {
        return new LedgerRig(config.logicVersion(MatchingEngine.LOGIC_VERSION).conclude()).fees(1_000, 2_000)
            .deposit(5, QUOTE, 100_000).deposit(6, BASE, 1_000);
    }

    private static LedgerRig limitedTo1000() {
        return funded(EngineConfig.builder().logicVersion(1).risk("LIMITED", balances ->
            EngineConfig.spotWith(balances, order -> order.notional() <= 1_000 ? Reason.NONE : Reason.RISK_REFUSED)));
    }

    @Test
    void shouldApplyAFurtherCheckToEveryKindOfOrder() {
        final LedgerRig limited = limitedTo1000();
        limited.send(101, limit(1, BUY, 100, 10));
        limited.send(201, limit(1, SELL, 100, 10));
        limited.send(101, limit(2, BUY, 50, 20));
        limited.send(101, limit(3, BUY, 50, 20));
        limited.copy();
        final List<Command<?>> tooLarge = List.of(limit(4, BUY, 105, 10),
            new AmendOrder().instrument(7).clientOrderId(0, 2).quantity(30),
            new AmendOrder().instrument(7).clientOrderId(0, 2).price(55),
            new MassQuote().quoteId(1).quote(7, 105, 10, 0, 0), special(4, BUY, 40).limit(50).iceberg(10),
            special(4, BUY, 10).stopLimit(110, 110),
            new NewOrderList().instrument(7).oto(leg(4, BUY, 10).limit(50), leg(5, SELL, 10).limit(105)));

        for (final Command<?> command : tooLarge) {
            assertThat(limited.send(101, command)).singleElement().asString().endsWith("RISK_REFUSED");
        }
        assertThat(limited.send(201, special(2, SELL, 30).market()).get(0)).endsWith("RISK_REFUSED");
        assertThat(limited.send(101, new CancelReplace().instrument(7).origClientOrderId(0, 2)
            .with(special(4, BUY, 30).limit(50)))).anyMatch(line -> line.contains("RISK_REFUSED"));
        limited.send(201, special(3, SELL, 40).stop(50));
        limited.send(101, limit(6, BUY, 50, 20));
        assertThat(limited.send(201, limit(4, SELL, 50, 10))).anyMatch(line -> line.contains("INSUFFICIENT_BALANCE"));
    }

    @Test
    void shouldKeepTheRulesOfSpotWithAFurtherCheck() {
        final LedgerRig plain = funded(EngineConfig.builder().logicVersion(1).spotRisk());
        final LedgerRig limited = limitedTo1000();
        List.of(plain, limited).forEach(each -> each.rig.instrument(8));

        assertThat(limited.send(101, limit(1, BUY, 50, 20))).isEqualTo(plain.send(101, limit(1, BUY, 50, 20)));
        assertThat(limited.send(201, limit(1, SELL, 45, 10))).isEqualTo(plain.send(201, limit(1, SELL, 45, 10)));
        assertThat(List.of(limited.funds(5, QUOTE), limited.funds(5, BASE), limited.funds(6, QUOTE)))
            .isEqualTo(List.of(plain.funds(5, QUOTE), plain.funds(5, BASE), plain.funds(6, QUOTE)));
        assertThat(limited.send(201, limit(2, BUY, 100, 10)).get(0)).endsWith("INSUFFICIENT_BALANCE");
        assertThat(limited.send(101, limit(2, BUY, 50, 10).instrument(8)).get(0)).endsWith("RISK_REFUSED");
        assertThat(limited.send(OPERATOR, new ChangeInstrumentRules().instrument(8).assets(QUOTE, 3)).get(0))
            .endsWith("ASSET_UNITS_DIFFER");
    }

    @Test
    void shouldTakeDepositsAndWithdrawWhatIsAvailable() {
        final AdjustBalance adjust = new AdjustBalance().account(5).asset(QUOTE);
        assertThat(rig.send(OPERATOR, adjust.deposit(1_000))).containsExactly(
            "1 BALANCE #13 a5 asset 2 is 1000 reserved 0");
        rig.send(101, limit(1, BUY, 90, 10));
        assertThat(rig.send(OPERATOR, adjust.withdraw(101)).get(0)).endsWith("INSUFFICIENT_BALANCE");
        assertThat(rig.send(OPERATOR, adjust.withdraw(100)).get(0)).endsWith("is 900 reserved 900");
        assertThat(rig.send(OPERATOR, adjust.deposit(Long.MAX_VALUE)).get(0)).endsWith("INSUFFICIENT_BALANCE");
        assertThat(rig.send(OPERATOR, adjust.deposit(0)).get(0)).endsWith("INVALID_FIELD");
        assertThat(rig.send(OPERATOR, adjust.asset(0).deposit(1)).get(0)).endsWith("INVALID_FIELD");
        assertThat(rig.send(103, adjust.account(0).asset(QUOTE).deposit(1)).get(0)).endsWith("NOT_AUTHORISED");
    }

    @Test
    void shouldAddTheFeesToABuyersCostWithoutOverflow() {
        assertThat(SpotRisk.cost(10, 11)).isEqualTo(21);
        assertThat(SpotRisk.cost(Long.MAX_VALUE - 1, 2)).isEqualTo(Long.MAX_VALUE);
    }

    @Test
    void shouldTakeNoOrderWithoutAccountAssetsOrAPriceAboveNothing() {
        assertThat(rig.send(102, limit(1, BUY, 100, 10)).get(0)).endsWith("UNKNOWN_ACCOUNT");
        rig.rig.instrument(8);
        assertThat(rig.send(101, limit(1, BUY, 100, 10).instrument(8)).get(0)).endsWith("RISK_REFUSED");
        rig.send(OPERATOR, new ChangeInstrument().instrument(7).tickSize(5).lotSize(10)
            .priceRange(-100, 1_000_000).quantityRange(10, 1_000_000));
        assertThat(rig.send(101, limit(1, SELL, 0, 10)).get(0)).endsWith("RISK_REFUSED");
    }

    /** 10 at 100 cost 1,000, the higher fee 1,000 x 0.0015 = 1.5, rounded up, and 1 more: 1,003. */
    @Test
    void shouldReserveABuyAtItsLimitWithTheHigherFeeAndReleaseIt() {
        rig.fees(1_000, 1_500).deposit(5, QUOTE, 1_002);
        assertThat(rig.send(101, limit(1, BUY, 100, 10)).get(0)).endsWith("INSUFFICIENT_BALANCE");
        rig.deposit(5, QUOTE, 1);
        rig.send(101, limit(1, BUY, 100, 10));
        assertThat(rig.funds(5, QUOTE)).isEqualTo("1003/1003");
        rig.copy();
        assertThat(rig.send(101, limit(2, BUY, 5, 10)).get(0)).endsWith("INSUFFICIENT_BALANCE");
        rig.send(101, cancel(1));
        assertThat(rig.funds(5, QUOTE)).isEqualTo("1003/0");
    }

    /** The taker pays 95 x 10 and ceil(950 x 0.002) = 2, the maker gets it less ceil(950 x 0.001) = 1. */
    @Test
    void shouldSettleATradeAtOnceAndReleaseThePriceImprovement() {
        rig.fees(1_000, 2_000).deposit(5, QUOTE, 2_010).deposit(6, BASE, 30);
        rig.send(201, limit(1, SELL, 95, 10));
        assertThat(rig.funds(6, BASE)).isEqualTo("30/10");
        assertThat(rig.send(101, limit(1, BUY, 100, 20))).containsExactly(
            "101 ACCEPTED #1 o1.1 c1 i7 BUY 100 x 20 LIMIT GTC",
            "101 EXECUTED t1 o1.1 c1 i7 BUY TAKER 95 x 10 leaves 10 executed 10",
            "101 SETTLED t1 o1.1 fee 2 a5 asset 2",
            "201 EXECUTED t1 o0.1 c1 i7 SELL MAKER 95 x 10 leaves 0 executed 10",
            "201 SETTLED t1 o0.1 fee 1 a6 asset 2");
        assertThat(rig.funds(5, QUOTE)).isEqualTo("1058/1003");
        assertThat(rig.funds(5, BASE)).isEqualTo("10/0");
        assertThat(rig.funds(6, QUOTE)).isEqualTo("949/0");
        assertThat(rig.funds(6, BASE)).isEqualTo("20/0");
        assertThat(rig.funds(0, QUOTE)).isEqualTo("3/0");
    }

    @Test
    void shouldReserveWhatIsSold() {
        rig.deposit(6, BASE, 20);
        assertThat(rig.send(201, limit(1, SELL, 95, 30)).get(0)).endsWith("INSUFFICIENT_BALANCE");
        rig.send(201, limit(1, SELL, 95, 20));
        assertThat(rig.send(201, limit(2, SELL, 95, 10)).get(0)).endsWith("INSUFFICIENT_BALANCE");
        assertThat(rig.funds(6, BASE)).isEqualTo("20/20");
    }

    /** 10 at 100 and 10 at 105 cost 2,050, and the fee ceil(2,050 x 0.002) = 5. */
    @Test
    void shouldPriceAMarketBuyByWhatItWillMeet() {
        rig.fees(0, 2_000).deposit(5, QUOTE, 2_054).deposit(6, BASE, 100);
        rig.send(201, limit(1, SELL, 100, 10));
        rig.send(201, limit(2, SELL, 105, 50));
        assertThat(rig.send(101, market(1, BUY, 20)).get(0)).endsWith("INSUFFICIENT_BALANCE");
        assertThat(rig.send(101, special(1, BUY, 20).market().quoteAmount(2_050)).get(0))
            .endsWith("INSUFFICIENT_BALANCE");
        rig.deposit(5, QUOTE, 1);
        assertThat(rig.send(101, special(1, BUY, 20).market().quoteAmount(2_050))).hasSize(9);
        assertThat(rig.funds(5, QUOTE)).isEqualTo("0/0");
        assertThat(rig.funds(5, BASE)).isEqualTo("20/0");
    }

    @Test
    void shouldHoldAmendsAgainstWhatIsAvailable() {
        rig.deposit(5, QUOTE, 1_000);
        rig.send(101, limit(1, BUY, 90, 10));
        assertThat(rig.send(101, amend(1).price(105)).get(0)).endsWith("INSUFFICIENT_BALANCE");
        assertThat(rig.send(101, amend(1).quantity(20)).get(0)).endsWith("INSUFFICIENT_BALANCE");
        assertThat(rig.send(101, amend(1).price(100)).get(0)).contains("AMENDED");
        assertThat(rig.funds(5, QUOTE)).isEqualTo("1000/1000");
        rig.send(101, amend(1).price(50));
        rig.send(101, amend(1).quantity(20));
        assertThat(rig.funds(5, QUOTE)).isEqualTo("1000/1000");
        rig.send(101, amend(1).quantity(10));
        assertThat(rig.funds(5, QUOTE)).isEqualTo("1000/500");
    }

    /** AMD-2 */
    @Test
    void shouldNotJudgeTheNewPriceOfAnOrderThatEndsByIt() {
        rig.deposit(5, QUOTE, 1_000).deposit(6, BASE, 10);
        rig.send(101, limit(1, BUY, 50, 20));
        rig.send(201, limit(1, SELL, 50, 10));
        assertThat(rig.send(101, amend(1).price(500)).get(0)).endsWith("INSUFFICIENT_BALANCE");
        assertThat(rig.send(101, amend(1).price(500).quantity(10)).get(0)).endsWith("AMENDED_BELOW_EXECUTED");
    }

    /** RSK-2 */
    @Test
    void shouldReserveStopsAtTheirLimitOrTheirProtection() {
        rig.deposit(5, QUOTE, 10_000).deposit(6, BASE, 50);
        rig.send(101, special(1, BUY, 10).stopLimit(110, 120));
        assertThat(rig.funds(5, QUOTE)).isEqualTo("10000/1200");
        rig.send(101, special(2, BUY, 10).stop(110).protection(20));
        assertThat(rig.funds(5, QUOTE)).isEqualTo("10000/2500");
        rig.send(101, special(3, BUY, 10).stop(110));
        assertThat(rig.funds(5, QUOTE)).isEqualTo("10000/2500");
        rig.send(201, special(1, SELL, 20).stop(50));
        assertThat(rig.funds(6, BASE)).isEqualTo("50/20");
        rig.copy();
        assertThat(rig.send(101, new AmendSpecialOrder().instrument(7).clientOrderId(0, 2).stopPrice(130)).get(0))
            .contains("AMENDED");
        assertThat(rig.funds(5, QUOTE)).isEqualTo("10000/2700");
    }

    /** RSK-2: elected at 100, the market buy would meet 10 at 105. */
    @Test
    void shouldCheckAMarketBuyStopWhenItIsElected() {
        rig.deposit(5, QUOTE, 2_049).deposit(6, BASE, 50);
        rig.send(101, special(1, BUY, 10).stop(100));
        rig.send(201, limit(1, SELL, 100, 10));
        rig.send(201, limit(2, SELL, 105, 10));
        assertThat(rig.send(101, limit(2, BUY, 100, 10)).subList(3, 5)).containsExactly(
            "101 TRIGGERED o0.1 c1 by 100",
            "101 CANCELLED #2 o0.1 c1 i7 BUY market x 10 executed 0 INSUFFICIENT_BALANCE");
        rig.deposit(5, QUOTE, 1);
        assertThat(rig.funds(5, QUOTE)).isEqualTo("1050/0");
        rig.send(101, special(1, BUY, 10).stop(105));
        rig.send(201, limit(3, SELL, 105, 10));
        assertThat(rig.send(101, limit(2, BUY, 105, 10))).last().asString().endsWith("INSUFFICIENT_BALANCE");
    }

    /** RSK-2: the limit needs 900, the stop 1,200. */
    @Test
    void shouldReserveTheLargerLegOfAPairOnce() {
        rig.deposit(5, QUOTE, 1_199).deposit(6, BASE, 50);
        final NewOrderList pair = new NewOrderList().instrument(7)
            .oco(leg(1, BUY, 10).limit(90), leg(2, BUY, 10).stopLimit(110, 120));
        assertThat(rig.send(101, pair).get(0)).endsWith("INSUFFICIENT_BALANCE");
        rig.deposit(5, QUOTE, 1);
        rig.send(101, pair);
        assertThat(rig.funds(5, QUOTE)).isEqualTo("1200/1200");
        rig.copy();
        rig.send(101, amend(1).quantity(20));
        assertThat(rig.funds(5, QUOTE)).isEqualTo("1200/1200");
        rig.deposit(5, QUOTE, 1_200);
        rig.send(101, amend(1).quantity(20));
        assertThat(rig.funds(5, QUOTE)).isEqualTo("2400/2400");
        rig.send(201, limit(1, SELL, 90, 10));
        assertThat(rig.funds(5, QUOTE)).isEqualTo("1500/900");
        rig.send(101, cancel(1));
        assertThat(rig.funds(5, QUOTE)).isEqualTo("1500/0");
    }

    /** RSK-2 */
    @Test
    void shouldReserveNothingForWhatWaitsForAnotherOrder() {
        rig.deposit(5, QUOTE, 1_000).deposit(6, BASE, 50);
        rig.send(101, new NewOrderList().instrument(7).oto(leg(1, BUY, 10).limit(100), leg(2, BUY, 10).limit(50)));
        assertThat(rig.funds(5, QUOTE)).isEqualTo("1000/1000");
        assertThat(rig.send(201, limit(1, SELL, 100, 10)).subList(3, 5)).containsExactly(
            "101 TRIGGERED o1.1 c2 by market",
            "101 CANCELLED #0 o1.1 c2 i7 BUY 50 x 10 executed 0 INSUFFICIENT_BALANCE");
        rig.send(101, new NewOrderList().instrument(7).oto(leg(1, SELL, 10).limit(100), leg(2, BUY, 10).limit(50)));
        rig.deposit(6, QUOTE, 1_000);
        rig.send(201, limit(2, BUY, 100, 10));
        assertThat(rig.funds(5, QUOTE)).isEqualTo("1000/500");
    }

    /** RSK-2: the last trade was at 100, the band of 10 % lets a call end at 110 at most. */
    @Test
    void shouldReserveMarketBuysOfACallAtTheUpperBand() {
        rig.deposit(5, QUOTE, 1_100).deposit(6, BASE, 50);
        rig.rig.state(InstrumentState.OPENING_AUCTION);
        assertThat(rig.send(101, market(1, BUY, 10)).get(0)).endsWith("RISK_REFUSED");
        assertThat(rig.send(201, market(1, SELL, 10)).get(0)).contains("ACCEPTED");
        rig.rules(new ChangeInstrumentRules().bands(1_000, 0).staticPrice(100));
        rig.send(101, market(1, BUY, 10));
        assertThat(rig.funds(5, QUOTE)).isEqualTo("1100/1100");
        rig.copy();
        rig.rig.state(InstrumentState.CONTINUOUS);
        assertThat(rig.funds(5, QUOTE)).isEqualTo("100/0");
        assertThat(rig.funds(5, BASE)).isEqualTo("10/0");
    }

    /** KIL-1: what is cancelled in bulk is free at once, told or not. */
    @Test
    void shouldReleaseWhatIsCancelledInBulk() {
        rig.deposit(5, QUOTE, 1_000_000);
        for (int i = 1; i <= 10_002; i++) {
            rig.send(101, limit(i, BUY, 5, 10));
        }
        assertThat(rig.funds(5, QUOTE)).isEqualTo("1000000/500100");
        assertThat(rig.send(OPERATOR, new ChangeAccount().account(5).enabled(false))).last().asString()
            .endsWith("remaining 2");
        assertThat(rig.funds(5, QUOTE)).isEqualTo("1000000/0");
    }

    /** SMP-1: 10 of each are prevented, 20 are left to buy, and 30 to sell. */
    @Test
    void shouldReleaseWhatADecrementTakesOff() {
        rig.deposit(5, QUOTE, 10_000).deposit(5, BASE, 100);
        rig.send(101, limit(1, SELL, 100, 10));
        rig.send(101, special(2, BUY, 30).limit(100).selfTradePrevention(SelfTradePrevention.DECREMENT));
        assertThat(rig.funds(5, QUOTE)).isEqualTo("10000/2000");
        assertThat(rig.funds(5, BASE)).isEqualTo("100/0");
        rig.send(101, special(3, SELL, 50).limit(100).selfTradePrevention(SelfTradePrevention.DECREMENT));
        assertThat(rig.funds(5, QUOTE)).isEqualTo("10000/0");
        assertThat(rig.funds(5, BASE)).isEqualTo("100/30");
    }

    /** MMP-1: the old quotes are gone by then, and the offer's base can't pay for the bid. */
    @Test
    void shouldHoldEachQuoteAgainstWhatIsAvailableWhenItIsEntered() {
        rig.deposit(5, QUOTE, 1_000).deposit(5, BASE, 10);
        final MassQuote quotes = new MassQuote().quoteId(5).quote(7, 100, 10, 110, 10);
        rig.send(101, quotes);
        assertThat(rig.send(101, quotes)).hasSize(5).noneMatch(line -> line.endsWith("INSUFFICIENT_BALANCE"));
        assertThat(rig.send(101, quotes.clear().quote(7, 105, 10, 110, 10))).containsExactly(
            "101 CANCELLED #3 o1.2 c5:14 i7 BUY 100 x 10 executed 0 REPLACED",
            "101 CANCELLED #3 o0.2 c5:15 i7 SELL 110 x 10 executed 0 REPLACED",
            "101 ACCEPTED #3 o0.3 c5:14 i7 BUY 105 x 10 LIMIT GTC",
            "101 CANCELLED #3 o0.3 c5:14 i7 BUY 105 x 10 executed 0 INSUFFICIENT_BALANCE",
            "101 ACCEPTED #3 o0.4 c5:15 i7 SELL 110 x 10 LIMIT GTC",
            "101 QUOTES #3 q5 entered 1 unprocessed 0");
        assertThat(rig.funds(5, QUOTE)).isEqualTo("1000/0");
    }
}
