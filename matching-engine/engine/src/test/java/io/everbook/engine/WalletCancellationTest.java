package io.everbook.engine;

import io.everbook.api.CancelWithdrawal;
import io.everbook.api.Epoch;
import io.everbook.api.RequestWithdrawal;
import io.everbook.api.ResumeChannel;
import io.everbook.api.Withdrawal;
import io.everbook.api.wallet.Payment;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.util.List;

import static org.assertj.core.api.Assertions.assertThat;

/** The driver does not pay a withdrawal whose cancellation a promotion has lost (RES-3). */
class WalletCancellationTest {
    private final WalletRig rig = funded(true);

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldCancelAgainWithACrashAtEveryStep(final boolean isRemote) {
        int step = 0;
        for (boolean hasCrashed = true; hasCrashed; step++) {
            final WalletRig run = funded(isRemote);
            run.promote(beforeCancellations(run, 6));
            run.crashAt = run.steps + step + 1;
            run.run();

            assertNothingPaid(run);
            hasCrashed = run.steps >= run.crashAt;
        }
        assertThat(step).isGreaterThan(20);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldCancelAgainWhereverASecondPromotionInterruptsAndWhateverItLoses(final boolean crashes) {
        final int cycles = 24;
        for (int kept = 0; kept < cycles; kept += 2) {
            for (int reached = kept; reached < cycles; reached++) {
                final WalletRig run = funded(true);
                run.promote(beforeCancellations(run, 2));
                run.cycle(kept);
                final WalletRig.Standby second = run.standby();
                run.cycle(reached - kept);
                assertThat(reached < cycles - 1 || run.driver.isSynchronised()).as("covers all steps").isTrue();
                run.promote(second);
                if (crashes) {
                    run.restart();
                }
                run.run();

                assertNothingPaid(run);
            }
        }
    }

    @Test
    void shouldCancelAgainInAnotherHistoryWithTheSameGenerationNumber() {
        final WalletRig.Standby standby = beforeCancellations(rig, 1);
        for (int history = 0; history < 2; history++) {
            rig.promote(standby, Epoch.SITES);
            rig.run();
            assertNothingPaid(rig);
        }
    }

    @Test
    void shouldCancelBeyondTheFirstPage() {
        rig.promote(beforeCancellations(rig, 300));
        rig.run();

        assertNothingPaid(rig);
        assertThat(rig.count(CancelWithdrawal.class)).isEqualTo(300);
    }

    @Test
    void shouldCancelWhenAChannelThatWasSuspendedAtThePromotionIsRestored() {
        final Withdrawal terms = rig.request(1, 100);
        rig.suspend(true);
        final WalletRig.Standby standby = rig.standby();
        rig.cancel(terms);
        rig.promote(standby);
        rig.run();
        assertThat(rig.balance()).isEqualTo("1000/101");
        rig.errors.clear();

        rig.restart();
        rig.suspend(false);
        rig.run();
        assertNothingPaid(rig);
    }

    @Test
    void shouldCancelIfASuspensionAndAMigrationHideThePromotion() {
        rig.promote(beforeCancellations(rig, 1));
        rig.suspend(true);
        rig.suspend(false);
        rig.migrate();
        rig.run();

        assertNothingPaid(rig);
    }

    @Test
    void shouldNotResumeBeforeARejectedCancellationHasSucceeded() {
        rig.promote(beforeCancellations(rig, 1));
        rig.onSubmit = command -> command.validUntilNs(command instanceof CancelWithdrawal ? 1 : 0);
        rig.cycle(100);
        assertThat(rig.count(ResumeChannel.class)).isZero();
        assertThat(rig.errors).containsOnly(
            "channel 1 will resynchronise: the exchange rejected CancelWithdrawal with STALE");

        rig.onSubmit = command -> { };
        rig.errors.clear();
        rig.run();
        assertNothingPaid(rig);
    }

    @Test
    void shouldAcceptThatAWithdrawalExpiresBeforeItsCancellation() {
        rig.send(MoneyRig.TREASURER, new RequestWithdrawal().terms(MoneyRig.terms(1, 100)).expireTimeNs(2_000));
        rig.promote(rig.standby());
        rig.onSubmit = command -> rig.advanceTime(command instanceof CancelWithdrawal ? 3_000 : 0);
        rig.run();

        assertNothingPaid(rig);
        assertThat(rig.count(CancelWithdrawal.class)).isOne();
    }

    @Test
    void shouldPayARetryOnlyUnderANewId() {
        rig.promote(beforeCancellations(rig, 1));
        rig.request(1, 1);
        rig.run();
        rig.request(1, 1);
        rig.run();
        assertNothingPaid(rig);

        final Withdrawal renewed = rig.request(2, 1);
        rig.run();
        assertThat(rig.paid.values()).containsExactly(renewed);
    }

    @Test
    void shouldNotWaitForRequestsThatArriveAfterTheListing() {
        rig.promote(beforeCancellations(rig, 1));
        rig.onSubmit = command -> {
            if (command instanceof CancelWithdrawal) {
                rig.request(2, 100);
            }
        };
        rig.run();

        assertThat(rig.paid.values()).containsExactly(MoneyRig.terms(2, 100));
    }

    @Test
    void shouldRestateAClaimInsteadOfCancellingItsHeldWithdrawal() {
        final Withdrawal claimed = rig.request(1, 100);
        final WalletRig.Standby held = rig.standby();
        rig.outcomes.put(claimed, () -> Payment.PENDING);
        rig.run();
        rig.promote(held);
        rig.outcomes.clear();
        rig.run();

        assertThat(rig.count(CancelWithdrawal.class)).isZero();
        assertThat(rig.paid.values()).containsExactly(claimed);
        assertThat(rig.balance()).isEqualTo("899/0");
    }

    @Test
    void shouldKeepHeldWithdrawalsThroughAPlannedMigrationAndARestart() {
        rig.promote(rig.standby());
        rig.run();
        final Withdrawal terms = rig.request(1, 100);
        rig.migrate();
        rig.restart();
        rig.run();

        assertThat(rig.paid.values()).containsExactly(terms);
    }

    private static WalletRig funded(final boolean isRemote) {
        final WalletRig run = new WalletRig(isRemote);
        run.deposit(MoneyRig.QUOTE, 1_000);
        run.run();
        return run;
    }

    /** Requests and cancels withdrawals, and returns a standby that has only the requests. */
    private static WalletRig.Standby beforeCancellations(final WalletRig run, final int count) {
        for (int id = 1; id <= count; id++) {
            run.request(id, 1);
        }
        final WalletRig.Standby standby = run.standby();
        for (int id = 1; id <= count; id++) {
            run.cancel(MoneyRig.terms(id, 1));
        }
        assertThat(run.balance()).isEqualTo("1000/0");
        return standby;
    }

    private static void assertNothingPaid(final WalletRig run) {
        assertThat(List.of(run.paid.size(), run.balance(), run.errors, run.driver.isSynchronised()))
            .isEqualTo(List.of(0, "1000/0", List.of(), true));
    }
}
