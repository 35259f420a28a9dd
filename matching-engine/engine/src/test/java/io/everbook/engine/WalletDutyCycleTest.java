package io.everbook.engine;

import io.everbook.api.Bytes32;
import io.everbook.api.ClaimWithdrawal;
import io.everbook.api.CommitWithdrawal;
import io.everbook.api.DefineChannel;
import io.everbook.api.Deposit;
import io.everbook.api.Epoch;
import io.everbook.api.QueryChannel;
import io.everbook.api.RequestWithdrawal;
import io.everbook.api.TradingSession;
import io.everbook.api.Withdrawal;
import io.everbook.api.wallet.Payment;
import io.everbook.api.wallet.Receipt;
import io.everbook.api.wallet.Wallet;
import io.everbook.api.wallet.WalletEntry;
import io.everbook.protocol.CommandRefusedDecoder;
import io.everbook.protocol.CommandRefusedEncoder;
import io.everbook.protocol.Reason;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.stream.IntStream;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/** The driver's rounds, timing and reports. A cycle takes one nanosecond, and events arrive inside submit. */
class WalletDutyCycleTest {
    private static final int QUOTE = MoneyRig.QUOTE;

    private final WalletRig rig = new WalletRig(false);
    private final Receipt first = rig.deposit(QUOTE, 1_000);

    @BeforeEach
    void creditTheFirstDeposit() {
        rig.run();
        rig.sent.clear();
        rig.cursors.clear();
    }

    @Test
    void shouldAcceptIntervalsFromOneNanosecondToOneHour() {
        final long hourNs = TimeUnit.HOURS.toNanos(1);
        assertThat(rig.driver.intervalNs(1).intervalNs(hourNs)).isSameAs(rig.driver);
        for (final long value : List.of(0L, hourNs + 1)) {
            assertThatThrownBy(() -> rig.driver.intervalNs(value))
                .hasMessage("intervalNs is " + value + ": expected 1 to " + hourNs);
        }
    }

    @Test
    void shouldQueryInItsFirstCycleWhateverTheClockShows() {
        final WalletRig started = new WalletRig(false);
        started.cycle();
        assertThat(started.count(QueryChannel.class)).isOne();
    }

    @Test
    void shouldEndARoundThatStoredAReceiptBeforeAContradictoryOne() {
        rig.deposit(QUOTE, 1);
        rig.source.add(Receipt.deposit("3", first.reference(), MoneyRig.BOB, QUOTE, 1));
        assertThat(rig.cycle()).isOne();
    }

    @Test
    void shouldNotLetANewWithdrawalOvertakeARetryThatIsDue() {
        final List<Long> screened = new ArrayList<>();
        for (final long id : List.of(1L, 2L)) {
            rig.screenings.put(rig.request(id, 100), () -> {
                screened.add(id);
                return Wallet.Screening.WAIT;
            });
            rig.cycle();
        }
        assertThat(screened).containsExactly(1L, 1L, 2L);
    }

    @Test
    void shouldStoreAndSendInRoundsOf32AndCountThatWork() {
        rig.restart();
        rig.run();
        IntStream.range(0, 33).forEach(i -> rig.deposit(QUOTE, 1));

        assertThat(IntStream.range(0, 6).map(i -> rig.cycle()))
            .as("store 32; send 32; take 32 results and store 1; send 1; take 1 result; idle")
            .containsExactly(32, 32, 33, 1, 1, 0);
    }

    @Test
    void shouldSendAtMost32MissingEntriesAtOnce() {
        IntStream.range(0, 40).forEach(i -> rig.entries.add(rig.deposit(QUOTE, 1)));
        rig.driver.resynchronise();
        rig.cycle(3);

        assertThat(rig.count(Deposit.class)).as("one to compare, and one round").isEqualTo(1 + 32);
    }

    @Test
    void shouldAlternateBetweenDepositsAndRoundsOf32Withdrawals() {
        rig.isMarking = false;
        rig.onListing = () -> rig.deposit(QUOTE, 1);
        rig.cycle();
        IntStream.rangeClosed(1, 33).forEach(id -> rig.request(id, 1));
        rig.cycle(6);

        assertThat(rig.sent).map(command -> command instanceof Deposit ? "D" : "C").containsExactly(
            ("D" + "C".repeat(32) + "DC").split(""));
    }

