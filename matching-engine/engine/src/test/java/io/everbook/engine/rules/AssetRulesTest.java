package io.everbook.engine.rules;

import io.everbook.api.AmendOrder;
import io.everbook.api.ChangeInstrumentRules;
import io.everbook.api.ChangeInstrumentTerms;
import io.everbook.api.DefineAccount;
import io.everbook.api.DefineAsset;
import io.everbook.api.DefineInstrument;
import io.everbook.api.NewSpecialOrder;
import io.everbook.api.RemoveInstrument;
import io.everbook.api.SetBustWindow;
import io.everbook.api.SetFees;
import io.everbook.engine.reference.Exchange;
import io.everbook.engine.reference.Limits;
import io.everbook.protocol.Allocation;
import io.everbook.protocol.InstrumentState;
import io.everbook.protocol.SelfTradePrevention;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.util.List;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Assets, amounts near 2^63, the removal of instruments and the bust window.
 */
class AssetRulesTest extends AmountVenue {
    private static final long FIVE = 5_000_000_000_000_000_000L;
    private static final String LISTED = "InstrumentRulesChanged";
    private static final String DIFFERS = "ASSET_UNITS_DIFFER";
    private static final String OVERFLOW = "AMOUNT_OVERFLOW";

    private String scale(final int id, final int decimals) {
        return shortly(
            send(Exchange.OPERATOR, new ChangeInstrumentTerms().instrument(id).decimals(2, 2, decimals, 4)));
    }

    private String list(final int id, final int decimals) {
        send(Exchange.OPERATOR, new DefineInstrument().instrument(id));
        scale(id, decimals);
        return shortly(send(Exchange.OPERATOR, assets().instrument(id)));
    }

    @ParameterizedTest
    @ValueSource(ints = {6, 7})
    @Rule("AST-1")
    void shouldKeepTheDecimalsOfARemovedInstrument(final int removedAtVersion) {
        exchange.upgradeTo(removedAtVersion);
        assertThat(list(8, 8)).isEqualTo(LISTED);
        send(Exchange.OPERATOR, new RemoveInstrument().instrument(8));
        exchange.upgradeTo(7);

        assertThat(list(9, 6)).isEqualTo(DIFFERS);
        assertThat(operator(assets())).as("without a scale").isEqualTo(DIFFERS);
        assertThat(list(10, 8)).isEqualTo(LISTED);
        assertThat(List.of(operator(new DefineAsset().asset(COIN).decimals(8)),
            operator(new DefineAsset().asset(CASH).decimals(4))))
            .containsOnly(removedAtVersion == 7 ? "ALREADY_DEFINED" : DONE);
    }

    @Test
    @Rule("AST-1")
    void shouldUpgradeAnAssetThatWasRelistedWithOtherDecimals() {
        list(9, 8);
        send(Exchange.OPERATOR, new RemoveInstrument().instrument(9));
        assertThat(list(8, 6)).isEqualTo(LISTED);
        exchange.upgradeTo(7);

        assertThat(list(10, 8)).isEqualTo(DIFFERS);
        assertThat(list(11, 6)).isEqualTo(LISTED);
    }

    @Test
    @Rule("AST-1")
    void shouldDefineAnAssetOnce() {
        final DefineAsset coin = new DefineAsset().asset(COIN);
        assertThat(operator(coin)).isEqualTo("UNKNOWN_TEMPLATE");
        exchange.upgradeTo(7);

        assertThat(operator(coin.decimals(31))).isEqualTo("INVALID_FIELD");
        assertThat(operator(new DefineAsset().asset(0))).isEqualTo("INVALID_FIELD");
        assertThat(operator(new DefineAsset().asset(3).decimals(30))).isEqualTo(DONE);
        assertThat(operator(coin.decimals(8))).isEqualTo(DONE);
        assertThat(operator(coin)).isEqualTo("ALREADY_DEFINED");
        assertThat(operator(coin.decimals(6))).isEqualTo(DIFFERS);
        assertThat(list(8, 6)).isEqualTo(DIFFERS);
        assertThat(list(9, 8)).isEqualTo(LISTED);
    }

    @Test
    @Rule("AST-1")
    void shouldLetTheOnlyInstrumentCorrectItsDecimalsUntilMoneyArrives() {
        exchange.upgradeTo(7);
        list(8, 6);
        assertThat(scale(8, 8)).isEqualTo("InstrumentTermsChanged");

        adjust(ME, COIN, 100_000_000);
        assertThat(scale(8, 6)).isEqualTo(DIFFERS);
    }

    @Test
    @Rule("AST-2")
    void shouldBoundTheDepositsOfAllAccountsTogether() {
        openWith(Limits.ORDINARY.withBalances());
        adjust(ME, COIN, BOUND - 1);

        assertThat(adjust(OTHER, COIN, 2)).isEqualTo(OVERFLOW);
        assertThat(adjust(OTHER, COIN, Long.MAX_VALUE)).isEqualTo(OVERFLOW);
        assertThat(adjust(OTHER, COIN, 1)).isEqualTo("balance 1, reserved 0");
        adjust(ME, COIN, -5);
        assertThat(adjust(OTHER, COIN, 5)).isEqualTo("balance 6, reserved 0");
    }

