package io.everbook.engine.rules.extension;

import io.everbook.api.BustTrade;
import io.everbook.api.ChangeAccount;
import io.everbook.api.ChangePolicy;
import io.everbook.api.SetFees;
import io.everbook.api.extension.BookCursor;
import io.everbook.api.extension.ExtensionHost;
import io.everbook.api.extension.ExtensionIds;
import io.everbook.api.extension.Listing;
import io.everbook.api.extension.TradeView;
import io.everbook.engine.VenueView;
import io.everbook.engine.rules.Rule;
import io.everbook.engine.table.Budget;
import io.everbook.protocol.EndReason;
import io.everbook.protocol.InstrumentState;
import io.everbook.protocol.Reason;
import io.everbook.protocol.TimeInForce;
import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.function.Supplier;
import java.util.stream.IntStream;

import static io.everbook.protocol.Side.BUY;
import static io.everbook.protocol.Side.SELL;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

class ExtensionRequestTest extends ExtensionFixture {
    @Test
    @Rule("EXT-7")
    void shouldShowDisplayedOrdersWhichDoNotChangeDuringACall() {
        accept(ALICE, limit(BUY, 95, 20));
        accept(ALICE, special(BUY, 50).limit(100).iceberg(10));
        accept(BOB, special(BUY, 50).limit(105).hidden());
        accept(BOB, limit(BUY, 100, 30));
        call(() -> {
            host.cancelOrders(ALICE, FUTURE, EndReason.EXTENSION);
            final Listing listing = host.listing(FUTURE);
            final BookCursor cursor = listing.displayed(BUY);
            while (cursor.next()) {
                note(cursor.price(), cursor.quantity());
            }
            note(listing.roundToTick(BUY, 103), listing.roundToTick(SELL, 103), listing.lotValue(), host.listing(99));
        });
        assertThat(seen).containsExactly("100 10", "100 30", "95 20", "100 105 10 null");
    }

    @Test
    @Rule("EXT-7")
    void shouldCancelAnAccountsOrdersInOneInstrumentBeforeTheNextRequest() {
        accept(ALICE, limit(BUY, 105, 10));
        accept(ALICE, special(BUY, 10).stopLimit(200, 200));
        accept(ALICE, limit(BUY, 100, 10).instrument(OWNED));
        accept(BOB, limit(BUY, 100, 10));
        request(() -> {
            host.cancelOrders(ALICE, FUTURE, EndReason.LIQUIDATION);
            return host.forceOrder(ALICE, FUTURE, SELL, 100, 10, TimeInForce.IOC, 1);
        });

        assertThat(only("OrderCancelled", "session", "price", "reason"))
            .containsExactlyInAnyOrder("2 105 LIQUIDATION", "2 200 LIQUIDATION");
        assertThat(only("OrderExecuted", "session", "price")).containsExactlyInAnyOrder("1 100", "3 100");
    }

    @Test
    @Rule("EXT-7")
    void shouldForceAnOrderWithoutFeesOrEntryChecks() {
        accept(new SetFees().rates(1_000, 2_000));
        accept(rules(FUTURE).staticPrice(100).bands(500, 0));
        accept(BOB, limit(SELL, 100, 10));
        accept(new ChangeAccount().account(ALICE).enabled(false));
        script = new Script() {
            @Override
            public void onTrade(final TradeView trade) {
                note(trade.takerSide(), trade.tag(BUY), trade.tag(SELL), trade.fee(BUY), trade.fee(SELL));
            }
        };
        during("checkOrder", ExtensionFixture::fail);
        request(() -> host.forceOrder(ALICE, FUTURE, BUY, 500, 5_000, TimeInForce.GTC, 9));

        assertThat(only("OrderAccepted", "session", "commandNumber", "terminal", "account", "high"))
            .containsExactly("1 0 false 2 " + ExtensionIds.clientIdHigh(ID, 9));
        request(() -> host.forceOrder(BOB, FUTURE, SELL, 500, 10, TimeInForce.IOC, 4));
        assertThat(seen).containsExactly("BUY 9 0 0 1", "SELL 9 4 0 0");
        assertThat(host.listing(FUTURE).openQuantity(ALICE, BUY)).isEqualTo(4_980);
    }

