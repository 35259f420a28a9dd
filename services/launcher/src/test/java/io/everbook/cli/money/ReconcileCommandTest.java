package io.everbook.cli.money;

import com.google.gson.JsonObject;
import io.everbook.api.AdjustBalance;
import io.everbook.api.Balances;
import io.everbook.api.Bytes32;
import io.everbook.api.ClaimWithdrawal;
import io.everbook.api.CommitWithdrawal;
import io.everbook.api.PolicyProvider;
import io.everbook.api.PolicyProviders;
import io.everbook.api.RequestWithdrawal;
import io.everbook.api.ReverseDeposit;
import io.everbook.api.RiskOrder;
import io.everbook.api.RiskPolicy;
import io.everbook.api.SettleWithdrawal;
import io.everbook.api.Transfer;
import io.everbook.api.wallet.FileWalletLog;
import io.everbook.api.wallet.Receipt;
import io.everbook.api.wallet.WalletEntry;
import io.everbook.engine.EngineConfig;
import io.everbook.protocol.Reason;
import io.everbook.testing.Suite;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import java.util.function.Function;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;

import static io.everbook.cli.money.Books.deposit;
import static io.everbook.cli.money.Books.terms;
import static org.assertj.core.api.Assertions.assertThat;

class ReconcileCommandTest {
    @TempDir
    private Path directory;

    @Test
    @Tag(Suite.MEDIUM)
    void shouldShowEveryPartOfTheSheetAndNetNoDebt() {
        try (Books books = new Books(directory)) {
            books.wallet(deposit(1, 5, 10_000), deposit(2, 6, 300), deposit(3, 99, 40), deposit(4, 5, 8).asset(9));
            books.operator(new AdjustBalance().account(5).asset(1).deposit(2_000),
                new Transfer().requestId(new UUID(0, 1)).fromAccount(6).toAccount(5).asset(1).amount(300),
                new RequestWithdrawal().terms(terms(1, 100)), new RequestWithdrawal().terms(terms(2, 200)));
            books.snapshot();
            books.wallet(new CommitWithdrawal().terms(terms(2, 200)),
                new ReverseDeposit().channel(1).entry(5).deposit(2).account(6).asset(1).amount(300),
                new ClaimWithdrawal().entry(6).terms(terms(3, 500)),
                new SettleWithdrawal().channel(1).entry(7).claim(6).paid(true),
                new ClaimWithdrawal().entry(8).terms(terms(4, 20_000)));

            assertThat(books.run("reconcile")).endsWith("""
                Balances
                asset positive negative fees suspense inflow corrections outstanding difference
                1 117.99 -3.00 0.01 0.40 95.40 20.00 115.40 0.00
                9 0 0 0 0 0 0 0 0

                Open withdrawals, with their fees
                asset held committed released claimed refunds
                1 1.01 0.00 2.01 200.01 0.00
                9 0 0 0 0 8

                Channels
                channel state lastEntry restated
                1 OPEN 8 2

                Inflow by channel
                channel asset inflow
                1 1 95.40

                Accounts in debt
                account asset balance held
                5 1 117.99 203.03
                6 1 -3.00 0.00

                The books add up.
                exit 0""");
            final JsonObject json = books.json("reconcile --max-debts 1");
            assertThat(json.get("debtCount").getAsInt()).isEqualTo(2);
            assertThat(json.get("debts"))
                .hasToString("[{\"account\":5,\"asset\":1,\"balance\":\"117.99\",\"held\":\"203.03\"}]");
        }
    }

    @Test
    void shouldFailIfAPolicyHasCreatedMoney() throws IOException {
        try (JarOutputStream jar = new JarOutputStream(Files.newOutputStream(directory.resolve("leak.jar")))) {
            jar.putNextEntry(new JarEntry("META-INF/services/" + PolicyProvider.class.getName()));
            jar.write(LeakProvider.class.getName().getBytes(StandardCharsets.UTF_8));
        }
        System.setProperty(PolicyProviders.DIRECTORY_PROPERTY, directory.toString());
        try (Books books = new Books(directory.resolve("exchange"), EngineConfig.builder().risk("LEAK", Leak::new))) {
            final long before = books.wallet(deposit(1, 5, 100));
            books.trade();

            assertThat(books.run("reconcile --at " + before)).endsWith("exit 0");
            assertThat(books.run("reconcile"))
                .endsWith("asset 1: the balances sum to 1.02, but 1.00 is outstanding\nexit 1");
        } finally {
            System.clearProperty(PolicyProviders.DIRECTORY_PROPERTY);
        }
    }