    @Test
    @Rule({"AST-2", "AST-3"})
    void shouldTakeBackATradeThatOverflowsBalancesFromBeforeTheUpgrade() {
        openVenue(Limits.ORDINARY.withBalances());
        operator(assets());
        adjust(ME, COIN, FIVE);
        adjust(OTHER, COIN, FIVE);
        adjust(ME, CASH, FIVE);
        exchange.upgradeTo(7);

        assertThat(adjust(0, COIN, 1)).isEqualTo(OVERFLOW);
        assertThat(buy(FIVE, 1)).endsWith("trade 1 unsettled: AMOUNT_OVERFLOW; HALTED by POLICY");
        assertThat(correct(1, 1)).isEqualTo(OVERFLOW);
        assertThat(adjust(OTHER, CASH, -1)).isEqualTo("INSUFFICIENT_BALANCE");
        assertThat(adjust(ME, COIN, -FIVE)).isEqualTo("balance 0, reserved 0");

        assertThat(correct(1, 1)).endsWith("now at 1");
        assertThat(adjust(ME, COIN, -FIVE)).isEqualTo("balance 0, reserved 0");
        assertThat(adjust(OTHER, CASH, -FIVE)).isEqualTo("balance 0, reserved 0");
        assertThat(adjust(0, COIN, BOUND)).startsWith("balance");
    }

    @Test
    @Rule("AST-3")
    void shouldRefuseAnOrderThatItsPositionOrBalanceCannotHold() {
        openWith(Limits.ORDINARY.withPositions());
        buy(FIVE, 1);

        assertThat(mine("position", bid(FIVE).limit(0))).isEqualTo("NOTIONAL_OVERFLOW");
        assertThat(mine("balance", bid(1).limit(FIVE))).isEqualTo("NOTIONAL_OVERFLOW");
        assertThat(mine("small", bid(1).limit(0))).isEmpty();
        assertThat(told(ME, new AmendOrder().clientOrderId("small").quantity(FIVE))).isEqualTo("NOTIONAL_OVERFLOW");
    }

    @Test
    @Rule("AST-3")
    void shouldMoveNothingWhenAnUnsettledTradeIsBusted() {
        openWith(Limits.ORDINARY.withPositions());
        mine("first", bid(FIVE).limit(0));
        mine("second", bid(FIVE).limit(0));
        other("s", ask(FIVE).limit(0));
        operator(new DefineAccount().account(32).participant(3));

        assertThat(other("t", ask(FIVE).limit(0).account(32))).contains("trade 2 unsettled");
        assertThat(bust(2)).endsWith("is no more");
        assertThat(operator(new RemoveInstrument())).isEqualTo("OPEN_POSITIONS");
        bust(1);
        assertThat(operator(new RemoveInstrument())).startsWith("removed");
    }

    @Test
    @Rule("AST-3")
    void shouldDisableAnAccountThatOverflowsInsteadOfHaltingTheInstrument() {
        openWith(Limits.ORDINARY.withPositions());
        List.of("first", "second", "third").forEach(name -> mine(name, bid(1).limit(FIVE)));
        other("s", ask(1).limit(1));
        other("b", bid(1).limit(0));
        operator(new DefineAccount().account(32).participant(3));
        exchange.upgradeTo(8);

        assertThat(other("t", ask(1).limit(1).account(32)))
            .endsWith("trade 2 unsettled: AMOUNT_OVERFLOW; third KILL_SWITCH");
        assertThat(mine("again", bid(1).limit(1))).isEqualTo("ACCOUNT_DISABLED");
        assertThat(other("u", ask(1).limit(0).account(32))).isEqualTo("u+b 1@0");
    }

    @Test
    @Rule("AST-3")
    void shouldDisableOnlyTheMakerOfATradeWhoseValueDoesNotFit() {
        openWith(Limits.ORDINARY.withPositions());
        exchange.upgradeTo(8);
        mine("highest", bid(1).limit(Long.MAX_VALUE));

        assertThat(other("s", ask(1).limit(1))).endsWith("trade 1 unsettled: AMOUNT_OVERFLOW");
        assertThat(mine("again", bid(1).limit(1))).isEqualTo("ACCOUNT_DISABLED");
        assertThat(print(1)).isEqualTo("b+s 1@1");
    }

    @Test
    @Rule("AST-3")
    void shouldWaiveFeesThatOverflow() {
        openWith(Limits.ORDINARY.withPositions());
        exchange.upgradeTo(8);
        operator(new SetFees().rates(1_000_000, 1_000_000));

        assertThat(buy(1, FIVE)).contains("pays 0 of").doesNotContain("unsettled", "HALTED");
        assertThat(operator(new RemoveInstrument())).isEqualTo("OPEN_POSITIONS");
    }