    @Test
    @Rule("EXT-7")
    void shouldKeepRoomForRequestsWhenCustomersHaveUsedAllOrders() {
        open(config().maxOrders(8).conclude(), Budget.EVENTS_PER_RECORD);
        IntStream.range(0, 6).forEach(i -> accept(i < 3 ? BOB : CAROL, limit(BUY, 100, 20)));

        assertThat(send(BOB, limit(BUY, 100, 10).instrument(SPOT))).isEqualTo(Reason.TOO_MANY);
        assertThat(decide(() -> host.forceOrder(ALICE, FUTURE, BUY, 95, 10, TimeInForce.GTC, 1)))
            .isEqualTo(Reason.TOO_MANY);
        request(() -> host.forceOrder(ALICE, FUTURE, SELL, 100, 10, TimeInForce.IOC, 1));
        request(() -> host.bookTrade(CAROL, ALICE, FUTURE, 100, 10, 1));
        assertThat(engine().position(ALICE, FUTURE)).isEqualTo(-20);
    }

    @Test
    @Rule("EXT-7")
    void shouldNotTakeACustomersClientOrderIdForATag() {
        script = new Script() {
            @Override
            public void onTrade(final TradeView trade) {
                note(trade.tag(BUY));
            }
        };
        accept(BOB, limit(SELL, 100, 10));
        accept(ALICE, limit(BUY, 100, 10).clientOrderId(ExtensionIds.clientIdHigh(ID, 9), 1));
        assertThat(seen).containsExactly("0");
    }

    @Test
    @Rule("EXT-7")
    void shouldBookATradeInAnyStateWithoutMovingTheMarket() {
        accept(new SetFees().rates(1_000, 2_000));
        accept(CAROL, special(BUY, 10).stopLimit(200, 200));
        for (final InstrumentState state : List.of(InstrumentState.LIMIT_ONLY, InstrumentState.HALTED)) {
            accept(state(state));
            request(() -> host.bookTrade(ALICE, BOB, FUTURE, 20_001, 10, 3));
            assertThat(events("side", "account", "price", "liquidity")).hasSize(5).containsSequence(
                "OrderAccepted BUY 2 20001", "OrderAccepted SELL 3 20001",
                "OrderExecuted BUY 20001 OFF_BOOK", "OrderExecuted SELL 20001 OFF_BOOK");
        }
        assertThat(engine().venue().listingDetails(FUTURE).lastPrice()).isEqualTo(VenueView.NO_PRICE);
        assertThat(List.of(engine().position(ALICE, FUTURE), usd(ALICE))).containsExactly(20L, DEPOSIT);
    }

    @Test
    @Rule("EXT-7")
    void shouldLeaveChecksAndSettlementToTheRiskPolicyIfItDoesNotClear() {
        during("onTrade", ExtensionFixture::fail);
        accept(new ChangeAccount().account(CAROL).enabled(false));
        note(decide(() -> host.bookTrade(ALICE, CAROL, OWNED, 100, 10, 1)));
        note(decide(() -> host.bookTrade(ALICE, BOB, OWNED, 100_001, 10, 1)));
        note(decide(() -> host.forceOrder(ALICE, OWNED, BUY, 10_000, 110, TimeInForce.GTC, 1)));
        assertThat(seen).containsExactly("ACCOUNT_DISABLED", "INSUFFICIENT_BALANCE", "INSUFFICIENT_BALANCE");

        request(() -> host.bookTrade(ALICE, BOB, OWNED, 100_000, 10, 1));
        assertThat(List.of(usd(ALICE), engine().balance(ALICE, GOLD))).containsExactly(0L, DEPOSIT + 10);
        accept(new BustTrade().instrument(OWNED).bust(1));
        assertThat(List.of(usd(ALICE), engine().balance(ALICE, GOLD))).containsOnly(DEPOSIT);
    }

    @Test
    @Rule("EXT-7")
    void shouldNotSpendTheSameMoneyTwiceInOneCall() {
        request(() -> host.own(SPOT, false));
        decide(() -> {
            host.bookTrade(ALICE, BOB, OWNED, 100_000, 10, 1);
            return host.bookTrade(ALICE, BOB, SPOT, 100_000, 10, 1);
        });
        accept(new ChangePolicy().extension("V1"));
        decide(() -> {
            host.bookTrade(CAROL, BOB, OWNED, 100_000, 10, 1);
            pay(CAROL, FUND, 1);
            return Reason.NONE;
        });
        assertThat(List.of(usd(ALICE), usd(CAROL))).allMatch(balance -> balance >= 0);
    }

