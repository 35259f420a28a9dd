package io.everbook.engine;

import io.everbook.api.AdjustBalance;
import io.everbook.api.Balances;
import io.everbook.api.Bytes32;
import io.everbook.api.ChangeLogicVersion;
import io.everbook.api.ChangeSession;
import io.everbook.api.DefineChannel;
import io.everbook.api.DefineSession;
import io.everbook.api.ReverseDeposit;
import io.everbook.api.Transfer;
import io.everbook.api.Withdrawal;
import io.everbook.engine.rules.Rule;
import io.everbook.protocol.Side;
import io.everbook.testing.Suite;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.UUID;
import java.util.stream.IntStream;

import static io.everbook.engine.EngineRig.OPERATOR;
import static io.everbook.engine.MoneyRig.ALICE;
import static io.everbook.engine.MoneyRig.BOB;
import static io.everbook.engine.MoneyRig.QUOTE;
import static io.everbook.engine.MoneyRig.TREASURER;
import static io.everbook.engine.MoneyRig.WALLET;
import static io.everbook.engine.MoneyRig.deposit;
import static org.assertj.core.api.Assertions.assertThat;

/** Deposits, reversals, transfers and corrections. */
class DepositTest {
    private final MoneyRig rig = new MoneyRig();

    @Test
    @Rule({"DEP-1", "CHN-2"})
    void shouldCreditEachEntryOnceAndInOrder() {
        assertThat(rig.send(WALLET, deposit(2, ALICE, 50))).containsExactly("301 OPEN at 0", "ENTRY_GAP");
        assertThat(rig.send(WALLET, deposit(1, ALICE, 0))).containsExactly("INVALID_FIELD");
        assertThat(rig.send(WALLET, deposit(1, ALICE, 50))).containsExactly("101 DEPOSIT 50 to 5: 50/0/0", "BOOKED");
        assertThat(rig.send(WALLET, deposit(1, ALICE, 50).validUntilNs(9_999))).containsExactly("BOOKED before");
        for (int entry = 2; entry <= 4_096; entry++) {
            rig.accept(WALLET, deposit(entry, ALICE, 1));
        }
        assertThat(rig.send(WALLET, deposit(1, ALICE, 51))).containsExactly("ID_REUSED");
        rig.accept(WALLET, deposit(4_097, ALICE, 1));

        assertThat(rig.send(WALLET, deposit(1, ALICE, 50))).containsExactly("NULL_VAL before");
        assertThat(rig.outstanding()).isEqualTo(50 + 4_096);
    }

    @Test
    @Rule("CHN-1")
    void shouldKeepAWalletServiceToItsOwnChannelAndRole() {
        rig.channel(2, 302);

        assertThat(rig.send(302, deposit(1, ALICE, 50))).containsExactly("NOT_AUTHORISED");
        assertThat(rig.send(OPERATOR, new DefineChannel().channel(3).custodySession(101)))
            .containsExactly("INVALID_COMBINATION");
        assertThat(rig.send(OPERATOR, new DefineSession().newSession(9).participant(10).custody(true)))
            .containsExactly("INVALID_COMBINATION");
    }

    @Test
    @Rule("DEP-2")
    void shouldRefundADepositThatWouldExceedTheBoundOnceItsRefusalIsSafe() {
        final long huge = 3_000_000_000_000_000_000L;
        rig.accept(WALLET, deposit(1, ALICE, huge));

        assertThat(rig.send(WALLET, deposit(2, BOB, huge))).containsExactly("301 #2 COMMITTED", "REFUSED");
        assertThat(rig.mark()).containsExactly("1 safe", "301 #2 RELEASED");
        assertThat(rig.claim(3, new Withdrawal(new UUID(1, 2), BOB, QUOTE, huge, 0, 1, Bytes32.ZERO, true)))
            .containsExactly("301 #2 CLAIMED", "BOOKED");
        assertThat(rig.settle(4, 3, true)).containsExactly("301 #2 PAID", "BOOKED");
        assertThat(rig.outstanding()).isEqualTo(huge);
    }

