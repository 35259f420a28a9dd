package io.everbook.engine;

import io.everbook.api.BustTrade;
import io.everbook.api.FeePolicy;
import io.everbook.api.SetFees;
import io.everbook.protocol.InstrumentState;
import org.junit.jupiter.api.Test;

import java.util.List;

import static io.everbook.engine.EngineRig.OPERATOR;
import static io.everbook.engine.EngineRig.limit;
import static io.everbook.engine.LedgerRig.BASE;
import static io.everbook.engine.LedgerRig.QUOTE;
import static io.everbook.protocol.Side.BUY;
import static io.everbook.protocol.Side.SELL;
import static org.assertj.core.api.Assertions.assertThat;

/**
 * Fees (FEE-1), with and without a risk policy, and trades taken back or corrected (BST-1).
 */
class FeeTest {
    private final LedgerRig free = new LedgerRig(EngineConfig.defaults().beginningWith(1));
    private final LedgerRig spot = LedgerRig.spot();

    private static List<String> settled(final List<String> events) {
        return events.stream().filter(line -> line.contains("SETTLED")).map(line -> line.replaceAll(" o\\S+", ""))
            .toList();
    }

    private static SetFees fees(final int account, final int instrument, final int maker, final int taker) {
        return new SetFees().account(account).instrument(instrument).rates(maker, taker);
    }

    @Test
    void shouldChargeNobodyUntilRatesAreSet() {
        free.send(101, limit(1, SELL, 100, 10));
        assertThat(settled(free.send(201, limit(1, BUY, 100, 10)))).isEmpty();
        free.send(101, limit(2, SELL, 100, 20));
        assertThat(free.send(OPERATOR, fees(0, 0, 10_000, 20_000))).containsExactly(
            "1 FEES #13 a0 i0 maker 10000 taker 20000");
        assertThat(settled(free.send(201, limit(2, BUY, 100, 10)))).containsExactly(
            "201 SETTLED t2 fee 20 a6 asset 2");
        assertThat(free.funds(6, QUOTE)).isEqualTo("0/0");
    }

    @Test
    void shouldPreferTheRatesOfTheAccountThenOfTheInstrument() {
        free.send(OPERATOR, fees(0, 0, 0, 1_000));
        free.send(OPERATOR, fees(0, 7, 0, 2_000));
        assertThat(feeOfBuy(1)).isEqualTo("2");
        free.send(OPERATOR, fees(6, 0, 0, 3_000));
        assertThat(feeOfBuy(2)).isEqualTo("3");
        free.copy();
        free.send(OPERATOR, fees(6, 7, 0, 4_000));
        assertThat(feeOfBuy(3)).isEqualTo("4");
        free.send(OPERATOR, fees(6, 7, 0, 0));
        assertThat(feeOfBuy(4)).isEqualTo("none");
    }

    private String feeOfBuy(final int clientId) {
        free.send(102, limit(clientId, SELL, 100, 10));
        return settled(free.send(201, limit(clientId, BUY, 100, 10))).stream()
            .filter(line -> line.startsWith("201")).map(line -> line.replaceAll(".* fee (\\S+) .*", "$1"))
            .findFirst().orElse("none");
    }

    /** Of 1,000 each at 0.15 %: 1.5, 3 and 4.5 in all, rounded up 2, 3 and 5, so that the parts pay 2, 1 and 2. */
    @Test
    void shouldRoundUpWhatAnOrderOwesInAllAndNotItsParts() {
        free.send(OPERATOR, fees(0, 0, 1_500, 0));
        free.send(101, limit(1, SELL, 100, 30));
        assertThat(settled(free.send(201, limit(1, BUY, 100, 10))).get(1)).startsWith("101 SETTLED t1 fee 2 ");
        free.copy();
        assertThat(settled(free.send(201, limit(2, BUY, 100, 10))).get(1)).startsWith("101 SETTLED t2 fee 1 ");
        assertThat(settled(free.send(201, limit(3, BUY, 100, 10))).get(1)).startsWith("101 SETTLED t3 fee 2 ");
    }

    /** 1,000 at -0.15 % is -1.5: the maker gets 1. */
    @Test
    void shouldRoundRebatesDownAndPayThemFromTheFees() {
        spot.deposit(5, BASE, 100).deposit(6, QUOTE, 2_000);
        spot.send(OPERATOR, fees(0, 0, -1_500, 2_000));
        spot.send(101, limit(1, SELL, 100, 10));
        assertThat(settled(spot.send(201, limit(1, BUY, 100, 10)))).containsExactly(
            "201 SETTLED t1 fee 2 a6 asset 2", "101 SETTLED t1 fee -1 a5 asset 2");
        assertThat(spot.funds(0, QUOTE)).isEqualTo("1/0");
        assertThat(spot.funds(5, QUOTE)).isEqualTo("1001/0");
    }

    @Test
    void shouldChargeBothSidesOfAnAuctionAsTakers() {
        free.send(OPERATOR, fees(0, 0, 0, 2_000));
        free.rig.state(InstrumentState.OPENING_AUCTION);
        free.send(101, limit(1, SELL, 100, 10));
        free.send(201, limit(1, BUY, 100, 10));
        assertThat(settled(free.rig.state(InstrumentState.CONTINUOUS))).containsExactly(
            "201 SETTLED t1 fee 2 a6 asset 2", "101 SETTLED t1 fee 2 a5 asset 2");
    }

