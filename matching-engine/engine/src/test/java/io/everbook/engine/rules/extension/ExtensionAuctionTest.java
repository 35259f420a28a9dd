package io.everbook.engine.rules.extension;

import io.everbook.api.AmendOrder;
import io.everbook.api.ChangeLogicVersion;
import io.everbook.api.SetOrderLimits;
import io.everbook.api.StopTrigger;
import io.everbook.api.extension.OrderView;
import io.everbook.api.extension.TradeView;
import io.everbook.api.extension.Verdict;
import io.everbook.engine.Genesis;
import io.everbook.engine.VersionedEngine;
import io.everbook.engine.rules.Rule;
import io.everbook.engine.table.Budget;
import io.everbook.protocol.InstrumentState;
import io.everbook.protocol.Reason;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.stream.IntStream;

import static io.everbook.protocol.InstrumentState.CONTINUOUS;
import static io.everbook.protocol.InstrumentState.OPENING_AUCTION;
import static io.everbook.protocol.Side.BUY;
import static io.everbook.protocol.Side.SELL;
import static org.assertj.core.api.Assertions.assertThat;

/** Auctions and stop cascades in an instrument that an extension clears. */
class ExtensionAuctionTest extends ExtensionFixture {
    @Test
    @Rule("AUC-7")
    void shouldFindThePriceWithoutAnOrderThatIsRefusedOnlyAfterItsFirstFill() {
        check(trade -> stored(trade.account(BUY)) < 10 ? Verdict.TRADE : Verdict.TAKER_OVER_LIMIT);
        accept(state(OPENING_AUCTION));
        accept(ALICE, limit(BUY, 200, 50));
        accept(CAROL, limit(BUY, 100, 10));
        accept(BOB, limit(SELL, 100, 10));
        accept(BOB, limit(SELL, 105, 10));

        assertThat(uncross()).containsExactly("OrderCancelled 2 200 POSITION_LIMIT", "Uncrossed 1 100",
            "OrderExecuted 4 100", "OrderExecuted 3 100");
    }