    @Test
    @Rule({"AST-3", "FEE-1"})
    void shouldKeepChargingAnOrderWhoseTradesExceed63Bits() {
        openWith(Limits.ORDINARY);
        other("a", bid(1).limit(FIVE));
        other("b", bid(1).limit(FIVE));
        operator(new SetFees().account(ME).rates(1, 1));

        assertThat(mine("s", ask(2).limit(1)))
            .contains("pays 5000000000000 of 2 for trade 1", "pays 5000000000000 of 2 for trade 2");
    }

    @Test
    @Rule({"AST-3", "ALC-2"})
    void shouldShareAPriceWhoseOrdersExceed63Bits() {
        openWith(Limits.ORDINARY);
        operator(assets().allocation(Allocation.PRO_RATA, 0));
        List.of("a", "b", "c", "d").forEach(name -> other(name, bid(BOUND).limit(1)));

        assertThat(mine("s", ask(8).limit(1))).isEqualTo("s+a 2@1; s+b 2@1; s+c 2@1; s+d 2@1");
    }

    @Test
    @Rule("RSK-1")
    void shouldPriceWhatAMarketBuyTakesAheadOfItsOwnOrderInASharedPrice() {
        openWith(Limits.ORDINARY.withBalances());
        operator(assets().allocation(Allocation.PRO_RATA, 0));
        adjust(OTHER, COIN, 10);
        adjust(ME, COIN, 1);
        other("theirs", ask(10).limit(100));
        mine("own", ask(1).limit(100));
        final NewSpecialOrder all = bid(11).market().selfTradePrevention(SelfTradePrevention.CANCEL_NEWEST);

        adjust(ME, CASH, 999);
        assertThat(mine("b", all)).isEqualTo("INSUFFICIENT_BALANCE");
        adjust(ME, CASH, 1);
        assertThat(mine("b", all)).startsWith("b+theirs 10@100");
    }

    @Test
    @Rule("RSK-6")
    void shouldRemoveAnInstrumentOnceAnAuctionHasClosedItsPositions() {
        openWith(Limits.ORDINARY.withPositions());
        buy(10, 100);
        assertThat(operator(new RemoveInstrument())).isEqualTo("OPEN_POSITIONS");

        move(InstrumentState.CLOSING_AUCTION);
        filters(1, 1, 120, 120);
        mine("long", ask(10).limit(120).reduceOnly());
        other("short", bid(10).limit(120).reduceOnly());
        move(InstrumentState.CLOSED);

        assertThat(operator(new RemoveInstrument())).startsWith("removed");
        assertThat(adjust(ME, CASH, -200)).isEqualTo("balance 0, reserved 0");
    }

    @Test
    @Rule("BST-2")
    void shouldBustOnlyWithinTheWindow() {
        openWith(Limits.ORDINARY);
        assertThat(operator(new SetBustWindow().trades(0))).isEqualTo("INVALID_FIELD");
        assertThat(operator(new SetBustWindow().trades(2))).isEqualTo(DONE);
        List.of(101, 102, 103).forEach(price -> buy(1, price));
        assertThat(bust(1)).isEqualTo("UNKNOWN_TRADE");

        assertThat(operator(new SetBustWindow().trades(SetBustWindow.MAX_TRADES))).isEqualTo(DONE);
        buy(1, 104);
        assertThat(bust(1)).isEqualTo("UNKNOWN_TRADE");
        assertThat(bust(2)).endsWith("at 102 is no more");
    }

    @Test
    @Rule("SCL-2")
    void shouldCountAnInstrumentOnceAfterAcceptedAndRejectedChanges() {
        list(8, 8);
        list(9, 8);
        send(Exchange.OPERATOR, assets().instrument(8));
        scale(8, 8);
        assertThat(List.of(scale(8, 6), scale(9, 6))).containsOnly(DIFFERS);

        send(Exchange.OPERATOR, new RemoveInstrument().instrument(8));
        assertThat(scale(9, 6)).isEqualTo("InstrumentTermsChanged");
    }

    @ParameterizedTest
    @CsvSource({"6, InstrumentRulesChanged", "7, ASSET_UNITS_DIFFER"})
    @Rule("AST-1")
    void shouldNotCountAnUnscaledQuoteAssetInQuantities(final int version, final String afterRemoval) {
        final ChangeInstrumentRules cashAsBase = new ChangeInstrumentRules().instrument(8).assets(CASH, 3);
        openVenue(Limits.ORDINARY.withBalances());
        exchange.upgradeTo(version);
        operator(assets());
        send(Exchange.OPERATOR, new DefineInstrument().instrument(8));
        assertThat(shortly(send(Exchange.OPERATOR, cashAsBase))).isEqualTo(DIFFERS);

        operator(new RemoveInstrument());
        assertThat(shortly(send(Exchange.OPERATOR, cashAsBase))).isEqualTo(afterRemoval);
    }

    @Test
    @Rule("AST-1")
    void shouldNotGiveAnAssetTwoUnitsInOneInstrument() {
        exchange.upgradeTo(7);
        scale(Exchange.INSTRUMENT, 8);

        assertThat(operator(new ChangeInstrumentRules().assets(COIN, COIN))).isEqualTo(DIFFERS);
    }
}