    @Test
    @Rule("EXT-7")
    void shouldNotBringABalanceSoNearTheBoundThatAnotherInstrumentHalts() {
        open(config().positionRisk().conclude(), Budget.EVENTS_PER_RECORD);
        accept(BOB, limit(SELL, 100, 10).instrument(SPOT));
        final Reason reason = decide(() -> host.bookTrade(ALICE, BOB, OWNED, (Long.MAX_VALUE - DEPOSIT) / 10, 10, 1));
        send(CAROL, limit(BUY, 100, 10).instrument(SPOT));

        assertThat(stateOf(SPOT)).isEqualTo(InstrumentState.CONTINUOUS);
        assertThat(reason).isEqualTo(Reason.AMOUNT_OVERFLOW);
    }

    @Test
    @Rule("EXT-7")
    void shouldMakeNoInvalidRequest() {
        accept(state(InstrumentState.POST_ONLY).instrument(OWNED));
        for (final Supplier<Reason> invalid : List.<Supplier<Reason>>of(
            () -> host.forceOrder(ALICE, OWNED, BUY, 100, 10, TimeInForce.GTC, 1),
            () -> host.forceOrder(ALICE, FUTURE, BUY, 101, 10, TimeInForce.GTC, 1),
            () -> host.forceOrder(ALICE, FUTURE, BUY, 10_005, 10, TimeInForce.GTC, 1),
            () -> host.forceOrder(ALICE, FUTURE, BUY, 100, 11, TimeInForce.GTC, 1),
            () -> host.forceOrder(ALICE, FUTURE, BUY, 100, 10, TimeInForce.FOK, 1),
            () -> host.bookTrade(ALICE, BOB, FUTURE, 100, 10, 0),
            () -> host.bookTrade(ALICE, 99, FUTURE, 100, 10, 1), () -> host.bookTrade(ALICE, BOB, FUTURE, 100, 11, 1),
            () -> host.bookTrade(ALICE, BOB, FUTURE, Long.MAX_VALUE, 10, 1))) {
            call(() -> assertThat(invalid.get()).isNotEqualTo(Reason.NONE));
            assertThat(events()).containsExactly("CommandAccepted");
        }
        assertThrowing(() -> host.cancelOrders(ALICE, SPOT, EndReason.EXTENSION),
            () -> host.cancelOrders(ALICE, FUTURE, EndReason.REQUESTED),
            () -> host.bookTrade(ALICE, BOB, FOREIGN, 100, 10, 1),
            () -> host.forceOrder(ALICE, SPOT, BUY, 100, 10, TimeInForce.GTC, 1));
    }

    @Test
    @Rule("EXT-7")
    void shouldBoundTheRequestsOfACall() {
        call(() -> {
            host.cancelOrders(ALICE, FUTURE, EndReason.EXTENSION);
            assertThatThrownBy(() -> host.cancelOrders(BOB, FUTURE, EndReason.EXTENSION));
            host.bookTrade(ALICE, BOB, FUTURE, 100, 10, 1);
            assertThat(host.bookTrade(ALICE, BOB, FUTURE, 100, 10, 1)).isEqualTo(Reason.BUSY);
            IntStream.range(2, ExtensionHost.MAX_REQUESTS).forEach(price -> host.setPrices(OWNED, price, price));
            assertThatThrownBy(() -> host.setPrices(OWNED, 100, 100));
        });
    }

    @Test
    @Rule("EXT-7")
    void shouldRefuseOrdersAndTradesWhileTheInstrumentIsBusy() {
        open(config().conclude(), 4);
        IntStream.range(0, 8).forEach(i -> accept(BOB, limit(SELL, 100, 10)));
        request(() -> host.forceOrder(ALICE, FUTURE, BUY, 100, 80, TimeInForce.IOC, 1));
        call(() -> note(host.listing(FUTURE).isBusy(), host.bookTrade(ALICE, BOB, FUTURE, 100, 10, 1),
            host.forceOrder(ALICE, FUTURE, BUY, 100, 10, TimeInForce.IOC, 1)));
        IntStream.range(0, 12).forEach(i -> advanceTo(1_000));

        assertThat(seen).containsExactly("true BUSY BUSY");
        assertThat(engine().position(ALICE, FUTURE)).isEqualTo(80);
    }
}
