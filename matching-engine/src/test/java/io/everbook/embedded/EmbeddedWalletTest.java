package io.everbook.embedded;

import io.everbook.api.Bytes32;
import io.everbook.api.DefineAccount;
import io.everbook.api.DefineAsset;
import io.everbook.api.DefineChannel;
import io.everbook.api.DefineSession;
import io.everbook.api.Durability;
import io.everbook.api.EventListener;
import io.everbook.api.RequestWithdrawal;
import io.everbook.api.TradingSession;
import io.everbook.api.Withdrawal;
import io.everbook.api.wallet.FileWalletLog;
import io.everbook.api.wallet.Payment;
import io.everbook.api.wallet.Receipt;
import io.everbook.api.wallet.Wallet;
import io.everbook.api.wallet.WalletDriver;
import io.everbook.api.wallet.WalletLog;
import io.everbook.engine.EngineConfig;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

class EmbeddedWalletTest implements Wallet {
    private final List<Receipt> source = new ArrayList<>();
    private final List<Long> payments = new ArrayList<>();
    private final List<String> errors = new ArrayList<>();
    private long nowNs;

    @TempDir
    private Path directory;

    @ParameterizedTest
    @ValueSource(strings = {"PROCESS", "DISK"})
    void shouldWaitForItsChannelAndHandOverToASecondInstance(final Durability durability) {
        try (EmbeddedExchange exchange = EmbeddedExchange.open(EmbeddedConfig.builder()
                .directory(directory.resolve("exchange")).durability(durability)
                .engine(EngineConfig.builder().spotRisk().logicVersion(7).maxOrders(64).conclude()).conclude());
            FileWalletLog log = FileWalletLog.open(directory.resolve("wallet.log"), 1)) {
            final TradingSession operator = exchange.logon(1, new EventListener() { });
            operator.submit(new DefineAsset().asset(1).decimals(2));
            operator.submit(new DefineAccount().account(5).participant(1));
            operator.submit(new DefineSession().newSession(2).participant(1).trader(false).custody(true));
            source.add(Receipt.deposit("1", Bytes32.parse("tx1"), 5, 1, 1_000));
            final Runnable first = start(exchange, log);
            first.run();
            assertThat(errors)
                .containsOnly("channel 1 will resynchronise: the exchange rejected QueryChannel with UNKNOWN_CHANNEL");

            operator.submit(new DefineChannel().channel(1).custodySession(2));
            first.run();
            operator.submit(new RequestWithdrawal().terms(
                new Withdrawal(new UUID(0, 1), 5, 1, 100, 1, 1, Bytes32.parse("address"))));
            first.run();
            assertThat(exchange.balance(5, 1)).isEqualTo(899);

            final Runnable second = start(exchange, log);
            second.run();
            source.add(Receipt.deposit("2", Bytes32.parse("tx2"), 5, 1, 50));
            assertThatThrownBy(first::run).hasMessageContaining("session 2 is closed");
            second.run();
            assertThat(exchange.balance(5, 1)).isEqualTo(949);
            assertThat(payments).containsExactly(2L);
        }
    }

    /** Logs a new driver on with a replay of all events, and returns a task that runs it for a while. */
    private Runnable start(final EmbeddedExchange exchange, final WalletLog log) {
        final WalletDriver driver = new WalletDriver(log, this, error -> errors.add(error.getMessage())).intervalNs(1);
        final TradingSession session = exchange.logon(2, 0, driver);
        return () -> {
            for (int i = 0; i < 100; i++) {
                driver.poll(session, nowNs++);
                exchange.commit();
            }
        };
    }

    /** Ignores the cursor, so that every deposit is reported many times. */
    @Override
    public List<Receipt> nextDeposits(final String cursor) {
        return source;
    }

    @Override
    public Payment pay(final long claim, final Withdrawal withdrawal) {
        payments.add(claim);
        return Payment.paid(Bytes32.ZERO);
    }
}