    @Test
    @Rule("DEP-2")
    void shouldNotRefundADepositBecauseAPromotionLostItsAsset() {
        rig.log.generation(0, 35, false);

        assertThat(rig.send(WALLET, deposit(1, ALICE, 50).asset(9)))
            .containsExactly("101 DEPOSIT 50 to 5: 50/0/0", "BOOKED");
    }

    @Test
    @Rule("DEP-3")
    void shouldCancelTheRefundOfAReversedDepositInsteadOfDebiting() {
        rig.send(WALLET, deposit(1, ALICE, 50).asset(9));

        assertThat(rig.send(WALLET, reversal(2, 50).asset(9))).containsExactly("301 #1 CANCELLED", "REFUSED");
        assertThat(rig.view().awaitedSequence(0)).isZero();
    }

    @Test
    @Rule("DEP-3")
    void shouldCancelUncoveredOrdersAndDisableOnlyAnAccountInDebt() {
        rig.accept(WALLET, deposit(1, ALICE, 1_000));
        rig.order(101, Side.BUY);

        assertThat(rig.send(WALLET, reversal(2, 1_000)))
            .containsExactly("101 REVERSAL -1000 to 5: -1000/1000/0", "101 order cancelled", "BOOKED");
        assertThat(rig.order(101, Side.BUY)).containsExactly("INSUFFICIENT_BALANCE");
        rig.accept(WALLET, reversal(3, 1));
        assertThat(rig.order(101, Side.BUY)).containsExactly("ACCOUNT_DISABLED");
        assertThat(rig.outstanding()).isEqualTo(-1);
    }

    @Test
    @Rule({"DEP-2", "TRF-1"})
    void shouldLetOnlyTheOperatorTransferFromSuspenseAndOnlyOnce() {
        assertThat(rig.send(WALLET, deposit(1, 99, 50))).containsExactly("1 DEPOSIT 50 to -1: 50/0/0", "SUSPENSE");
        final Transfer transfer =
            new Transfer().requestId(new UUID(0, 1)).fromAccount(-1).toAccount(ALICE).asset(QUOTE).amount(20);

        assertThat(rig.send(TREASURER, transfer)).containsExactly("UNKNOWN_ACCOUNT");
        assertThat(rig.send(OPERATOR, transfer))
            .containsExactly("1 TRANSFER -20 to -1: 30/0/0", "101 TRANSFER 20 to 5: 20/0/0", "BOOKED");
        assertThat(rig.send(OPERATOR, transfer)).containsExactly("BOOKED before");
        assertThat(rig.send(OPERATOR, transfer.toAccount(BOB))).containsExactly("ID_REUSED");
        assertThat(rig.send(TREASURER, transfer.fromAccount(ALICE))).containsExactly("UNKNOWN_ACCOUNT");
    }

    @Test
    @Rule("TRF-1")
    void shouldRememberABoundedNumberOfTransfers() {
        rig.accept(WALLET, deposit(1, ALICE, 100_000));
        final Transfer transfer = new Transfer().fromAccount(ALICE).toAccount(BOB).asset(QUOTE).amount(1);
        for (int id = 1; id <= 65_537; id++) {
            rig.log.send(OPERATOR, transfer.requestId(new UUID(0, id)));
        }

        rig.accept(OPERATOR, transfer.requestId(new UUID(0, 2)));
        assertThat(rig.log.engine().balance(BOB, QUOTE)).isEqualTo(65_537);
        rig.accept(OPERATOR, transfer.requestId(new UUID(0, 1)));
        assertThat(rig.log.engine().balance(BOB, QUOTE)).isEqualTo(65_538);
    }