    @Test
    void shouldServeDepositsAfterWithdrawalsHoweverManyIdleCyclesLieBetween() {
        rig.request(9, 1);
        for (final int idle : List.of(1, 2)) {
            rig.run();
            rig.cycle(idle);
            rig.sent.clear();
            rig.request(idle, 1);
            rig.deposit(QUOTE, 1);
            rig.cycle(2);

            assertThat(rig.sent).first().isInstanceOf(Deposit.class);
        }
    }

    @Test
    void shouldAskForDepositsOncePerIntervalAndAtOnceAfterANewOne() {
        rig.driver.intervalNs(10);
        rig.onListing = () -> rig.source.addAll(rig.cursors.size() == 2 ? List.of(second()) : List.of());

        assertThat(cyclesThatRaise(rig.cursors::size, 25)).containsExactly(0, 10, 12, 22);
        assertThat(rig.cursors).containsExactly("1", "1", "2", "2");
    }

    @Test
    void shouldMoveTheCursorPastARepeatButWaitForTheInterval() {
        rig.driver.intervalNs(10);
        rig.source.add(Receipt.deposit("2", first.reference(), first.account(), QUOTE, first.amount()));

        assertThat(cyclesThatRaise(rig.cursors::size, 15)).containsExactly(0, 10);
        assertThat(rig.cursors).containsExactly("1", "2");
    }

    @Test
    void shouldBackOffWhileTheWalletFailsOrContradictsTheLog() {
        rig.onListing = () -> {
            throw new IllegalStateException("timeout");
        };
        assertThat(cyclesThatRaise(rig.cursors::size, 20)).containsExactly(0, 1, 3, 7, 15);

        rig.onListing = () -> { };
        rig.source.add(second().reversal("2"));
        rig.driver.resynchronise();
        assertThat(cyclesThatRaise(rig.cursors::size, 20)).containsExactly(3, 4, 6, 10, 18);
        assertThat(IntStream.range(0, 15).map(i -> rig.cycle()).sum()).as("a refused receipt is no work").isZero();
    }

    @Test
    void shouldContinueAfterTheLastStoredReceiptWhenItResynchronises() {
        rig.request(1, 100);
        rig.run();
        rig.restart();
        rig.cursors.clear();
        rig.run();
        assertThat(rig.cursors).containsOnly("1");

        IntStream.range(0, 40).forEach(i -> rig.deposit(QUOTE, 1));
        rig.cycle();
        rig.driver.resynchronise();
        rig.cursors.clear();
        rig.run();
        assertThat(rig.cursors).startsWith("33", "41");
    }

    @Test
    void shouldBackOffBetweenResynchronisationsUntilItServesOrLogsOnAgain() {
        final LongSupplier attempts = () -> rig.count(QueryChannel.class);
        rig.onSubmit = command -> command.validUntilNs(1);
        rig.driver.resynchronise();
        assertThat(cyclesThatRaise(attempts, 22)).containsExactly(0, 2, 5, 10, 19);

        rig.logOn();
        assertThat(cyclesThatRaise(attempts, 7)).containsExactly(0, 2, 5);

        rig.onSubmit = command -> { };
        rig.run();
        rig.onSubmit = command -> command.validUntilNs(1);
        rig.deposit(QUOTE, 1);
        assertThat(cyclesThatRaise(attempts, 7)).containsExactly(3, 6);
        assertThat(rig.errors).contains("channel 1 will resynchronise: the exchange rejected entry 2 with STALE");
    }

    @Test
    void shouldResynchroniseOnceAfterRefusalsAndNameTheLogicVersion() {
        for (final Reason reason : List.of(Reason.UNKNOWN_TEMPLATE, Reason.SEQUENCE_REUSED)) {
            final UnsafeBuffer event = new UnsafeBuffer(new byte[CommandRefusedEncoder.BLOCK_LENGTH]);
            new CommandRefusedEncoder().wrap(event, 0).reason(reason);
            final CommandRefusedDecoder refusal =
                new CommandRefusedDecoder().wrap(event, 0, event.capacity(), CommandRefusedDecoder.SCHEMA_VERSION);
            rig.driver.onCommandRefused(refusal);
            rig.driver.onCommandRefused(refusal);
            rig.run();
        }

        assertThat(rig.errors).map(error -> error.split("the exchange refused a command with ")[1])
            .containsExactly("UNKNOWN_TEMPLATE: channels need logic version 7", "SEQUENCE_REUSED");
        assertThat(rig.count(QueryChannel.class)).isEqualTo(4);
    }

