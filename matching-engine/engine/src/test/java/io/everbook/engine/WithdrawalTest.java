package io.everbook.engine;

import io.everbook.api.BustTrade;
import io.everbook.api.Bytes32;
import io.everbook.api.DefineChannel;
import io.everbook.api.QueryChannel;
import io.everbook.api.RequestWithdrawal;
import io.everbook.api.ResumeChannel;
import io.everbook.api.SetWithdrawalLimit;
import io.everbook.api.Withdrawal;
import io.everbook.engine.rules.Rule;
import io.everbook.protocol.Side;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import static io.everbook.engine.EngineRig.OPERATOR;
import static io.everbook.engine.MoneyRig.ALICE;
import static io.everbook.engine.MoneyRig.BASE;
import static io.everbook.engine.MoneyRig.BOB;
import static io.everbook.engine.MoneyRig.QUOTE;
import static io.everbook.engine.MoneyRig.TREASURER;
import static io.everbook.engine.MoneyRig.WALLET;
import static io.everbook.engine.MoneyRig.deposit;
import static io.everbook.engine.MoneyRig.terms;
import static org.assertj.core.api.Assertions.assertThat;

/** Withdrawals from an account that holds 1,000. */
class WithdrawalTest {
    private static final long HOUR_NS = 3_600_000_000_000L;

    private final MoneyRig rig = new MoneyRig();
    private final Withdrawal first = terms(1, 99);

    @BeforeEach
    void fund() {
        rig.accept(WALLET, deposit(1, ALICE, 1_000));
    }

    @Test
    @Rule({"WDR-1", "WDR-3", "WDR-4", "WDR-5", "WDR-6"})
    void shouldHoldCommitReleaseAndPay() {
        assertThat(rig.request(first)).containsExactly("101 HOLD -100 to 5: 900/0/100", "301 #1 HELD", "104 #1 HELD");
        assertThat(rig.order(101, Side.BUY)).containsExactly("INSUFFICIENT_BALANCE");
        assertThat(rig.commit(terms(1, 98))).containsExactly("UNKNOWN_WITHDRAWAL");
        assertThat(rig.commit(first)).containsExactly("104 #1 COMMITTED", "301 #1 COMMITTED");
        assertThat(rig.mark()).containsExactly("1 safe", "104 #1 RELEASED", "301 #1 RELEASED");
        assertThat(rig.claim(2, first)).containsExactly("104 #1 CLAIMED", "301 #1 CLAIMED", "BOOKED");
        assertThat(rig.settle(3, 2, true)).containsExactly("101 WITHDRAWAL -99 to 5: 901/0/0",
            "101 WITHDRAWAL_FEE -1 to 5: 900/0/0", "1 WITHDRAWAL_FEE 1 to 0: 1/0/0", "104 #1 PAID", "301 #1 PAID",
            "BOOKED");

        assertThat(rig.settle(4, 2, false)).containsExactly("UNKNOWN_WITHDRAWAL");
        assertThat(rig.request(first)).containsExactly("104 #1 PAID");
        assertThat(rig.request(terms(1, 98))).containsExactly("ID_REUSED");
        assertThat(rig.outstanding()).isEqualTo(901);
    }

    @Test
    @Rule("WDR-6")
    void shouldReturnTheAmountAndTheFeeOfAFailedPayment() {
        rig.requestAndCommit(first);
        rig.claim(2, first);

        assertThat(rig.settle(3, 2, false))
            .containsExactly("101 RETURN 100 to 5: 1000/0/0", "104 #1 FAILED", "301 #1 FAILED", "BOOKED");
    }

    @Test
    @Rule("WDR-1")
    void shouldRejectBadRequestsWithoutAChange() {
        final long hash = rig.log.engine().businessHash();

        assertThat(rig.send(101, new RequestWithdrawal().terms(first))).containsExactly("NOT_AUTHORISED");
        assertThat(rig.request(new Withdrawal(first.requestId(), BOB, QUOTE, 1, 0, 1, Bytes32.ZERO)))
            .containsExactly("NOT_AUTHORISED");
        assertThat(rig.request(terms(1, Long.MAX_VALUE))).containsExactly("INVALID_FIELD");
        assertThat(rig.request(terms(1, 1_000))).containsExactly("INSUFFICIENT_BALANCE");
        assertThat(rig.log.engine().businessHash()).isEqualTo(hash);
    }

    @Test
    @Rule("WDR-2")
    void shouldLetTheFirstOfCancelExpiryAndCommitWin() {
        for (int id = 1; id <= 3; id++) {
            rig.accept(TREASURER, new RequestWithdrawal().terms(terms(id, 99)).expireTimeNs(2_000));
        }
        rig.commit(first);

        assertThat(rig.cancel(1)).containsExactly("NOT_HELD");
        assertThat(rig.cancel(2))
            .containsExactly("101 RETURN 100 to 5: 800/0/200", "301 #2 CANCELLED", "104 #2 CANCELLED");
        assertThat(rig.commit(terms(2, 99))).containsExactly("NOT_HELD");
        rig.log.time(2_000);
        assertThat(rig.commit(terms(3, 99)))
            .containsExactly("101 RETURN 100 to 5: 900/0/100", "104 #3 EXPIRED", "301 #3 EXPIRED", "NOT_HELD");
    }

