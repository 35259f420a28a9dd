package io.everbook.engine.rules.extension;

import io.everbook.api.AmendOrder;
import io.everbook.api.BustTrade;
import io.everbook.api.CancelReplace;
import io.everbook.api.Command;
import io.everbook.api.MassCancel;
import io.everbook.api.RemoveInstrument;
import io.everbook.api.Reopen;
import io.everbook.api.SetFees;
import io.everbook.api.SteerReopening;
import io.everbook.api.extension.OrderView;
import io.everbook.api.extension.TradeView;
import io.everbook.api.extension.Verdict;
import io.everbook.engine.rules.Rule;
import io.everbook.engine.table.Budget;
import io.everbook.protocol.Audience;
import io.everbook.protocol.InstrumentState;
import io.everbook.protocol.Reason;
import io.everbook.protocol.Side;
import io.everbook.protocol.Steering;
import io.everbook.protocol.TimeInForce;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.util.List;
import java.util.function.Supplier;
import java.util.stream.LongStream;

import static io.everbook.protocol.Side.BUY;
import static io.everbook.protocol.Side.SELL;
import static org.assertj.core.api.Assertions.assertThat;

class ExtensionTradeTest extends ExtensionFixture {
    @Test
    @Rule("EXT-6")
    void shouldShowAnOrderBeforeTheSumsIncludeIt() {
        accept(new SetFees().rates(1_000, 2_000));
        script = new Script() {
            @Override
            public Reason checkOrder(final OrderView order) {
                note(order.account(), order.side(), order.quantity(), order.value(), order.fee(), order.isParked(),
                    "replaces", order.replacedQuantity(), order.replacedValue(), "of", sums(order.account(), BUY));
                return Reason.NONE;
            }
        };
        accept(ALICE, limit(BUY, 100, 10).clientOrderId(1, 1));
        accept(ALICE, new AmendOrder().instrument(FUTURE).clientOrderId(1, 1).price(200).quantity(20));
        accept(CAROL, special(SELL, 10).stopLimit(200, 300));
        accept(BOB, limit(SELL, 0, 50).market().timeInForce(TimeInForce.IOC));
        accept(BOB, limit(SELL, 100, 10).instrument(OWNED));

        assertThat(seen.stream().distinct()).containsExactly("2 BUY 10 1000 2 false replaces 0 0 of 0 0",
            "2 BUY 20 4000 8 false replaces 10 1000 of 10 1000", "4 SELL 10 0 0 true replaces 0 0 of 0 0",
            "3 SELL 20 4000 8 false replaces 0 0 of 0 0", "4 SELL 10 3000 6 false replaces 0 0 of 0 0");
        assertThat(sums(CAROL, SELL)).isEqualTo("10 3000");
    }

    @Test
    @Rule("EXT-6")
    void shouldKeepTheChangesOfACheckOnlyIfTheOrderGoesLive() {
        script = new Script() {
            @Override
            public Reason checkOrder(final OrderView order) {
                store(order.quantity(), 1);
                return order.quantity() == 20 ? Reason.POSITION_LIMIT : Reason.NONE;
            }
        };
        accept(ALICE, limit(BUY, 100, 10).clientOrderId(1, 1));
        assertThat(send(ALICE, limit(BUY, 100, 20))).isEqualTo(Reason.POSITION_LIMIT);
        assertThat(send(BOB, limit(SELL, 100, 30).postOnly(true))).isEqualTo(Reason.POST_ONLY_WOULD_TRADE);
        accept(ALICE, special(BUY, 40).stopLimit(200, 200));
        accept(ALICE, new CancelReplace().instrument(FUTURE).origClientOrderId(1, 1).with(special(BUY, 50).limit(100)));

        assertThat(LongStream.of(10, 20, 30, 40, 50).map(this::stored)).containsExactly(1L, 0L, 0L, 0L, 1L);
    }

    @ParameterizedTest
    @ValueSource(strings = {"NONE", "SPOT", "POSITION"})
    @Rule("EXT-6")
    void shouldChargeFeesAndMoveNoOtherMoney(final String risk) {
        open(config().namedPolicy("risk", risk).conclude(), Budget.EVENTS_PER_RECORD);
        accept(new SetFees().rates(-1_000, 2_000));
        noteTrades();
        during("checkTrade", () -> note("before", host.available(ALICE, USD)));
        during("onTrade", () -> note("after", host.available(ALICE, USD)));
        during("onTrade", () -> host.publish(Audience.PUBLIC, 1, 0, FUTURE));
        trade(10);

        assertThat(seen).containsExactly("before 1000000", "after 999998", "MATCH 1: 2 from 3 10 at 100 fees 2 -1");
        assertThat(events()).containsExactly(
            "OrderAccepted", "OrderExecuted", "FillSettled", "OrderExecuted", "FillSettled", "ExtensionEvent");
        assertThat(List.of(usd(ALICE), usd(BOB), usd(0), engine().balance(ALICE, GOLD)))
            .containsExactly(DEPOSIT - 2, DEPOSIT + 1, 1L, DEPOSIT);
    }