    @Test
    void shouldBeSynchronisedOnlyWithNothingLeftToSendOrToReceive() {
        final List<Boolean> seen = new ArrayList<>();
        rig.deposit(QUOTE, 1);
        for (int cycle = 0; cycle < 4; cycle++) {
            seen.add(rig.driver.isSynchronised());
            rig.cycle();
        }
        assertThat(seen).containsExactly(true, false, false, true);

        rig.request(1, 100);
        rig.poll();
        assertThat(rig.driver.isSynchronised()).as("with an event to process").isFalse();
        rig.refusal = TradingSession.BACK_PRESSURED;
        rig.cycle(3);
        assertThat(rig.driver.isSynchronised()).as("with a commit to send").isFalse();
        rig.refusal = 0;
        rig.run();
        assertThat(rig.balance()).isEqualTo("900/0");
        rig.driver.resynchronise();
        assertThat(rig.driver.isSynchronised()).as("after a loss").isFalse();
    }

    @Test
    void shouldDiscardUnsentCommandsAndItsWithdrawalsWhenItResynchronises() {
        final WalletRig.Standby before = rig.standby();
        rig.request(1, 100);
        rig.refusal = TradingSession.NOT_CONNECTED;
        rig.cycle(3);
        assertThat(rig.driver.openWithdrawals()).isOne();
        rig.refusal = 0;
        rig.promote(before);
        rig.run();

        assertThat(rig.count(CommitWithdrawal.class)).isZero();
        assertThat(rig.driver.openWithdrawals()).isZero();
    }

    @Test
    void shouldIgnoreAnotherChannelOfItsSession() {
        rig.send(EngineRig.OPERATOR, new DefineChannel().channel(2).custodySession(MoneyRig.WALLET));
        rig.send(MoneyRig.TREASURER, new RequestWithdrawal().terms(
            new Withdrawal(new UUID(0, 1), MoneyRig.ALICE, QUOTE, 100, 1, 2, Bytes32.ZERO)));
        rig.run();

        assertThat(rig.sent).isEmpty();
    }

    @Test
    void shouldResynchroniseOnAnEventAfterEntriesOfAnotherInstance() {
        rig.driver.intervalNs(1_000);
        final Withdrawal terms = rig.request(1, 100);
        rig.screenings.put(terms, () -> Wallet.Screening.WAIT);
        rig.cycle(2);
        rig.entries.add(new WalletEntry.Claim(terms));
        rig.send(MoneyRig.WALLET, new ClaimWithdrawal().entry(2).terms(terms));
        rig.run();

        assertThat(rig.errors).isEmpty();
        assertThat(rig.balance()).isEqualTo("899/0");
    }

    @Test
    void shouldStopPayingAsSoonAsAnotherInstanceHasSeenANewerGeneration() {
        final List<Long> asked = new ArrayList<>();
        for (final long id : List.of(1L, 2L)) {
            rig.outcomes.put(rig.request(id, 100), () -> {
                asked.add(id);
                rig.raiseGeneration(Epoch.SITES);
                return Payment.FAILED;
            });
        }
        rig.run();

        assertThat(asked).containsExactly(1L);
        assertThat(rig.entries).hasSize(3);
    }

    @Test
    void shouldStopWhenTheSessionIsClosedOrThrows() {
        rig.refusal = TradingSession.CLOSED;
        rig.deposit(QUOTE, 1);
        assertThatThrownBy(rig::run)
            .hasMessageStartingWith("the wallet driver of channel 1 has stopped: session 301 is closed");
        assertThat(rig.driver.isSynchronised()).isFalse();

        rig.refusal = 0;
        rig.restart();
        rig.onSubmit = command -> {
            throw new IllegalStateException("broken");
        };
        assertThatThrownBy(rig::run).hasMessageEndingWith("stopped: java.lang.IllegalStateException: broken");
    }

    private static Receipt second() {
        return Receipt.deposit("2", Bytes32.parse("tx2"), MoneyRig.ALICE, QUOTE, 1);
    }

    private List<Integer> cyclesThatRaise(final LongSupplier counter, final int cycles) {
        final List<Integer> found = new ArrayList<>();
        for (int cycle = 0; cycle < cycles; cycle++) {
            final long before = counter.getAsLong();
            rig.cycle();
            if (counter.getAsLong() > before) {
                found.add(cycle);
            }
        }
        return found;
    }
}
