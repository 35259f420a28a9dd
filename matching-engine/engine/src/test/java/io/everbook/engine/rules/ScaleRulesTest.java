package io.everbook.engine.rules;

import io.everbook.api.AdjustBalance;
import io.everbook.api.AmendOrder;
import io.everbook.api.BustTrade;
import io.everbook.api.CancelReplace;
import io.everbook.api.ChangeInstrumentRules;
import io.everbook.api.ChangeInstrumentTerms;
import io.everbook.api.Command;
import io.everbook.api.DefineInstrument;
import io.everbook.api.NewSpecialOrder;
import io.everbook.api.SetFees;
import io.everbook.engine.reference.Exchange;
import io.everbook.engine.reference.Limits;
import io.everbook.protocol.PegPrice;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Money in the assets' own units.
 */
class ScaleRulesTest extends Venue {
    private static final int BTC = 1;
    private static final int ETH = 2;
    private static final int USDT = 3;
    private static final long COIN = 100_000_000;
    private static final int SECOND = 8;

    @BeforeEach
    void ownWhatIsTraded() {
        openVenue(Limits.ORDINARY.withBalances());
        send(Exchange.OPERATOR, new DefineInstrument().instrument(SECOND).tickSize(1).lotSize(1));
    }

    private void list(final ChangeInstrumentTerms terms, final long paid, final long traded) {
        assertThat(operator(terms)).isEqualTo("InstrumentTermsChanged");
        assertThat(operator(new ChangeInstrumentRules().assets(ETH, BTC))).isEqualTo("InstrumentRulesChanged");
        operator(new AdjustBalance().account(ME).asset(BTC).deposit(paid));
        operator(new AdjustBalance().account(OTHER).asset(ETH).deposit(traded));
    }

    private String owned(final int account, final int asset) {
        send(Exchange.OPERATOR, Policies.deposit(account, asset, 1));
        return shortly(send(Exchange.OPERATOR, Policies.deposit(account, asset, -1)));
    }

    private String ofSecond(final Command<?> command) {
        command.instrument(SECOND);
        return shortly(send(Exchange.OPERATOR, command));
    }

    private static ChangeInstrumentTerms decimals(final int price, final int quantity, final int base, final int paid) {
        return new ChangeInstrumentTerms().decimals(price, quantity, base, paid);
    }

    @Test
    @Rule("SCL-1")
    void shouldPayFiveHundredthsOfABitcoinForAnEtherAtBinancesSteps() {
        ofSecond(decimals(2, 8, 8, 6));
        ofSecond(new ChangeInstrumentRules().assets(BTC, USDT));
        filters(1, 10_000, 1, COIN);
        list(decimals(5, 8, 8, 8), COIN, COIN);

        assertThat(mine("b", bid(COIN).limit(5_000))).isEmpty();
        assertThat(owned(ME, BTC)).isEqualTo("balance 100000000, reserved 5000000");
        assertThat(other("s", ask(COIN).limit(5_000))).isEqualTo("s+b 100000000@5000");
        assertThat(owned(ME, BTC)).isEqualTo("balance 95000000, reserved 0");
        assertThat(owned(OTHER, BTC)).isEqualTo("balance 5000000, reserved 0");
    }

    @Test
    @Rule("SCL-1")
    void shouldRoundOnceAnOrderAgainstWhoSplitsIt() {
        list(decimals(1, 0, 2, 0), 2, 500);
        assertThat(mine("b", bid(7).limit(3))).isEqualTo("INSUFFICIENT_BALANCE");
        assertThat(mine("b", bid(5).limit(3))).isEmpty();
        assertThat(other("s", ask(6).limit(3))).isEqualTo("INSUFFICIENT_BALANCE");

        assertThat(other("s", ask(1).limit(3))).isEqualTo("s+b 1@3; pays 1 of 1 for trade 1");
        assertThat(other("s", ask(2).limit(3))).isEqualTo("s+b 2@3");
        assertThat(other("s", ask(2).limit(3))).isEqualTo("s+b 2@3; pays 1 of 1 for trade 3");
        assertThat(owned(ME, ETH)).isEqualTo("balance 500, reserved 0");
        assertThat(owned(OTHER, BTC)).isEqualTo("balance 0, reserved 0");
        assertThat(owned(0, BTC)).isEqualTo("balance 2, reserved 0");

        operator(new BustTrade().bust(3));
        assertThat(owned(ME, BTC)).isEqualTo("balance 1, reserved 0");
    }

    @Test
    @Rule("SCL-1")
    void shouldGiveASellerHisFractionsOnceTheyAreAUnit() {
        list(decimals(1, 0, 0, 0), 9, 9);
        other("s", ask(9).limit(6));
        mine("b", bid(1).market());

        assertThat(mine("b", bid(1).market())).isEqualTo("b+s 1@6; pays 1 of 1 for trade 2; pays -1 of 1 for trade 2");
        assertThat(mine("b", bid(0).market().quoteAmount(3))).isEqualTo("b+s 5@6");
    }

