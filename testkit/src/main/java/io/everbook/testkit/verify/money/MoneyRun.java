package io.everbook.testkit.verify.money;

import com.google.gson.JsonObject;
import io.everbook.api.EverbookException;
import io.everbook.cli.support.ExitCode;
import io.everbook.cli.support.Report;
import io.everbook.testkit.process.DutyLoop;
import io.everbook.testkit.process.RigException;
import io.everbook.testkit.process.Workspace;
import org.agrona.CloseHelper;

import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.SplittableRandom;
import java.util.function.Consumer;

/** Keeps the customers active during a script, and then compares the exchange's books with the bank's. */
final class MoneyRun {
    final MoneyChecks checks = new MoneyChecks();
    final long seed;
    final Workspace workspace;

    private final long startNs = System.nanoTime();
    private final PrintWriter live;
    private volatile boolean isActive = true;

    MoneyRun(final long seed, final Path directory, final PrintWriter live) {
        this.seed = seed;
        this.workspace = new Workspace("verify", directory);
        this.live = live;
    }

    void execute(final Deployment deployment, final Consumer<List<Customer>> script) {
        try {
            progress("starting the sites and the wallet service in " + workspace.disk());
            deployment.start();
            play(deployment, script);
            compareBooks(deployment);
            reconcile(deployment);
        } catch (final EverbookException | IllegalStateException e) {
            checks.fail(RigException.violation(e));
        }
        deployment.unexpectedErrors().forEach(checks::fail);
    }

    int conclude(final Report report, final boolean keep) {
        checks.figures().forEach((name, value) -> report.line("  %-22s %s", name, value));
        return checks.conclude(report, workspace, keep);
    }

    private void play(final Deployment deployment, final Consumer<List<Customer>> script) {
        final SplittableRandom random = new SplittableRandom(seed);
        final List<Customer> customers =
            MoneyMarket.CUSTOMERS.stream().map(id -> new Customer(id, random.split(), deployment)).toList();
        final DutyLoop loop = new DutyLoop("customers",
            () -> customers.stream().mapToInt(customer -> customer.poll(isActive)).sum(),
            () -> CloseHelper.quietCloseAll(customers));
        try (loop) {
            loop.start();
            script.accept(customers);
            isActive = false;
            deployment.await("the last responses",
                () -> loop.call(() -> customers.stream().allMatch(Customer::isIdle)));
        } finally {
            if (loop.failure() != null) {
                checks.fail("the customers failed: " + loop.failure());
            }
        }
    }

    /** Uses the standby's journal, which has every record. */
    private void compareBooks(final Deployment deployment) {
        final ModelBank bank = deployment.bank();
        final long decided = Deployment.MEMBERS.stream().mapToLong(deployment::lastSequence).max().orElseThrow();
        try (ExchangeBooks books = deployment.books(Deployment.STANDBY)) {
            try {
                deployment.await("all deposits and withdrawals to end",
                    () -> books.update().sequence() >= decided && books.isSettled(bank));
            } finally {
                checks.figures().put("trades", books.tradesAfter(0));
                checks.checkPayouts(bank.payouts(), books.states());
                checks.checkBalances(bank, books.traded(), books.balances());
            }
        }
    }

    private void reconcile(final Deployment deployment) {
        final JsonObject sheet = deployment.everbook(Deployment.STANDBY, List.of("reconcile",
            workspace.site(Deployment.STANDBY).toString(), "--wallet-log", deployment.walletLog().toString(),
            "--holdings", deployment.bank().writeHoldings().toString()));
        final boolean isReconciled = sheet.get("exitCode").getAsInt() == ExitCode.DONE;
        checks.figures().put("reconciled", isReconciled);
        if (!isReconciled) {
            checks.fail("reconcile failed: " + sheet);
        }
    }

    void progress(final String line) {
        live.printf(Locale.ROOT, "%7.1f s  %s%n", (System.nanoTime() - startNs) / 1e9, line);
        live.flush();
    }
}
