package io.everbook.embedded;

import io.everbook.api.Bytes32;
import io.everbook.api.CancelWithdrawal;
import io.everbook.api.CommitWithdrawal;
import io.everbook.api.DefineAccount;
import io.everbook.api.DefineAsset;
import io.everbook.api.DefineChannel;
import io.everbook.api.DefineParticipant;
import io.everbook.api.DefineSession;
import io.everbook.api.Deposit;
import io.everbook.api.Durability;
import io.everbook.api.EventListener;
import io.everbook.api.RequestWithdrawal;
import io.everbook.api.ResumeChannel;
import io.everbook.api.SetSafety;
import io.everbook.api.TradingSession;
import io.everbook.api.Withdrawal;
import io.everbook.engine.EngineConfig;
import io.everbook.engine.Genesis;
import io.everbook.journal.JournalCopy;
import io.everbook.journal.JournalCut;
import io.everbook.protocol.WithdrawalState;
import io.everbook.protocol.WithdrawalUpdatedDecoder;
import io.everbook.testing.Suite;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.TimeUnit;

import static org.assertj.core.api.Assertions.assertThat;

class EmbeddedSafeMarkTest implements EventListener {
    private static final int WALLET = 2;
    private static final Withdrawal TERMS = new Withdrawal(new UUID(0, 1), 5, 1, 60, 0, 1, Bytes32.parse("address"));

    @TempDir
    Path directory;

    private final List<WithdrawalState> states = new ArrayList<>();
    private long nowNs = TimeUnit.DAYS.toNanos(20_000);
    private long syncedAtRelease;

    @Override
    public void onWithdrawalUpdated(final WithdrawalUpdatedDecoder event) {
        states.add(event.state());
        if (event.state() == WithdrawalState.RELEASED && syncedAtRelease == 0) {
            syncedAtRelease = JournalCopy.syncedSequence(directory.resolve("live/journal"), directory.resolve("at"));
        }
    }

    /** The worst power cut leaves only what was synced when the wallet service saw the release. */
    @ParameterizedTest
    @CsvSource({"PROCESS, false", "PROCESS, true", "DISK, false"})
    @Tag(Suite.MEDIUM)
    void shouldKeepAReleasedWithdrawalThroughAPowerCut(final Durability durability, final boolean commits) {
        try (EmbeddedExchange exchange = EmbeddedExchange.open(config("live").durability(durability).conclude())) {
            request(exchange).submit(new CommitWithdrawal().terms(TERMS));
            assertThat(exchange.money().safeSequence()).isZero();
            if (commits) {
                exchange.commit();
            } else {
                pollUntilSafe(exchange);
            }
            assertThat(states).endsWith(WithdrawalState.COMMITTED, WithdrawalState.RELEASED);
            assertThat(exchange.poll()).isZero();
        }
        JournalCut.copy(directory.resolve("live/journal"), syncedAtRelease, directory.resolve("cut/journal"));

        try (EmbeddedExchange exchange = EmbeddedExchange.open(config("cut").conclude())) {
            assertThat(exchange.money().held(TERMS.account(), TERMS.asset())).isEqualTo(TERMS.amount());
            exchange.commit();
            assertThat(exchange.money().withdrawals(WithdrawalState.RELEASED)).isOne();
        }
    }

    @Test
    void shouldMarkPeriodicallyWhileThereAreNewRecords() {
        final long intervalNs = TimeUnit.SECONDS.toNanos(1);
        try (EmbeddedExchange exchange = EmbeddedExchange.open(config("live").conclude())) {
            final TradingSession operator = exchange.logon(Genesis.OPERATOR_SESSION, this);
            operator.submit(new SetSafety().intervalNs(intervalNs));
            pollUntilSafe(exchange);
            operator.submit(new DefineParticipant().participant(2));
            final long last = exchange.sequence();
            exchange.commit();
            assertThat(exchange.sequence()).isEqualTo(last);

            nowNs += intervalNs;
            pollUntilSafe(exchange);
            nowNs += intervalNs;
            exchange.commit();

            assertThat(exchange.sequence()).isEqualTo(last + 1);
        }
    }

    @Test
    void shouldLetWithdrawalsBeStoppedButNotCommittedWhileSpaceIsShort() {
        try (EmbeddedExchange exchange = EmbeddedExchange.open(config("live").conclude())) {
            request(exchange);
        }
        try (EmbeddedExchange exchange = EmbeddedExchange.open(
            config("live").freeSpaceFloor(1_000).cancelReserve(500).freeSpace(() -> 1_200).conclude())) {
            final TradingSession wallet = exchange.logon(WALLET, this);

            assertThat(wallet.submit(new CommitWithdrawal().terms(TERMS))).isEqualTo(TradingSession.NO_SPACE);
            wallet.submit(new CancelWithdrawal().account(TERMS.account()).requestId(TERMS.requestId()));
            assertThat(states).endsWith(WithdrawalState.CANCELLED);
        }
    }

    private TradingSession request(final EmbeddedExchange exchange) {
        final TradingSession operator = exchange.logon(Genesis.OPERATOR_SESSION, new EventListener() { });
        operator.submit(new DefineAsset().asset(TERMS.asset()));
        operator.submit(new DefineAccount().account(TERMS.account()).participant(1));
        operator.submit(new DefineSession().newSession(WALLET).participant(1).trader(false).custody(true));
        operator.submit(new DefineChannel().channel(1).custodySession(WALLET));
        final TradingSession wallet = exchange.logon(WALLET, this);
        wallet.submit(new ResumeChannel().channel(1));
        wallet.submit(new Deposit().channel(1).entry(1).account(TERMS.account()).asset(TERMS.asset()).amount(100));
        operator.submit(new RequestWithdrawal().terms(TERMS));
        return wallet;
    }

    private static void pollUntilSafe(final EmbeddedExchange exchange) {
        final long last = exchange.sequence();
        final long deadlineNs = System.nanoTime() + TimeUnit.MINUTES.toNanos(1);
        while (exchange.money().safeSequence() < last) {
            assertThat(System.nanoTime() - deadlineNs).as("nanoseconds beyond the deadline").isNegative();
            exchange.poll();
            Thread.yield();
        }
    }

    private EmbeddedConfig.Builder config(final String name) {
        return EmbeddedConfig.builder().directory(directory.resolve(name)).clock(() -> nowNs)
            .engine(EngineConfig.builder().spotRisk().logicVersion(7).maxOrders(64).conclude());
    }
}