    @Test
    void shouldHoldRatesAgainstTheirRanges() {
        assertThat(free.send(OPERATOR, fees(0, 0, 1_000_001, 0)).get(0)).endsWith("INVALID_FIELD");
        assertThat(free.send(OPERATOR, fees(0, 0, -2, 1)).get(0)).endsWith("INVALID_FIELD");
        assertThat(free.send(OPERATOR, fees(0, 9, 0, 0)).get(0)).endsWith("UNKNOWN_INSTRUMENT");
        assertThat(free.send(OPERATOR, fees(9, 0, 0, 0)).get(0)).endsWith("UNKNOWN_ACCOUNT");
        assertThat(free.send(103, fees(5, 0, 0, 0)).get(0)).contains("FEES");
        assertThat(free.send(103, fees(6, 0, 0, 0)).get(0)).endsWith("NOT_AUTHORISED");
        assertThat(free.send(103, fees(0, 0, 0, 0)).get(0)).endsWith("NOT_AUTHORISED");
    }

    /** FEE-1: an integrator's own, here two units a thousand begun. */
    @Test
    void shouldChargeByAPolicyOfTheIntegratorsOwn() {
        final FeePolicy perThousand = (rate, notional) -> (notional + 999) / 1_000 * 2;
        final LedgerRig own =
            new LedgerRig(EngineConfig.builder().logicVersion(1).fees("PER_THOUSAND", perThousand).conclude());
        own.send(OPERATOR, fees(0, 0, 1, 1));
        own.send(101, limit(1, SELL, 100, 20));
        assertThat(settled(own.send(201, limit(1, BUY, 100, 20)))).containsExactly(
            "201 SETTLED t1 fee 4 a6 asset 2", "101 SETTLED t1 fee 4 a5 asset 2");
    }

    /** BST-1 */
    @Test
    void shouldReverseMoneyAndFeesOfABustedTradeAndNothingElse() {
        spot.deposit(5, BASE, 100).deposit(6, QUOTE, 2_000).fees(1_000, 2_000);
        spot.send(101, limit(1, SELL, 100, 20));
        spot.send(201, limit(1, BUY, 100, 10));
        spot.copy();
        final BustTrade bust = new BustTrade().instrument(7).bust(1);
        assertThat(spot.send(OPERATOR, bust)).containsExactly(
            "201 BUSTED #0 t1 o1.1 i7 BUY 100 x 10",
            "101 BUSTED #0 t1 o0.1 i7 SELL 100 x 10",
            "1 BUSTED #16 t1 o- i7 NULL_VAL 100 x 10");
        assertThat(spot.funds(6, QUOTE)).isEqualTo("2000/0");
        assertThat(spot.funds(6, BASE)).isEqualTo("0/0");
        assertThat(spot.funds(5, QUOTE)).isEqualTo("0/0");
        assertThat(spot.funds(5, BASE)).isEqualTo("100/10");
        assertThat(spot.funds(0, QUOTE)).isEqualTo("0/0");
        assertThat(spot.rig.levels(SELL)).containsExactly("100 x 10 in 1");
        spot.copy();
        assertThat(spot.send(OPERATOR, bust).get(0)).endsWith("UNKNOWN_TRADE");
        assertThat(spot.send(OPERATOR, bust.instrument(9)).get(0)).endsWith("UNKNOWN_INSTRUMENT");
    }

    /** BST-1: 500 more at 0.1 % and 0.2 % are 1 more for each. */
    @Test
    void shouldMoveTheDifferenceOfACorrectedTrade() {
        spot.deposit(5, BASE, 100).deposit(6, QUOTE, 2_000).fees(1_000, 2_000);
        spot.send(101, limit(1, SELL, 100, 10));
        spot.send(201, limit(1, BUY, 100, 10));
        assertThat(spot.funds(6, QUOTE)).isEqualTo("998/0");
        assertThat(spot.send(OPERATOR, new BustTrade().instrument(7).correct(1, 150)).get(0))
            .isEqualTo("201 BUSTED #0 t1 o1.1 i7 BUY 100 x 10 now 150");
        assertThat(spot.funds(6, QUOTE)).isEqualTo("497/0");
        assertThat(spot.funds(5, QUOTE)).isEqualTo("1498/0");
        assertThat(spot.funds(0, QUOTE)).isEqualTo("5/0");
        assertThat(spot.send(OPERATOR, new BustTrade().instrument(7).correct(1, Long.MAX_VALUE)).get(0))
            .endsWith("NOTIONAL_OVERFLOW");
        assertThat(spot.send(OPERATOR, new BustTrade().instrument(7).bust(1)).get(0)).endsWith("BUY 150 x 10");
        assertThat(spot.funds(6, QUOTE)).isEqualTo("2000/0");
        assertThat(spot.funds(5, QUOTE)).isEqualTo("0/0");
        assertThat(spot.funds(0, QUOTE)).isEqualTo("0/0");
    }
}