    @Test
    void shouldExplainHoldingsByTheEntriesThatOnlyOneSideHas() throws IOException {
        final Path file = directory.resolve("wallet.log");
        final String withLog = " --wallet-log " + file;
        try (Books books = new Books(directory.resolve("exchange")); FileWalletLog log = FileWalletLog.open(file, 1)) {
            books.wallet(deposit(1, 5, 10_000).reference(Bytes32.parse("a")),
                deposit(2, 5, 8).asset(9).reference(Bytes32.parse("b")));
            books.operator(new RequestWithdrawal().terms(terms(1, 100)));
            books.wallet(new CommitWithdrawal().terms(terms(1, 100)));
            assertThat(books.run("reconcile" + withLog))
                .endsWith("log ends at entry 0, but the exchange has applied entry 2\nexit 1");

            final Receipt first = Receipt.deposit("1", Bytes32.parse("a"), 5, 1, 10_000);
            List.of(first, Receipt.deposit("2", Bytes32.parse("b"), 5, 9, 8), new WalletEntry.Claim(terms(1, 100)),
                new WalletEntry.Settlement(3, true, Bytes32.ZERO), Receipt.deposit("3", Bytes32.parse("c"), 6, 1, 700),
                first.reversal("4")).forEach(entry -> log.append(log.lastEntry() + 1, 0, entry));

            assertThat(books.run(holdings("1,1,2\n0,1,4\n1,9,8") + withLog)).endsWith("""
                channel only entry kind account asset amount reference
                1 wallet 3 CLAIM 5 1 1.00 00000000-0000-0000-0000-000000000001
                1 wallet 4 PAID 5 1 1.00 00000000-0000-0000-0000-000000000001
                1 wallet 5 DEPOSIT 6 1 7.00 c
                1 wallet 6 REVERSAL 5 1 100.00 a
                1 exchange - RELEASE 5 9 8 00000000-0000-0001-0000-000000000002

                Holdings
                asset holdings outstanding refunds unmatched difference
                1 6.00 100.00 0.00 -94.00 0.00
                9 8 0 8 0 0

                The books add up.
                exit 0""");
            assertThat(books.run(holdings("1,1,100,1") + withLog)).contains("1 exchange 2 DEPOSIT", "exit 0");
            assertThat(books.run(holdings("1,1,99.99\n1,9,8")))
                .endsWith("the holdings are 99.99, but the books require 100.00\nexit 1");
            assertThat(books.run(holdings("1,1,100,4"))).contains("only the wallet has entries 3 to 4", "exit 1");
            assertThat(books.run("reconcile" + withLog + withLog)).contains("at most one log", "exit 2");
        }
    }

    @Test
    @Tag(Suite.MEDIUM)
    void shouldFailForAnotherLogWithTheSameLengthTotalAndLastEntry() throws IOException {
        final Path file = directory.resolve("wallet.log");
        try (Books books = new Books(directory.resolve("exchange")); FileWalletLog log = FileWalletLog.open(file, 1)) {
            for (int entry = 1; entry <= 3; entry++) {
                final Bytes32 reference = Bytes32.parse("tx" + entry);
                books.wallet(deposit(entry, 5, 100).reference(reference));
                log.append(entry, 0, Receipt.deposit("" + entry, reference, entry == 1 ? 6 : 5, 1, 100));
            }

            assertThat(books.run(holdings("1,1,3") + " --wallet-log " + file)).endsWith("""
                The books do not add up:
                channel 1: entry 1 of the wallet's log differs from the one that the exchange has applied; \
                pass the log that belongs to this exchange
                exit 1""");
        }
    }

    @Test
    @Tag(Suite.MEDIUM)
    void shouldReadAmountsExactlyOrNameTheCell() throws IOException {
        try (Books books = new Books(directory.resolve("exchange"))) {
            books.wallet(deposit(1, 5, 123_450));

            for (final String amount
                : List.of("1234.500", "1,234.50", "1.234,5", "1 234,50", "1.2345E+3", "12345e-1")) {
                assertThat(books.run(holdings("1,1,\"" + amount + '"'))).endsWith("exit 0");
            }
            for (final String amount : List.of("1,230", "1.230", "1234.501", "1.2E+11", "1E-08", "1.234.5",
                "-", "")) {
                assertThat(books.run(holdings("1,1,\"" + amount + '"'))).contains("line 2, column amount", "exit 2");
            }
            assertThat(books.run(holdings("2,1,1"))).contains("line 2, column channel", "exit 2");
            assertThat(books.run(holdings("1,1,617.24\n1,1,617.24\n0,1,1E-02\n0,1,1E-02"))).endsWith("exit 0");
            assertThat(books.run(holdings("0,1,1,234"))).contains("line 2, column entry", "exit 2");
            for (final String end : List.of("amount\n1,1,1,234.50", "amount,\n1,1,1,5", "amount,note\n1,1,1,234,")) {
                assertThat(books.run("reconcile --holdings "
                    + Files.writeString(directory.resolve("holdings.csv"), "channel,asset," + end)))
                    .contains("line 2, column 4: the row has more fields than the header", "exit 2");
            }
            assertThat(books.run(holdings("1,1,1,1\n1,2,1,2"))).contains("line 3, column entry", "exit 2");
        }
    }

    private String holdings(final String rows) throws IOException {
        return "reconcile --holdings "
            + Files.writeString(directory.resolve("holdings.csv"), "channel,asset,amount,entry\n" + rows);
    }

    /** Offers the faulty policy as a plug-in. */
    public static final class LeakProvider implements PolicyProvider {
        @Override
        public String name() {
            return "LEAK";
        }

        @Override
        public Function<Balances, RiskPolicy> risk() {
            return Leak::new;
        }
    }

    /** Credits each side of a trade with a unit that it takes from nobody. */
    private record Leak(Balances balances) implements RiskPolicy {
        @Override
        public Reason judge(final RiskOrder order) {
            return Reason.NONE;
        }

        @Override
        public int reservedAsset(final RiskOrder order) {
            return 1;
        }

        @Override
        public long reserve(final RiskOrder order) {
            return 0;
        }

        @Override
        public void settle(final RiskOrder order, final long price, final long quantity) {
            balances.add(order.account(), 1, 1);
        }
    }
}
