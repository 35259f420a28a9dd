package io.everbook.engine.rules.extension;

import io.everbook.api.CancelOrder;
import io.everbook.api.ChangeAccount;
import io.everbook.api.ChangeSession;
import io.everbook.api.DefineAccount;
import io.everbook.api.DefineSession;
import io.everbook.api.SetFees;
import io.everbook.api.extension.Debit;
import io.everbook.api.extension.OrderReport;
import io.everbook.api.extension.OrderView;
import io.everbook.api.extension.Role;
import io.everbook.api.extension.TradeView;
import io.everbook.engine.rules.Rule;
import io.everbook.engine.table.Budget;
import io.everbook.protocol.Reason;
import io.everbook.protocol.TimeInForce;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.util.List;
import java.util.stream.IntStream;

import static io.everbook.protocol.Side.BUY;
import static io.everbook.protocol.Side.SELL;
import static org.assertj.core.api.Assertions.assertThat;

/** The orders that an extension enters for a customer. */
class OrdinaryRequestTest extends ExtensionFixture {
    private static final int RETAIL_ACCOUNT = 20;

    class Listener extends Script {
        @Override
        public void onOrderEntered(final OrderReport report) {
            store(0, report.orderId());
            note("entered", report.account(), report.tag(), report.quantity());
        }

        @Override
        public void onOrderRejected(final OrderReport report) {
            note("rejected", report.orderId(), report.tag(), report.rejectReason());
        }

        @Override
        public void onOrderFilled(final OrderReport report) {
            note("filled", report.orderId() == stored(0), report.price(), report.quantity());
        }

        @Override
        public void onOrderClosed(final OrderReport report) {
            note("closed", report.quantity(), report.endReason());
        }
    }

    @BeforeEach
    void listen() {
        script = new Listener();
    }

    @ParameterizedTest
    @ValueSource(ints = {FUTURE, OWNED})
    @Rule("EXT-7")
    void shouldChargeFeesAndReportToTheOwnerAndTheExtension(final int instrument) {
        accept(new SetFees().rates(1_000, 2_000));
        accept(BOB, limit(SELL, 100, 10).instrument(instrument));
        request(() -> host.enterOrder(ALICE, instrument, BUY, 105, 30, TimeInForce.GTC, 9));
        assertThat(only("FillSettled", "session", "fee")).containsExactly("2 2", "3 1");
        assertThat(only("OrderAccepted", "session", "commandNumber", "orderId")).containsExactly("2 0 " + stored(0));

        accept(BOB, limit(SELL, 105, 10).instrument(instrument));
        accept(ALICE, new CancelOrder().instrument(instrument).orderId(stored(0)));
        trade(10);

        assertThat(seen)
            .containsExactly("entered 2 9 30", "filled true 100 10", "filled true 105 10", "closed 10 REQUESTED");
    }

    @Test
    @Rule({"EXT-7", "KIL-1"})
    void shouldObeyTheKillSwitch() {
        request(() -> enter(ALICE, OWNED));
        accept(new ChangeAccount().account(ALICE).enabled(false));

        assertThat(decide(() -> enter(ALICE, OWNED))).isEqualTo(Reason.ACCOUNT_DISABLED);
        call(() -> note(host.isEnabled(ALICE), host.isEnabled(BOB), host.isEnabled(99)));
        assertThat(seen).containsExactly("entered 2 1 10", "closed 10 KILL_SWITCH", "false true false");
    }

    @Test
    @Rule("EXT-7")
    void shouldApplyTheChecksOfACustomersOrder() {
        open(config().maxOrders(4).conclude(), Budget.EVENTS_PER_RECORD);
        script = new Listener() {
            @Override
            public Reason checkDebit(final Debit debit, final int account, final int asset, final long amount) {
                return account == CAROL ? Reason.RISK_REFUSED : Reason.NONE;
            }
        };
        accept(rules(OWNED).staticPrice(100).bands(500, 0));
        call(() -> note(host.enterOrder(ALICE, OWNED, BUY, 110, 10, TimeInForce.IOC, 1),
            host.enterOrder(ALICE, OWNED, BUY, 100, 1_010, TimeInForce.IOC, 1), enter(CAROL, OWNED), enter(99, OWNED)));
        IntStream.range(0, 2).forEach(i -> accept(BOB, limit(BUY, 100, 10)));
        call(() -> note(host.enterOrder(ALICE, FUTURE, SELL, 100, 10, TimeInForce.IOC, 1)));

        assertThat(seen)
            .containsExactly("PRICE_OUTSIDE_BAND QUANTITY_ABOVE_MAXIMUM RISK_REFUSED UNKNOWN_ACCOUNT", "TOO_MANY");
    }