    @Test
    @Rule({"TRF-2", "STM-3"})
    void shouldReportACorrectionToEverySessionOfTheAccount() {
        rig.accept(OPERATOR, new ChangeSession().targetSession(102).account(ALICE));

        assertThat(rig.send(OPERATOR, new AdjustBalance().account(ALICE).asset(QUOTE).deposit(7)))
            .containsExactly("101 CORRECTION 7 to 5: 7/0/0", "102 CORRECTION 7 to 5: 7/0/0 duplicate");
    }

    @Test
    @Rule("TRF-2")
    void shouldBookACorrectionWithAnIdOnce() {
        final Transfer credit = new Transfer().requestId(new UUID(0, 1)).fromAccount(Balances.CORRECTIONS_ACCOUNT)
            .toAccount(ALICE).asset(QUOTE).amount(7);
        final Transfer debit = new Transfer().requestId(new UUID(0, 1)).fromAccount(ALICE)
            .toAccount(Balances.CORRECTIONS_ACCOUNT).asset(QUOTE).amount(8);

        assertThat(rig.send(MoneyRig.TREASURER, credit)).containsExactly("UNKNOWN_ACCOUNT");
        assertThat(rig.send(OPERATOR, credit)).containsExactly("101 CORRECTION 7 to 5: 7/0/0", "BOOKED");
        assertThat(rig.send(OPERATOR, credit)).containsExactly("BOOKED before");
        assertThat(rig.send(OPERATOR, credit.amount(1L << 62))).containsExactly("ID_REUSED");
        assertThat(rig.send(OPERATOR, credit.requestId(new UUID(0, 2)))).containsExactly("AMOUNT_OVERFLOW");
        assertThat(rig.send(OPERATOR, debit)).containsExactly("INSUFFICIENT_BALANCE");
        assertThat(rig.send(MoneyRig.TREASURER, debit.amount(2))).containsExactly("UNKNOWN_ACCOUNT");
        assertThat(rig.send(OPERATOR, debit)).containsExactly("101 CORRECTION -2 to 5: 5/0/0", "BOOKED");
        assertThat(rig.outstanding()).isEqualTo(5);
    }

    private static ReverseDeposit reversal(final long entry, final long amount) {
        return new ReverseDeposit().channel(1).entry(entry).deposit(1).account(ALICE).asset(QUOTE).amount(amount);
    }

    /** Alice's transfers would push Bob's out of a single window, so that his retry would be booked again. */
    @ParameterizedTest
    @CsvSource({"8, BOOKED", "9, BOOKED before"})
    @Rule("SHR-3")
    @Tag(Suite.MEDIUM)
    void shouldRememberATransferWhateverAnotherAccountSends(final int logicVersion, final String retry) {
        IntStream.range(0, 3).forEach(member -> rig.log.report(MoneyRig.SITES, member, logicVersion));
        IntStream.rangeClosed(8, logicVersion)
            .forEach(version -> rig.accept(OPERATOR, new ChangeLogicVersion().logicVersion(version)));
        rig.accept(WALLET, deposit(1, ALICE, 100_000));
        rig.accept(WALLET, deposit(2, BOB, 1));
        final Transfer ofBob =
            new Transfer().requestId(new UUID(0, 1)).fromAccount(BOB).toAccount(ALICE).asset(QUOTE).amount(1);
        rig.accept(OPERATOR, ofBob);
        final Transfer ofAlice = new Transfer().fromAccount(ALICE).toAccount(BOB).asset(QUOTE).amount(1);
        IntStream.rangeClosed(1, 70_000).forEach(id -> rig.log.send(OPERATOR, ofAlice.requestId(new UUID(0, id))));

        assertThat(rig.send(OPERATOR, ofBob)).endsWith(retry);
        assertThat(rig.send(OPERATOR, ofAlice.requestId(new UUID(0, 5_000)))).containsExactly("BOOKED before");
        assertThat(rig.send(OPERATOR, ofAlice.requestId(new UUID(0, 2_000)))).endsWith("BOOKED");
    }
}