    @Test
    @Rule("AUC-7")
    void shouldCheckASelfTradeAndCancelTheSideThatIsRefused() {
        check(trade -> trade.account(BUY) == trade.account(SELL) ? Verdict.MAKER_REFUSED : Verdict.TRADE);
        accept(state(OPENING_AUCTION));
        accept(ALICE, limit(BUY, 50, 10));
        accept(ALICE, limit(SELL, 50, 10));

        assertThat(uncross()).first().isEqualTo("OrderCancelled 2 50 EXTENSION");
        assertThat(only("OrderCancelled", "side")).containsExactly("SELL");
        assertThat(only("OrderExecuted")).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(ints = {2, Budget.EVENTS_PER_RECORD})
    @Rule("AUC-7")
    void shouldUncrossTheBookAtANewPriceAfterRefusalsThatTheTrialMissed(final int budget) {
        open(config().conclude(), budget);
        check(trade -> host.listing(FUTURE).state() == CONTINUOUS && trade.account(BUY) == ALICE
            ? Verdict.TAKER_UNFUNDED : Verdict.TRADE);
        accept(state(OPENING_AUCTION));
        accept(ALICE, limit(BUY, 200, 50));
        accept(CAROL, limit(BUY, 150, 10));
        accept(BOB, limit(SELL, 100, 20));

        assertThat(uncross()).containsExactly("Uncrossed 1 200", "OrderCancelled 2 200 INSUFFICIENT_BALANCE",
            "OrderExecuted 4 100", "OrderExecuted 3 100");
    }

    @Test
    @Rule({"AUC-5", "AUC-7"})
    void shouldNotTradeOutsideTheBandAfterARefusal() {
        check(trade -> host.listing(FUTURE).state() == CONTINUOUS && trade.account(SELL) == ALICE
            ? Verdict.MAKER_UNFUNDED : Verdict.TRADE);
        accept(state(OPENING_AUCTION));
        accept(ALICE, limit(SELL, 100, 20));
        accept(CAROL, limit(BUY, 200, 10));
        accept(BOB, limit(SELL, 150, 10));
        accept(rules(FUTURE).staticPrice(100).bands(500, 0));

        assertThat(uncross()).containsExactly(
            "Uncrossed 1 100", "OrderCancelled 2 100 INSUFFICIENT_BALANCE", "OrderCancelled 4 200 OUTSIDE_BAND");
    }

    @Test
    @Rule("AUC-7")
    void shouldKeepALadderOfRefusedOrdersFromSettingThePrice() {
        check(trade -> trade.account(SELL) == ALICE ? Verdict.MAKER_UNFUNDED : Verdict.TRADE);
        accept(state(OPENING_AUCTION));
        for (int step = 1; step <= 40; step++) {
            accept(ALICE, limit(SELL, 5 * step, 10));
        }
        accept(BOB, limit(SELL, 300, 10));
        accept(CAROL, limit(BUY, 300, 10));

        assertThat(uncross()).hasSize(43).endsWith("Uncrossed 1 300", "OrderExecuted 4 300", "OrderExecuted 3 300");
    }

    @Test
    @Rule({"AUC-7", "EXT-4"})
    void shouldCancelNothingIfTheCheckFaults() {
        accept(state(OPENING_AUCTION));
        trade(10);
        during("checkTrade", ExtensionFixture::fail);
        send(OPERATOR, state(CONTINUOUS));

        assertThat(events()).contains("PolicyFailed").doesNotContain("OrderCancelled", "OrderExecuted");
        assertThat(stateOf(FUTURE)).isEqualTo(InstrumentState.HALTED);
    }

    @Test
    @Rule("EXT-6")
    void shouldCheckAnAmendmentToALowerPriceInAnAuction() {
        accept(state(OPENING_AUCTION));
        accept(ALICE, limit(SELL, 100, 20));
        final long order = driver.events().get(0).number("orderId");
        script = new Script() {
            @Override
            public Reason checkOrder(final OrderView view) {
                note(view.quantity(), view.value(), view.replacedQuantity(), view.replacedValue());
                return Reason.RISK_REFUSED;
            }
        };

        assertThat(send(ALICE, new AmendOrder().instrument(FUTURE).orderId(order).price(5).quantity(10)))
            .isEqualTo(Reason.RISK_REFUSED);
        assertThat(seen).containsExactly("10 50 20 2000");
    }

    @ParameterizedTest
    @CsvSource({"7, OPENING_AUCTION", "8, CONTINUOUS"})
    @Rule("STP-2")
    void shouldLimitACascadeByDefaultOnlyBeforeLogicVersion8(final int version, final InstrumentState expected) {
        open(config().logicVersion(version).maxOrders(2_048).conclude(), Budget.EVENTS_PER_RECORD);
        call(() -> host.setPrices(FUTURE, 100, 100));
        accept(new SetOrderLimits().instrument(FUTURE).maxParkedOrders(2_000));
        for (int stop = 0; stop < 1_001; stop++) {
            driver.send(ALICE, special(SELL, 10).stop(95).triggerOn(StopTrigger.MARK));
        }
        call(() -> host.setPrices(FUTURE, 90, 90));

        assertThat(only("OrderTriggered")).hasSizeGreaterThanOrEqualTo(1_000);
        assertThat(stateOf(FUTURE)).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource({"MARK, 90, 100", "INDEX, 100, 90"})
    @Rule("AUC-6")
    void shouldEndTheAuctionOfACascadeWhenLogicVersion8Begins(
        final StopTrigger trigger, final long mark, final long index) {
        open(config().logicVersion(7).conclude(), Budget.EVENTS_PER_RECORD);
        call(() -> host.setPrices(FUTURE, 100, 100));
        accept(rules(FUTURE).maxElections(1));
        accept(ALICE, special(SELL, 10).stop(95).triggerOn(trigger));
        accept(ALICE, special(SELL, 10).stop(95).triggerOn(trigger));
        call(() -> host.setPrices(FUTURE, mark, index));
        assertThat(stateOf(FUTURE)).isEqualTo(OPENING_AUCTION);

        driver.open(99, Genesis.SITES);
        IntStream.range(0, 3).forEach(member -> driver.report(99, member, 0));
        accept(new ChangeLogicVersion().logicVersion(8));
        advanceTo(engine().timeNs() + 30_000_000_000L);
        assertThat(stateOf(FUTURE)).isEqualTo(CONTINUOUS);
    }

    @Test
    @Rule({"AUC-7", "WRK-1"})
    void shouldCancelEightRefusedOrdersOneByOneAndThenAllTheOthers() {
        open(config().conclude(), 2);
        check(trade -> trade.account(SELL) == ALICE ? Verdict.MAKER_UNFUNDED : Verdict.TRADE);
        accept(state(OPENING_AUCTION));
        IntStream.rangeClosed(1, 12).forEach(step -> accept(ALICE, limit(SELL, 5 * step, 10)));
        accept(BOB, limit(SELL, 300, 10));
        accept(CAROL, limit(BUY, 300, 10));
        accept(state(CONTINUOUS));
        final List<Integer> cancelled = new ArrayList<>();
        long cost = 0;
        while (engine().nextDueNs() <= engine().timeNs()) {
            advanceTo(engine().timeNs());
            cancelled.add(only("OrderCancelled").size());
            cost += 2 * Budget.EVENT - VersionedEngine.budgetLeft(engine());
        }

        assertThat(cancelled).filteredOn(count -> count > 0).containsExactly(1, 1, 1, 1, 1, 1, 1, 1, 4);
        assertThat(cost).isEqualTo(725);
    }

    /** The extension counts what each account has bought. */
    private void check(final Function<TradeView, Verdict> verdict) {
        script = new Script() {
            @Override
            public Verdict checkTrade(final TradeView trade) {
                assertThat(trade.kind()).isEqualTo(TradeView.Kind.AUCTION);
                return verdict.apply(trade);
            }

            @Override
            public void onTrade(final TradeView trade) {
                store(trade.account(BUY), stored(trade.account(BUY)) + trade.quantity());
            }
        };
    }

    private List<String> uncross() {
        accept(state(CONTINUOUS));
        final List<String> events = new ArrayList<>(events("session", "price", "reason"));
        while (engine().nextDueNs() <= engine().timeNs()) {
            advanceTo(engine().timeNs());
            events.addAll(events("session", "price", "reason"));
        }
        return events.stream().filter(event -> event.matches("(OrderCancelled|OrderExecuted|Uncrossed).*")).toList();
    }
}