    @ParameterizedTest
    @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "TRADE")
    @Rule("EXT-6")
    void shouldCancelTheFailingSideAndContinuePastAMaker(final Verdict verdict) {
        script = new Script() {
            @Override
            public Verdict checkTrade(final TradeView trade) {
                return trade.account(SELL) == BOB ? verdict : Verdict.TRADE;
            }
        };
        accept(BOB, limit(SELL, 100, 20));
        accept(CAROL, limit(SELL, 105, 10));
        accept(ALICE, limit(BUY, 105, 10));

        assertThat(only("OrderCancelled", "session", "reason"))
            .containsExactly((verdict.cancelsMaker() ? BOB : ALICE) + " " + verdict.reason());
        assertThat(only("OrderExecuted", "price"))
            .isEqualTo(verdict.cancelsMaker() ? List.of("105", "105") : List.of());
        assertThat(engine().book(FUTURE).levels(SELL)).isEqualTo(verdict.cancelsMaker() ? 0 : 2);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    @Rule("EXT-6")
    void shouldCountOnlyMatchesThatPassInTurnForAMinimum(final boolean isFillOrKill) {
        script = new Script() {
            @Override
            public Verdict checkTrade(final TradeView trade) {
                return stored(trade.account(SELL)) == 0 ? Verdict.TRADE : Verdict.MAKER_OVER_LIMIT;
            }

            @Override
            public void onTrade(final TradeView trade) {
                store(trade.account(SELL), 1);
                pay(ALICE, FUND, 1);
                host.publish(Audience.PUBLIC, 1, 0, FUTURE);
            }
        };
        final Supplier<Command<?>> order = () -> isFillOrKill ? limit(BUY, 105, 20).timeInForce(TimeInForce.FOK)
            : special(BUY, 30).limit(105).minQuantity(20).timeInForce(TimeInForce.IOC);
        accept(BOB, limit(SELL, 100, 10));
        accept(BOB, limit(SELL, 100, 10));
        accept(ALICE, order.get());
        assertThat(events()).doesNotContain("OrderExecuted", "ExtensionEvent");
        assertThat(List.of(stored(BOB), usd(FUND))).containsOnly(0L);
        assertThat(sums(BOB, SELL)).isEqualTo("20 2000");

        accept(CAROL, limit(SELL, 105, 10));
        accept(ALICE, order.get());
        assertThat(only("OrderExecuted", "tradeId", "price")).containsExactly("1 100", "1 100", "2 105", "2 105");
        assertThat(only("ExtensionEvent")).hasSize(2);
        assertThat(usd(FUND)).isEqualTo(2);
    }

    @Test
    @Rule("EXT-6")
    void shouldExtendAnAuctionUntilTheExtensionAllowsTheOpening() {
        script = new Script() {
            @Override
            public boolean mayOpen(final int instrument) {
                return host.timeNs() >= 10 * SECOND;
            }
        };
        accept(state(InstrumentState.OPENING_AUCTION));
        trade(10);
        accept(state(InstrumentState.CONTINUOUS));
        advanceTo(5 * SECOND);
        assertThat(stateOf(FUTURE)).isEqualTo(InstrumentState.OPENING_AUCTION);
        advanceTo(10 * SECOND);
        assertThat(only("OrderExecuted")).hasSize(2);
    }

    @Test
    @Rule("EXT-6")
    void shouldHoldAReopeningUntilTheExtensionAllowsMatching() {
        script = new Script() {
            @Override
            public boolean mayOpen(final int instrument) {
                return host.timeNs() >= 10 * SECOND;
            }
        };
        accept(new SteerReopening().steering(Steering.OUTAGE));
        accept(new Reopen().step(InstrumentState.CANCEL_ONLY, SECOND).step(InstrumentState.CONTINUOUS, 0));
        advanceTo(5 * SECOND);
        assertThat(stateOf(SPOT)).isEqualTo(InstrumentState.CONTINUOUS);
        assertThat(stateOf(FUTURE)).isNotEqualTo(InstrumentState.CONTINUOUS);
        advanceTo(10 * SECOND);
        assertThat(stateOf(FUTURE)).isEqualTo(InstrumentState.CONTINUOUS);
    }

    @Test
    @Rule("EXT-6")
    void shouldCheckAccountsButNotTradesInAnUncrossBeforeLogicVersion8() {
        openAtVersion7();
        trade(10);
        script = new Script() {
            @Override
            public boolean mayJoinUncross(final int account, final int instrument) {
                return account != ALICE;
            }

            @Override
            public void onTrade(final TradeView trade) {
                note(trade.kind(), trade.account(BUY), trade.account(SELL), trade.price());
            }
        };
        during("checkTrade", ExtensionFixture::fail);
        accept(state(InstrumentState.OPENING_AUCTION));
        accept(ALICE, special(SELL, 10).limit(100).reduceOnly());
        accept(ALICE, limit(BUY, 200, 50));
        accept(CAROL, limit(BUY, 100, 10));
        accept(state(InstrumentState.CONTINUOUS));

        assertThat(only("OrderCancelled", "session", "side")).containsExactly("2 BUY");
        assertThat(seen).containsExactly("AUCTION 4 2 100");
    }

    @Test
    @Rule("EXT-6")
    void shouldSettleACorrectionAsABustAndANewTrade() {
        accept(new SetFees().rates(1_000, 2_000));
        trade(10);
        noteTrades();
        accept(new BustTrade().instrument(FUTURE).correct(1, 200));
        accept(new BustTrade().instrument(FUTURE).bust(1));

        assertThat(seen).containsExactly("BUST 1: 3 from 2 10 at 100 fees -1 -2",
            "CORRECTION 1: 2 from 3 10 at 200 fees 4 2", "BUST 1: 3 from 2 10 at 200 fees -2 -4");
        assertThat(List.of(usd(ALICE), usd(BOB))).containsOnly(DEPOSIT);
        assertThat(engine().position(ALICE, FUTURE)).isZero();
    }

    @Test
    @Rule("EXT-6")
    void shouldUndoTheReversalIfTheCorrectedTradeIsRefused() {
        accept(new SetFees().rates(1_000, 2_000));
        trade(10);
        script = new Script() {
            @Override
            public Reason checkCorrection(final TradeView trade) {
                return trade.kind() == TradeView.Kind.BUST ? Reason.NONE : Reason.POSITION_LIMIT;
            }
        };
        during("onTrade", () -> pay(ALICE, FUND, 1));
        final long hash = engine().businessHash();

        assertThat(send(OPERATOR, new BustTrade().instrument(FUTURE).correct(1, 200))).isEqualTo(Reason.POSITION_LIMIT);
        assertThat(engine().businessHash()).isEqualTo(hash);
    }

    @Test
    @Rule("EXT-6")
    void shouldKeepReduceOnlyOrdersWithinThePosition() {
        assertThat(send(ALICE, special(SELL, 10).limit(200).reduceOnly())).isEqualTo(Reason.WOULD_NOT_REDUCE);
        trade(30);
        accept(ALICE, special(SELL, 50).limit(200).reduceOnly());
        assertThat(engine().book(FUTURE).quantity(SELL, 0)).isEqualTo(30);
        assertThat(sums(ALICE, SELL)).isEqualTo("0 0");
        assertThat(host.listing(FUTURE).orderCount(ALICE)).isOne();

        request(() -> host.bookTrade(BOB, ALICE, FUTURE, 100, 20, 1));
        assertThat(engine().book(FUTURE).quantity(SELL, 0)).isEqualTo(10);
        assertThat(send(OPERATOR, new RemoveInstrument().instrument(FUTURE))).isEqualTo(Reason.OPEN_POSITIONS);
        request(() -> host.bookTrade(BOB, ALICE, FUTURE, 100, 10, 1));
        assertThat(only("OrderCancelled", "reason")).containsExactly("WOULD_NOT_REDUCE");
        accept(new RemoveInstrument().instrument(FUTURE));
        assertThat(host.listing(FUTURE).isRemoved()).isTrue();
    }

    @Test
    @Rule("EXT-6")
    void shouldTrimReduceOnlyOrdersAfterABust() {
        trade(10);
        trade(20);
        accept(ALICE, special(SELL, 30).limit(200).reduceOnly());
        accept(new BustTrade().instrument(FUTURE).bust(2));
        assertThat(engine().book(FUTURE).quantity(SELL, 0)).isEqualTo(10);
    }

    @Test
    @Rule("EXT-6")
    void shouldReportWhenTheLastOrderOfAnAccountHasEnded() {
        script = new Script() {
            @Override
            public void onOrdersEnded(final int account, final int instrument) {
                note(account, instrument);
            }
        };
        accept(ALICE, special(BUY, 10).stopLimit(200, 200));
        trade(10);
        assertThat(seen).containsOnly("3 7");
        accept(ALICE, new MassCancel());
        assertThat(seen).containsOnly("3 7", "2 7");
    }

    @Test
    @Rule("EXT-6")
    void shouldReportWhenAnOrderEndsWhileTheAccountHasAnother() {
        script = new Script() {
            @Override
            public void onOrdersChanged(final int account, final int instrument) {
                note(account, instrument);
            }
        };
        accept(ALICE, special(BUY, 10).stopLimit(200, 200));
        trade(10);
        assertThat(seen).containsOnly("2 7");
    }

    private String sums(final int account, final Side side) {
        return host.listing(FUTURE).openQuantity(account, side) + " " + host.listing(FUTURE).openValue(account, side);
    }

    private void noteTrades() {
        script = new Script() {
            @Override
            public void onTrade(final TradeView trade) {
                note(trade.kind(), trade.tradeId() + ":", trade.account(BUY), "from", trade.account(SELL),
                    trade.quantity(), "at", trade.price(), "fees", trade.fee(BUY), trade.fee(SELL));
            }
        };
    }
}
