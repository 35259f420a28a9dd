package io.everbook.testkit.verify.money;

import io.everbook.api.EverbookException;
import io.everbook.api.NewOrder;
import io.everbook.api.RequestWithdrawal;
import io.everbook.api.Withdrawal;
import io.everbook.cli.support.Report;
import io.everbook.protocol.Side;
import io.everbook.testkit.process.Cleanup;
import io.everbook.testkit.process.Hosts;
import io.everbook.testkit.process.RigException;
import io.everbook.testkit.process.Waiting;
import io.everbook.testkit.process.Workspace;

import java.nio.file.Path;
import java.util.List;
import java.util.UUID;

/**
 * Implements {@code everbook demo --withdrawal}. One withdrawal waits while the standby is down and trading continues,
 * and is paid when the standby returns. It runs on the loopback interface.
 */
public final class WithdrawalDemo {
    private static final int BUYER = MoneyMarket.CUSTOMERS.get(0);
    private static final int SELLER = MoneyMarket.CUSTOMERS.get(1);
    private static final long DEPOSIT = 1_000;
    private static final Withdrawal WITHDRAWAL = new Withdrawal(
        new UUID(BUYER, 1), BUYER, MoneyMarket.QUOTE, 250, 0, MoneyMarket.CHANNEL, ModelBank.OPEN_ACCOUNT);

    private final MoneyChecks checks = new MoneyChecks();
    private final long startNs = System.nanoTime();
    private final Workspace workspace;
    private final Report report;

    /**
     * Prepares the demo.
     *
     * @param directory the directory for the run's files, or null for a temporary one.
     * @param report receives the steps and the result.
     */
    public WithdrawalDemo(final Path directory, final Report report) {
        this.workspace = new Workspace("demo", directory);
        this.report = report;
    }

    /**
     * Runs the demo once.
     *
     * @param waitMs how long the standby stays down after the trade.
     * @param keep whether to keep the files of a valid run.
     * @return the exit code.
     */
    public int run(final long waitMs, final boolean keep) {
        try (Cleanup cleanup = new Cleanup(workspace);
            Deployment deployment = new Deployment(workspace, Hosts.LOOPBACK)) {
            cleanup.alsoClose(deployment);
            step("starting three members, a standby and a wallet service");
            deployment.start();
            try (ExchangeBooks books = deployment.membersBooks()) {
                deposit(deployment, books);
                withdrawWithoutStandby(deployment, books, waitMs);
                restartStandby(deployment, books);
            } catch (final EverbookException e) {
                checks.fail(RigException.violation(e));
            }
            deployment.unexpectedErrors().forEach(checks::fail);
        }
        return checks.conclude(report, workspace, keep);
    }

    private void deposit(final Deployment deployment, final ExchangeBooks books) {
        deployment.bank().deposit(BUYER, MoneyMarket.QUOTE, DEPOSIT);
        deployment.bank().deposit(SELLER, MoneyMarket.BASE, 1);
        deployment.await("the deposits", () -> books.update().isSettled(deployment.bank()));
        step("Alice has deposited %,d dollars, and Bob one coin", DEPOSIT);
    }

    private void withdrawWithoutStandby(final Deployment deployment, final ExchangeBooks books, final long waitMs) {
        deployment.rig().site(Deployment.STANDBY).kill();
        final long standbySequence = deployment.lastSequence(Deployment.STANDBY);
        step("killed the standby, whose journal ends at sequence %d", standbySequence);
        deployment.send(BUYER, List.of(new RequestWithdrawal().terms(WITHDRAWAL), order(Side.BUY)));
        deployment.await("the commit", () -> !books.update().commits().isEmpty());
        final long commit = books.commits().get(WITHDRAWAL.requestId());
        step("Alice withdraws %d dollars: COMMITTED at sequence %d, which a promotion would lose",
            WITHDRAWAL.amount(), commit);
        deployment.send(SELLER, List.of(order(Side.SELL)));
        deployment.await("the trade", () -> books.update().tradesAfter(commit) > 0);
        step("trading does not wait: Alice has bought Bob's coin");
        Waiting.holds(() -> deployment.bank().payoutCount() > 0, waitMs);
        checks.checkCut(deployment.bank().payouts(), books.update().commits(), standbySequence);
        step("the withdrawal is %s, and the safe mark is at %d; payments by the bank: %d",
            state(books), books.safeSequence(), deployment.bank().payoutCount());
        report.field("standbySequence", standbySequence).field("commitSequence", commit)
            .field("stateWithoutStandby", state(books));
    }

    private void restartStandby(final Deployment deployment, final ExchangeBooks books) {
        final ModelBank bank = deployment.bank();
        step("restarting the standby");
        deployment.rig().site(Deployment.STANDBY).start();
        deployment.await("the payment", () -> books.update().isSettled(bank));
        step("the withdrawal is %s, and the safe mark is at %d; payments by the bank: %d",
            state(books), books.safeSequence(), bank.payoutCount());
        report.field("safeSequence", books.safeSequence()).field("state", state(books));
        checks.checkPayouts(bank.payouts(), books.states());
        checks.checkBalances(bank, books.traded(), books.balances());
        if (checks.failures().isEmpty()) {
            step("the books of the exchange and the bank agree");
        }
    }

    private static String state(final ExchangeBooks books) {
        return books.states().get(WITHDRAWAL.requestId()).name();
    }

    private static NewOrder order(final Side side) {
        return new NewOrder().instrument(MoneyMarket.INSTRUMENT).clientOrderId(0, 1).side(side).limit(100).quantity(1);
    }

    private void step(final String format, final Object... values) {
        report.line("%5.1f s  %s", (System.nanoTime() - startNs) / 1e9, String.format(format, values));
    }
}