    @Test
    @Rule("SCL-1")
    void shouldComputeBeyond64Bits() {
        final long ether = 1_000_000_000_000_000_000L;
        list(decimals(8, 18, 18, 8), COIN, 5 * ether);
        operator(new SetFees().rates(0, 1_000));
        other("s", ask(5 * ether).limit(5_000_000));

        assertThat(mine("b", bid(5 * ether).limit(Long.MAX_VALUE / 4))).isEqualTo("NOTIONAL_OVERFLOW");
        mine("b", bid(5 * ether).market());
        assertThat(owned(ME, BTC)).isEqualTo("balance 74975000, reserved 0");
    }

    @Test
    @Rule("SCL-1")
    void shouldRefuseAScaleThatCannotBe() {
        assertThat(operator(decimals(9, 18, 18, 8))).isEqualTo("INVALID_FIELD");
        assertThat(operator(new ChangeInstrumentTerms().base(8, 1, 1))).isEqualTo("INVALID_FIELD");
        assertThat(operator(decimals(0, 0, 0, 0).base(31, 1, 1))).isEqualTo("INVALID_FIELD");
        assertThat(operator(decimals(0, 0, 0, 0).base(256, 1, 1))).isEqualTo("INVALID_FIELD");
        assertThat(operator(decimals(0, 1, 0, 0))).isEqualTo("INVALID_COMBINATION");
        list(decimals(0, 0, 0, 0).base(30, 1_000_000_000_000_000_000L, 1), 99, 1);
        assertThat(mine("b", bid(10).limit(1))).isEqualTo("NOTIONAL_OVERFLOW");
    }

    @Test
    @Rule("SCL-1")
    void shouldKeepItsScaleOnceThereAreOrders() {
        list(new ChangeInstrumentTerms(), 99, 99);
        mine("b", bid(1).limit(1));
        assertThat(operator(decimals(1, 0, 0, 0))).isEqualTo("SCALE_IN_USE");
        other("s", ask(1).limit(1));

        assertThat(operator(decimals(0, 0, 1, 0))).isEqualTo("SCALE_IN_USE");
        assertThat(operator(decimals(5, 3, 3, 8))).isEqualTo("InstrumentTermsChanged");
        assertThat(operator(decimals(5, 3, 3, 8).tickFrom(10, 5))).isEqualTo("InstrumentTermsChanged");
        assertThat(operator(new ChangeInstrumentTerms())).isEqualTo("SCALE_IN_USE");
    }

    @Test
    @Rule("SCL-2")
    void shouldRefuseAnAssetThatCountsInQuantitiesHereAndInAmountsThere() {
        ofSecond(new ChangeInstrumentRules().assets(BTC, USDT));

        assertThat(operator(new ChangeInstrumentRules().assets(ETH, BTC))).isEqualTo("ASSET_UNITS_DIFFER");
        assertThat(operator(new ChangeInstrumentRules().assets(0, USDT))).isEqualTo("InstrumentRulesChanged");
    }

    @Test
    @Rule("SCL-2")
    void shouldRefuseOtherDecimalsOfAnAssetAndNone() {
        list(decimals(5, 8, 9, 8), 1, 1);

        assertThat(ofSecond(new ChangeInstrumentRules().assets(USDT, BTC))).isEqualTo("ASSET_UNITS_DIFFER");
        ofSecond(decimals(2, 5, 5, 6));
        assertThat(ofSecond(new ChangeInstrumentRules().assets(BTC, USDT))).isEqualTo("ASSET_UNITS_DIFFER");
        ofSecond(decimals(2, 5, 8, 6));
        assertThat(ofSecond(new ChangeInstrumentRules().assets(BTC, USDT))).isEqualTo("InstrumentRulesChanged");
        assertThat(ofSecond(decimals(2, 5, 9, 6))).isEqualTo("ASSET_UNITS_DIFFER");
    }

    @Test
    @Rule({"REP-1", "PEG-2"})
    void shouldHoldWhatTakesAnotherPriceAgainstTheBalance() {
        list(new ChangeInstrumentTerms(), 1_000, 99);
        other("s", ask(1).limit(101));
        mine("old", bid(10).limit(99));
        final NewSpecialOrder peg = bid(10).clientOrderId("P").pegged(PegPrice.MARKET, -1).following();

        assertThat(told(ME, new CancelReplace().origClientOrderId("old").with(peg), "P")).isEqualTo("old REPLACED");
        assertThat(told(OTHER, new AmendOrder().clientOrderId("s").price(102)))
            .isEqualTo("s now 1@102; P now 10@101; P INSUFFICIENT_BALANCE");
    }
}