    @Test
    @Rule("WDR-3")
    void shouldStopAHeldWithdrawalButNotACommittedOneWhenTheirProceedsAreBusted() {
        rig.accept(WALLET, deposit(2, ALICE, 10).asset(BASE));
        rig.accept(WALLET, deposit(3, BOB, 1_000));
        rig.order(101, Side.SELL);
        rig.order(201, Side.BUY);
        rig.requestAndCommit(terms(1, 1_500));
        rig.request(terms(2, 400));
        rig.accept(OPERATOR, new BustTrade().instrument(7).bust(1));

        assertThat(rig.commit(terms(2, 400))).containsExactly("ACCOUNT_OVERDRAWN");
        assertThat(rig.mark()).containsExactly("1 safe", "104 #1 RELEASED", "301 #1 RELEASED");
    }

    @Test
    @Rule("WDR-7")
    void shouldLimitTheAmountOfTwentyFourHours() {
        rig.requestAndCommit(first);
        rig.accept(OPERATOR, new SetWithdrawalLimit().asset(QUOTE).dailyLimit(100));
        rig.log.time(24 * HOUR_NS - 1);
        assertThat(rig.requestAndCommit(terms(2, 1))).endsWith("301 #2 COMMITTED");
        assertThat(rig.requestAndCommit(terms(3, 1))).containsExactly("WITHDRAWAL_LIMIT");

        rig.log.time(24 * HOUR_NS);
        assertThat(rig.commit(terms(3, 1))).endsWith("301 #3 COMMITTED");
        assertThat(rig.requestAndCommit(terms(4, 99))).containsExactly("WITHDRAWAL_LIMIT");
        assertThat(rig.requestAndCommit(terms(5, 98))).endsWith("301 #5 COMMITTED");
    }

    @Test
    @Rule("CHN-4")
    void shouldContinueAListAfterAWithdrawalThatHasEndedMeanwhile() {
        for (int id = 1; id <= 257; id++) {
            rig.accept(TREASURER, new RequestWithdrawal().terms(terms(id, 1)));
        }

        assertThat(rig.send(WALLET, new QueryChannel().channel(1))).hasSize(257)
            .endsWith("301 #256 HELD", "301 OPEN at 1, more after 256");
        rig.cancel(256);
        assertThat(rig.send(WALLET, new QueryChannel().channel(1).afterWithdrawal(256)))
            .containsExactly("301 #257 HELD", "301 OPEN at 1");
    }

    @Test
    @Rule({"CHN-3", "RES-1", "RES-3"})
    void shouldCommitNothingAfterAPromotionUntilEveryChannelHasResumedOrIsSuspended() {
        rig.channel(2, 302);
        rig.request(first);
        rig.request(terms(2, 1));
        rig.log.generation(0, 35, false);
        final ResumeChannel resume = new ResumeChannel().channel(1).lastEntry(1);

        assertThat(rig.events()).containsExactly("301 CLOSED at 1", "302 CLOSED at 0");
        assertThat(rig.cancel(2)).as("a lost cancellation can be repeated").endsWith("104 #2 CANCELLED");
        assertThat(rig.send(WALLET, resume)).containsExactly("301 CLOSED at 1", "ENTRY_GAP");
        assertThat(rig.send(WALLET, resume.generation(35).lastEntry(2))).endsWith("ENTRY_GAP");
        assertThat(rig.send(WALLET, resume.lastEntry(1))).containsExactly("301 OPEN at 1");
        assertThat(rig.commit(first)).containsExactly("CHANNEL_CLOSED");
        rig.accept(OPERATOR, new DefineChannel().channel(2).custodySession(302).suspended(true));
        assertThat(rig.commit(first)).endsWith("301 #1 COMMITTED");
    }

    @Test
    @Rule("RES-2")
    void shouldBookTheDebtOfAPaymentThatAForcedPromotionLost() {
        rig.request(first);
        rig.request(terms(2, 499));
        rig.log.generation(0, 35, false);

        assertThat(rig.claim(2, first)).containsExactly("104 #1 CLAIMED", "301 #1 CLAIMED", "RESTATED");
        assertThat(rig.claim(3, terms(2, 999))).as("the same id with other terms")
            .containsExactly("101 HOLD -1000 to 5: -600/0/1600", "1 #2 CLAIMED", "301 #2 CLAIMED", "RESTATED");
        rig.settle(4, 3, true);
        rig.settle(5, 2, true);
        rig.accept(WALLET, new ResumeChannel().channel(1).generation(35).lastEntry(5));

        assertThat(rig.commit(terms(2, 499))).containsExactly("ACCOUNT_DISABLED");
        assertThat(rig.log.engine().balance(ALICE, QUOTE)).isEqualTo(-100);
        assertThat(rig.view().channels().get(0).restated()).isEqualTo(2);
    }
}