    @Test
    @Rule("EXT-7")
    void shouldReportARejectionAfterTheCallAndKeepNoChangeOfItsCheck() {
        script = new Listener() {
            @Override
            public Reason checkOrder(final OrderView order) {
                store(1, stored(1) + 1);
                return order.account() == ALICE ? Reason.POSITION_LIMIT : Reason.NONE;
            }

            @Override
            public void onTrade(final TradeView trade) {
                note("tags", trade.tag(BUY), trade.tag(SELL));
            }
        };
        call(() -> List.of(enter(ALICE, FUTURE), enter(BOB, OWNED)));
        assertThat(stored(1)).isZero();
        request(() -> enter(BOB, FUTURE));
        assertThat(stored(1)).isOne();
        accept(CAROL, limit(SELL, 100, 10));

        assertThat(seen).startsWith("rejected 0 1 POSITION_LIMIT", "entered 3 1 10")
            .endsWith("tags 1 0", "filled true 100 10", "closed 0 NULL_VAL");
    }

    @Test
    @Rule("EXT-7")
    void shouldGiveTheOrderToASessionThatMayKnowOfIt() {
        accept(new DefineAccount().account(RETAIL_ACCOUNT).participant(ALICE));
        assertThat(ownerOfOrder()).as("the only session has another default account").isEqualTo("1");

        session(21, ALICE, new DefineSession().trader(false).risk(true));
        session(22, ALICE, new DefineSession());
        session(23, ALICE, new DefineSession());
        assertThat(ownerOfOrder()).isIn("22", "23");

        session(24, ALICE, new DefineSession());
        accept(new ChangeSession().targetSession(24).account(RETAIL_ACCOUNT));
        assertThat(ownerOfOrder()).isEqualTo("24");

        decision = command -> enter(RETAIL_ACCOUNT, FUTURE);
        accept(23, command(Role.TRADER).account(RETAIL_ACCOUNT));
        assertThat(only("OrderAccepted", "session")).containsExactly("23");
        accept(ALICE, command(Role.TRADER));
        assertThat(only("OrderAccepted", "session")).containsExactly("24");
    }

    @Test
    @Rule("EXT-7")
    void shouldChargeBothSidesOfATradeWhereTheRiskPolicyClears() {
        accept(new SetFees().rates(1_000, 2_000));
        assertThat(decide(() -> host.bookTrade(ALICE, BOB, OWNED, 100_000, 10, 1)))
            .isEqualTo(Reason.INSUFFICIENT_BALANCE);
        request(() -> host.bookTrade(ALICE, BOB, OWNED, 100, 10, 1));

        assertThat(only("OrderExecuted", "session", "liquidity")).containsExactly("2 OFF_BOOK", "3 OFF_BOOK");
        assertThat(List.of(usd(ALICE), usd(BOB))).containsExactly(DEPOSIT - 1_002, DEPOSIT + 998);
    }

    @Test
    @Rule("EXT-7")
    void shouldDeliverReportsInLaterRecordsIfTheBudgetIsSpent() {
        open(config().conclude(), 4);
        IntStream.range(0, 8).forEach(i -> accept(BOB, limit(SELL, 100, 10)));
        request(() -> host.enterOrder(ALICE, FUTURE, BUY, 100, 90, TimeInForce.IOC, 1));
        IntStream.range(0, 30).forEach(i -> advanceTo(1_000));

        assertThat(seen).hasSize(10).endsWith("filled true 100 10", "closed 10 IMMEDIATE_OR_CANCEL");
    }

    @Test
    @Rule("EXT-7")
    void shouldForceTheOrderBeforeLogicVersion8() {
        openAtVersion7();
        accept(new ChangeAccount().account(ALICE).enabled(false));
        request(() -> enter(ALICE, OWNED));

        assertThat(only("OrderAccepted", "session")).containsExactly("1");
        assertThat(seen).isEmpty();
    }

    private String ownerOfOrder() {
        request(() -> enter(RETAIL_ACCOUNT, FUTURE));
        return only("OrderAccepted", "session").get(0);
    }

    private Reason enter(final int account, final int instrument) {
        return host.enterOrder(account, instrument, BUY, 100, 10, TimeInForce.GTC, 1);
    }
}
