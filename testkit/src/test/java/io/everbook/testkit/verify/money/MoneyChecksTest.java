package io.everbook.testkit.verify.money;

import io.everbook.api.Balances;
import io.everbook.api.Withdrawal;
import io.everbook.protocol.WithdrawalState;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Path;
import java.util.Map;
import java.util.UUID;

import static org.assertj.core.api.Assertions.assertThat;

/** Each check of the scenario {@code withdrawals} accepts correct books, and reports the fault that it looks for. */
class MoneyChecksTest {
    private static final UUID REQUEST = new UUID(2, 1);
    private static final Withdrawal TERMS = new Withdrawal(REQUEST, 2, 1, 30, 1, 1, ModelBank.OPEN_ACCOUNT);
    private static final Holding ALICE = new Holding(2, 1);
    private static final Holding BOB = new Holding(3, 1);
    private static final Holding FEES = new Holding(Balances.FEE_ACCOUNT, 1);
    private static final Map<Holding, Long> TRADED = Map.of(ALICE, -9L, BOB, 9L);

    @TempDir
    private Path directory;

    private final MoneyChecks checks = new MoneyChecks();
    private ModelBank bank;

    @BeforeEach
    void depositAndPay() {
        bank = new ModelBank(directory);
        bank.deposit(2, 1, 100);
        bank.reverse(bank.deposit(2, 1, 7));
        bank.pay(4, TERMS);
    }

    @Test
    void shouldAcceptEqualBooksAndAPaymentOrderThatIsRepeatedAfterARestart() {
        new ModelBank(directory).pay(4, TERMS);

        checks.checkCut(bank.payouts(), Map.of(REQUEST, 50L), 50);
        checks.checkPayouts(bank.payouts(), Map.of(REQUEST, WithdrawalState.PAID));
        checks.checkBalances(bank, TRADED, Map.of(ALICE, 60L, BOB, 9L, FEES, 1L));
        checks.checkExercised(1, Map.of("recordsLost", 1L));

        assertThat(checks.failures()).isEmpty();
    }

    @Test
    void shouldReportAWithdrawalThatIsPaidUnderTwoClaims() {
        new ModelBank(directory).pay(5, TERMS);

        checks.checkPayouts(bank.payouts(), Map.of(REQUEST, WithdrawalState.PAID));

        assertThat(checks.failures()).containsExactly("withdrawal " + REQUEST + " reached the bank again as claim 5");
        assertThat(checks.figures()).containsEntry("paidTwice", 1);
    }

    @Test
    void shouldReportAPaymentWhoseCommitTheStandbyLacks() {
        checks.checkCut(bank.payouts(), Map.of(REQUEST, 51L), 50);

        assertThat(checks.failures()).singleElement().asString().endsWith("end at 50 without its commit");
    }

    @Test
    void shouldReportAPaymentWithoutAnyCommit() {
        checks.checkCut(bank.payouts(), Map.of(), 50);

        assertThat(checks.figures()).containsEntry("paidBeforeSafe", 1);
    }

    @Test
    void shouldReportWithdrawalsThatOnlyOneSideKnows() {
        final UUID other = new UUID(2, 2);

        checks.checkPayouts(bank.payouts(), Map.of(other, WithdrawalState.RELEASED));

        assertThat(checks.failures()).containsExactly(
            "withdrawal " + REQUEST + " is absent at the exchange, but PAID according to the bank",
            "withdrawal " + other + " is RELEASED at the exchange, but absent according to the bank");
    }

    @Test
    void shouldReportACancelledWithdrawalOnlyIfItReachedTheBank() {
        checks.checkPayouts(bank.payouts(),
            Map.of(REQUEST, WithdrawalState.CANCELLED, new UUID(2, 2), WithdrawalState.CANCELLED));

        assertThat(checks.failures())
            .containsExactly("withdrawal " + REQUEST + " is CANCELLED at the exchange, but PAID according to the bank");
    }

    @Test
    void shouldReportOneUnitInTheWrongAccount() {
        checks.checkBalances(bank, TRADED, Map.of(ALICE, 59L, BOB, 10L, FEES, 1L));

        assertThat(checks.failures()).containsExactlyInAnyOrder(
            "the balance of account 2, asset 1 is 59 at the exchange, but 60 according to the bank",
            "the balance of account 3, asset 1 is 10 at the exchange, but 9 according to the bank");
    }

    @Test
    void shouldReportATradeThatCreatesMoney() {
        checks.checkBalances(bank, Map.of(ALICE, -9L, BOB, 10L), Map.of(ALICE, 60L, BOB, 10L, FEES, 1L));

        assertThat(checks.failures())
            .containsExactly("the total of asset 1 is 71 at the exchange, but 70 according to the bank");
    }

    @Test
    void shouldReportARoundThatLostNothing() {
        checks.checkExercised(3, Map.of("recordsLost", 0L));

        assertThat(checks.failures()).containsExactly("round 3 has recordsLost=0; expected at least 1");
    }
}
