package io.everbook.engine;

import io.everbook.api.AdjustBalance;
import io.everbook.api.Bytes32;
import io.everbook.api.CommitWithdrawal;
import io.everbook.api.DefineChannel;
import io.everbook.api.DefineSession;
import io.everbook.api.Deposit;
import io.everbook.api.Epoch;
import io.everbook.api.EverbookException.Category;
import io.everbook.api.SetWithdrawalLimit;
import io.everbook.api.Withdrawal;
import io.everbook.api.wallet.Payment;
import io.everbook.api.wallet.Receipt;
import io.everbook.api.wallet.Wallet;
import io.everbook.api.wallet.WalletEntry;
import io.everbook.protocol.Side;
import io.everbook.testing.Suite;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

class WalletDriverTest {
    private static final int QUOTE = MoneyRig.QUOTE;
    private static final int UNKNOWN_ASSET = 99;
    private static final int OPERATOR = EngineRig.OPERATOR;

    private final WalletRig rig = new WalletRig(true);
    private final Receipt first = rig.deposit(QUOTE, 1_000);

    @BeforeEach
    void creditTheFirstDeposit() {
        assertSettlesAt("1000/0");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldCreditAndPayOnceWithACrashBeforeAndAfterEveryWriteAndSend(final boolean isRemote) {
        final int steps = runWithCrash(isRemote, 0);
        assertThat(steps).isGreaterThan(70);
        for (int step = 1; step <= steps; step++) {
            runWithCrash(isRemote, step);
        }
    }

    private static int runWithCrash(final boolean isRemote, final int step) {
        final WalletRig run = new WalletRig(isRemote);
        final WalletRig.Standby empty = run.standby();
        run.crashAt = step;
        run.deposit(QUOTE, 1_000);
        run.reverse(run.deposit(QUOTE, 50));
        run.deposit(UNKNOWN_ASSET, 7);
        run.run();
        run.request(1, 100);
        run.outcomes.put(run.request(2, 200), () -> Payment.FAILED);
        run.screenings.put(run.request(3, 300), () -> Wallet.Screening.DECLINE);
        run.run();
        assertThat(run.balance()).as("crash at step %d", step).isEqualTo("899/0");
        run.promote(empty);
        run.run();

        assertThat(List.of(run.balance(), run.paid.values().stream().map(Withdrawal::amount).toList(), run.errors,
            run.entries.size(), run.driver.isSynchronised(), run.driver.openWithdrawals(), run.generation()))
            .as("crash at step %d", step).isEqualTo(List.of("899/0", List.of(7L, 100L), List.of(), 10, true, 0, 32));
        return run.steps;
    }

    @Test
    void shouldLetAnotherThreadTakeOverBetweenPolls() {
        rig.deposit(QUOTE, 5);
        CompletableFuture.runAsync(rig::run, Suite.NEW_THREAD).join();

        assertSettlesAt("1005/0");
    }

    @Test
    void shouldRefuseAConcurrentPollAndStopAfterAnError() {
        rig.onListing = () -> {
            assertThatThrownBy(CompletableFuture.runAsync(() -> rig.driver.poll(rig, 0), Suite.NEW_THREAD)::join)
                .hasMessageContaining("the wallet driver is in use by thread");
            throw new NoClassDefFoundError("of the wallet");
        };

        assertThatThrownBy(rig::run).isInstanceOf(NoClassDefFoundError.class);

        assertThatThrownBy(() -> rig.driver.poll(rig, 0)).hasMessageContaining("has stopped");
    }

    @Test
    void shouldPayOnceOrCancelWhereverAPromotionInterruptsAndWhateverItLoses() {
        final int cycles = 12;
        for (int kept = 0; kept < cycles; kept++) {
            for (int reached = kept; reached < cycles; reached++) {
                final WalletRig run = new WalletRig(true);
                run.deposit(QUOTE, 1_000);
                run.run();
                final Withdrawal terms = run.request(1, 100);
                run.cycle(kept);
                final boolean isCommitKept = run.count(CommitWithdrawal.class) > 0;
                final WalletRig.Standby standby = run.standby();
                run.cycle(reached - kept);
                assertThat(reached < cycles - 1 || run.balance().equals("899/0")).as("covers all steps").isTrue();
                final boolean isDue = isCommitKept || run.entries.contains(new WalletEntry.Claim(terms));
                run.promote(standby);
                run.run();

                assertThat(run.paid).as("kept %d of %d", kept, reached).isEqualTo(isDue ? Map.of(2L, terms) : Map.of());
                assertThat(run.balance()).isEqualTo(isDue ? "899/0" : "1000/0");
            }
        }
    }

    @Test
    void shouldWaitForTheMarkAndNotPayARepeatedRelease() {
        rig.isMarking = false;
        final Withdrawal terms = rig.request(1, 100);
        assertSettlesAt("1000/101");
        assertThat(rig.paid).isEmpty();
        final WalletRig.Standby committed = rig.standby();
        rig.isMarking = true;
        assertSettlesAt("899/0");

        rig.promote(committed);
        assertSettlesAt("899/0");
        assertThat(rig.paid.values()).containsExactly(terms);
    }

    @Test
    void shouldResendLostSettlementsWithoutAskingTheWalletAgain() {
        rig.outcomes.put(rig.request(1, 100), () -> Payment.PENDING);
        final Withdrawal failing = rig.request(2, 200);
        rig.outcomes.put(failing, () -> Payment.PENDING);
        assertSettlesAt("1000/302");
        final WalletRig.Standby claimed = rig.standby();
        rig.outcomes.clear();
        rig.outcomes.put(failing, () -> Payment.FAILED);
        assertSettlesAt("899/0");

        rig.outcomes.clear();
        rig.paid.clear();
        rig.promote(claimed);
        assertSettlesAt("899/0");
        assertThat(rig.paid).isEmpty();
    }

    @Test
    void shouldRestoreALostDepositButNotItsTrades() {
        final WalletRig.Standby before = rig.standby();
        rig.deposit(QUOTE, 500);
        rig.run();
        buyFor(1_500);
        assertSettlesAt("0/0");

        rig.promote(before);
        assertSettlesAt("1500/0");
    }

    @Test
    void shouldBookADebtIfPaidMoneyIsSpentAgainAfterAForcedPromotion() {
        final WalletRig.Standby stale = rig.standby();
        final Withdrawal terms = rig.request(1, 600);
        rig.run();
        rig.promote(stale);
        buyFor(900);
        rig.request(2, 50);
        rig.run();

        assertThat(rig.balance()).isEqualTo("-501/0");
        assertThat(rig.paid.values()).containsExactly(terms);
    }

    @Test
    void shouldNotRefundADepositThatWasReversedWhileTheServiceWasDown() {
        rig.isMarking = false;
        final Receipt reversed = rig.deposit(UNKNOWN_ASSET, 7);
        rig.deposit(UNKNOWN_ASSET, 8);
        rig.run();
        rig.reverse(reversed);
        rig.isMarking = true;
        rig.restart();

        assertSettlesAt("1000/0");
        assertThat(rig.paid.values()).containsExactly(
            new Withdrawal(new UUID(1, 3), MoneyRig.ALICE, UNKNOWN_ASSET, 8, 0, 1, Bytes32.parse("tx3"), true));
    }

    @Test
    void shouldSkipRepeatedDepositsAndReversals() {
        final Receipt second = rig.deposit(QUOTE, 50);
        rig.reverse(second);
        rig.source.addAll(List.copyOf(rig.source));
        rig.source.add(Receipt.deposit("7", second.reference(), MoneyRig.ALICE, QUOTE, 50));
        rig.deposit(QUOTE, 1);

        assertSettlesAt("1001/0");
        assertThat(rig.entries).hasSize(4);
        assertThat(rig.errors).singleElement().asString().contains("cursor=7", "report it with a new reference");
    }

    @Test
    void shouldHoldDepositsButNotWithdrawalsBehindAContradictoryReceipt() {
        rig.source.add(Receipt.deposit("2", first.reference(), MoneyRig.ALICE, QUOTE, 5));
        rig.deposit(QUOTE, 1);
        rig.request(1, 100);
        assertSettlesAt("899/0");
        assertReported("entry 1 has the same reference and different terms");

        final Receipt corrected = Receipt.deposit("2", Bytes32.parse("other"), MoneyRig.ALICE, QUOTE, 5);
        rig.source.set(1, corrected.reversal("2"));
        assertSettlesAt("899/0");
        assertReported("the log has no deposit with that reference");

        rig.source.set(1, corrected);
        assertSettlesAt("905/0");
    }

    @Test
    void shouldReportAndRetryEachFailingMethodOfTheWallet() {
        rig.onListing = () -> rig.deposit(QUOTE, -5);
        assertSettlesAt("1000/0");
        assertReported("Wallet.nextDeposits failed after cursor '1'", "the amount -5");
        rig.onListing = () -> { };

        final Withdrawal terms = rig.request(1, 100);
        rig.screenings.put(terms, () -> null);
        assertSettlesAt("1000/101");
        assertReported("Wallet.screen failed", "it returned null");
        assertThat(rig.count(CommitWithdrawal.class)).isZero();
        rig.screenings.clear();

        rig.outcomes.put(terms, () -> {
            throw new IllegalStateException("timeout");
        });
        assertSettlesAt("1000/101");
        assertReported("Wallet.pay failed for claim 2", "timeout");
        rig.outcomes.clear();
        rig.deposit(QUOTE, 5);
        assertSettlesAt("904/0");
    }

    @Test
    void shouldRetryARejectedCommitWithBackOff() {
        rig.send(OPERATOR, new SetWithdrawalLimit().asset(QUOTE).dailyLimit(0));
        rig.request(1, 100);
        rig.cycle(200);
        assertThat(rig.count(CommitWithdrawal.class))
            .as("after 0, 1, 3, 7, 15, 31, 63, 127 and 191 intervals").isEqualTo(9);
        assertThat(rig.errors).singleElement().asString().contains("WITHDRAWAL_LIMIT");

        rig.send(OPERATOR, new SetWithdrawalLimit().asset(QUOTE).dailyLimit(100));
        assertSettlesAt("899/0");
    }

    @Test
    void shouldFindWithdrawalsBeyondTheFirstPage() {
        for (int id = 1; id <= 300; id++) {
            rig.screenings.put(rig.request(id, 1), () -> Wallet.Screening.WAIT);
        }
        final Withdrawal last = rig.request(301, 99);
        rig.restart();

        assertSettlesAt("900/600");
        assertThat(rig.driver.openWithdrawals()).isEqualTo(300);
        assertThat(rig.paid.values()).containsExactly(last);
    }

    @Test
    void shouldResumeAChannelThatAnOperatorRestores() {
        rig.request(1, 100);
        rig.suspend(true);
        rig.deposit(QUOTE, 1);
        rig.run();
        assertThat(rig.balance()).isEqualTo("1001/101");
        assertThat(rig.driver.isSynchronised()).isFalse();

        rig.suspend(false);
        assertSettlesAt("900/0");
    }

    @Test
    void shouldFindWhatItMissedWhileTheChannelHadAnotherSession() {
        rig.send(OPERATOR, new DefineSession().newSession(302).participant(10).trader(false).custody(true));
        rig.send(OPERATOR, new DefineChannel().channel(1).custodySession(302));
        rig.request(1, 100);
        rig.send(OPERATOR, new DefineChannel().channel(1).custodySession(MoneyRig.WALLET));
        assertSettlesAt("899/0");
    }

    @Test
    void shouldSendWhatAnotherInstanceStoredAndNotStoreItAgain() {
        rig.entries.add(rig.deposit(QUOTE, 1));
        assertSettlesAt("1001/0");
        assertReported("another instance has written to its log");

        rig.isMarking = false;
        final Withdrawal terms = rig.request(1, 100);
        rig.run();
        // With no check for deposits due, only the refused append reveals the other instance's claim.
        rig.driver.intervalNs(50);
        rig.cycle();
        rig.entries.add(new WalletEntry.Claim(terms));
        rig.isMarking = true;
        assertSettlesAt("900/0");
        assertThat(rig.paid).isEqualTo(Map.of(3L, terms));
    }

    @Test
    void shouldIgnoreAReleaseOfAnOlderGeneration() {
        final WalletRig.Standby standby = rig.standby();
        rig.raiseGeneration(Epoch.SITES);
        rig.request(1, 100);
        rig.run();
        assertThat(rig.entries).containsExactly(first);
        assertThat(rig.errors).last().asString().contains("in generation 0, but the log has seen 32");

        rig.promote(standby);
        assertSettlesAt("1000/0");
    }

    @Test
    void shouldStopBeforeWritingToAnOldLog() {
        rig.request(1, 100);
        rig.run();
        rig.entries.subList(1, 3).clear();
        assertStops("the exchange has applied 3 entries, but the log ends at 1");
    }

    @Test
    void shouldStopBeforeSendingTheRestOfADifferentLog() {
        rig.entries.set(0, Receipt.deposit("1", first.reference(), MoneyRig.BOB, QUOTE, 1_000));
        rig.entries.add(rig.deposit(QUOTE, 1));
        assertStops("entry 1 of the log differs");
    }

    @Test
    @Tag(Suite.MEDIUM)
    void shouldStopForADifferentLogWithTheSameLastEntries() {
        depositMany(4_095);
        rig.entries.set(0, Receipt.deposit("1", first.reference(), MoneyRig.BOB, QUOTE, 1_000));
        assertStops("entry 1 of the log differs");
    }

    @Test
    void shouldCompareAllEntriesAgainAfterAPromotionAndOtherwiseTheLast() {
        depositMany(2);
        rig.entries.set(0, Receipt.deposit("1", first.reference(), MoneyRig.BOB, QUOTE, 1_000));
        rig.sent.clear();
        rig.migrate();
        assertSettlesAt("1002/0");
        assertThat(rig.count(Deposit.class)).isOne();

        rig.promote(rig.standby());
        assertThatThrownBy(rig::run).hasMessageContaining("entry 1 of the log differs");
    }

    @Test
    @Tag(Suite.MEDIUM)
    void shouldNotPayUnderAnOldClaimNumberThatTheLogUsesForAnotherWithdrawal() {
        rig.outcomes.put(rig.request(1, 100), () -> Payment.PENDING);
        rig.run();
        depositMany(4_096);
        rig.entries.set(1, new WalletEntry.Claim(MoneyRig.terms(2, 100)));
        rig.outcomes.clear();
        rig.restart();

        assertThatThrownBy(() -> rig.cycle(20_000)).hasMessageContaining("entry 2 of the log differs");
        assertThat(rig.paid).isEmpty();
    }

    private void depositMany(final int count) {
        final int expected = rig.entries.size() + count;
        for (int i = 0; i < count; i++) {
            rig.deposit(QUOTE, 1);
        }
        rig.run();
        assertThat(rig.entries).hasSize(expected);
    }

    private void assertStops(final String message) {
        final List<Object> before = List.of(rig.balance(), List.copyOf(rig.entries));
        rig.deposit(QUOTE, 1);
        rig.restart();

        assertThatThrownBy(rig::run).hasMessageContaining(message).hasFieldOrPropertyWithValue(
            "category", Category.FATAL);
        assertThatThrownBy(rig::cycle).hasMessageContaining(message);
        assertThat(List.of(rig.balance(), rig.entries)).isEqualTo(before);
    }

    private void assertSettlesAt(final String balance) {
        rig.run();
        assertThat(rig.balance()).as("with the errors %s", rig.errors).isEqualTo(balance);
        assertThat(rig.driver.isSynchronised()).isTrue();
    }

    private void assertReported(final String... parts) {
        assertThat(rig.errors).isNotEmpty().allSatisfy(error -> assertThat(error).contains(parts));
        rig.errors.clear();
    }

    private void buyFor(final long cost) {
        rig.send(OPERATOR, new AdjustBalance().account(MoneyRig.BOB).asset(MoneyRig.BASE).deposit(10));
        rig.send(201, EngineRig.limit(1, Side.SELL, cost / 10, 10));
        rig.send(101, EngineRig.limit(1, Side.BUY, cost / 10, 10));
    }
}
