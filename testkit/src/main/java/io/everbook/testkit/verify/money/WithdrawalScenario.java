package io.everbook.testkit.verify.money;

import io.everbook.cli.support.Report;
import io.everbook.testkit.fault.network.VirtualNetwork;
import io.everbook.testkit.process.Cleanup;
import io.everbook.testkit.process.CpuShares;
import io.everbook.testkit.verify.client.ClientHost;

import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Implements {@code everbook verify --scenario withdrawals}. Customers deposit, trade and withdraw through several
 * promotions that lose records. The exchange's books must then agree with the bank's to the unit. It requires root.
 */
public final class WithdrawalScenario {
    /** The scenario's name on the command line. */
    public static final String NAME = "withdrawals";

    private final List<Map<String, Long>> rounds = new ArrayList<>();
    private final long seed;
    private final MoneyRun run;

    /**
     * Prepares a run.
     *
     * @param seed the seed of the customers' actions.
     * @param directory the directory for the run's files, or null for a temporary one.
     * @param live receives a line for each step.
     */
    public WithdrawalScenario(final long seed, final Path directory, final PrintWriter live) {
        this.seed = seed;
        run = new MoneyRun(seed, directory, live);
    }

    /**
     * Runs the scenario once.
     *
     * @param promotions the number of rounds, each of which has one promotion.
     * @param keep whether to keep the files of a valid run.
     * @return the exit code.
     */
    public int run(final int promotions, final boolean keep, final Report report) {
        try (Cleanup cleanup = new Cleanup(run.workspace);
            CpuShares shares = new CpuShares();
            VirtualNetwork network = VirtualNetwork.create(
                Stream.concat(Deployment.SITES.stream(), Stream.of(ClientHost.NAME)).toList(), seed);
            Deployment deployment = new Deployment(run.workspace, shares.on(network))) {
            shares.join(ClientHost.NAME);
            cleanup.alsoClose(shares);
            cleanup.alsoClose(network);
            cleanup.alsoClose(deployment);
            network.faults().bypassSoundLinks();
            run.execute(deployment, customers -> {
                for (int round = 1; round <= promotions; round++) {
                    rounds.add(new PromotionRound(
                        round, deployment, run.workspace, network.faults(), run.checks, run::progress).play());
                }
            });
        }
        report.field("scenario", NAME).field("seed", seed).field("promotions", rounds.size()).field("rounds", rounds);
        report.line("%s with seed %d, promotions: %d", NAME, seed, rounds.size());
        return run.conclude(report, keep);
    }
}
