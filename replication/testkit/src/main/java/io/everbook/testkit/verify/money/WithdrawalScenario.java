package io.everbook.testkit.verify.money;

import com.google.gson.JsonObject;
import io.everbook.api.EverbookException;
import io.everbook.cli.support.ExitCode;
import io.everbook.cli.support.Report;
import io.everbook.testkit.fault.network.LinkFaults;
import io.everbook.testkit.fault.network.VirtualNetwork;
import io.everbook.testkit.process.Cleanup;
import io.everbook.testkit.process.CpuShares;
import io.everbook.testkit.process.DutyLoop;
import io.everbook.testkit.process.Workspace;
import io.everbook.testkit.verify.client.ClientHost;
import org.agrona.CloseHelper;

import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.stream.Stream;

/**
 * Implements {@code everbook verify --scenario withdrawals}. Customers deposit, trade and withdraw through several
 * promotions that lose records. The exchange's books must then agree with the bank's to the unit. It requires root.
 */
public final class WithdrawalScenario {
    /** The scenario's name on the command line. */
    public static final String NAME = "withdrawals";

    private final MoneyChecks checks = new MoneyChecks();
    private final List<Map<String, Long>> rounds = new ArrayList<>();
    private final long startNs = System.nanoTime();
    private final long seed;
    private final Workspace workspace;
    private final PrintWriter live;
    private volatile boolean isActive = true;

    /**
     * Prepares a run.
     *
     * @param seed the seed of the customers' actions.
     * @param directory the directory for the run's files, or null for a temporary one.
     * @param live receives a line for each step.
     */
    public WithdrawalScenario(final long seed, final Path directory, final PrintWriter live) {
        this.seed = seed;
        this.workspace = new Workspace("verify", directory);
        this.live = live;
    }

    /**
     * Runs the scenario once.
     *
     * @param promotions the number of rounds, each of which has one promotion.
     * @param keep whether to keep the files of a valid run.
     * @param report receives the result.
     * @return the exit code.
     */
    public int run(final int promotions, final boolean keep, final Report report) {
        try (Cleanup cleanup = new Cleanup(workspace);
            CpuShares shares = new CpuShares();
            VirtualNetwork network = VirtualNetwork.create(
                Stream.concat(Deployment.SITES.stream(), Stream.of(ClientHost.NAME)).toList(), seed);
            Deployment deployment = new Deployment(workspace, shares.on(network))) {
            shares.join(ClientHost.NAME);
            cleanup.alsoClose(shares);
            cleanup.alsoClose(network);
            cleanup.alsoClose(deployment);
            network.faults().bypassSoundLinks();
            try {
                progress("starting the sites and the wallet service in " + workspace.disk());
                deployment.start();
                play(deployment, network.faults(), promotions);
                compareBooks(deployment);
                reconcile(deployment);
            } catch (final EverbookException | IllegalStateException e) {
                checks.fail("the run was aborted: " + e.getMessage());
            }
            deployment.unexpectedErrors().forEach(checks::fail);
        }
        report.field("scenario", NAME).field("seed", seed).field("promotions", rounds.size()).field("rounds", rounds);
        report.line("%s with seed %d, promotions: %d", NAME, seed, rounds.size());
        checks.figures().forEach((name, value) -> report.line("  %-22s %s", name, value));
        return checks.conclude(report, workspace, keep);
    }

    private void play(final Deployment deployment, final LinkFaults links, final int promotions) {
        final SplittableRandom random = new SplittableRandom(seed);
        final List<Customer> customers =
            MoneyMarket.CUSTOMERS.stream().map(id -> new Customer(id, random.split(), deployment)).toList();
        final DutyLoop loop = new DutyLoop("customers",
            () -> customers.stream().mapToInt(customer -> customer.poll(isActive)).sum(),
            () -> CloseHelper.quietCloseAll(customers));
        try (loop) {
            loop.start();
            for (int round = 1; round <= promotions; round++) {
                rounds.add(new PromotionRound(round, deployment, workspace, links, checks, this::progress).play());
            }
            isActive = false;
            deployment.await("the last responses",
                () -> loop.call(() -> customers.stream().allMatch(Customer::isIdle)));
        } finally {
            if (loop.failure() != null) {
                checks.fail("the customers failed: " + loop.failure());
            }
        }
    }

    /** Uses the standby's journal, the only one that was never replaced. */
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

    private void progress(final String line) {
        live.printf(Locale.ROOT, "%7.1f s  %s%n", (System.nanoTime() - startNs) / 1e9, line);
        live.flush();
    }
}
