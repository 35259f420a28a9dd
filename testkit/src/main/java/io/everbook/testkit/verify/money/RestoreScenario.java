package io.everbook.testkit.verify.money;

import com.google.gson.JsonObject;
import io.everbook.api.EverbookException;
import io.everbook.api.Reopen;
import io.everbook.cli.support.ExitCode;
import io.everbook.cli.support.Report;
import io.everbook.protocol.ChannelState;
import io.everbook.protocol.InstrumentState;
import io.everbook.site.generation.Generation;
import io.everbook.site.generation.SyncedFile;
import io.everbook.testkit.process.ChildProcess;
import io.everbook.testkit.process.Cleanup;
import io.everbook.testkit.process.Hosts;
import io.everbook.testkit.process.SiteProcess;
import io.everbook.testkit.process.Workspace;

import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.UUID;

/**
 * Implements {@code everbook verify --scenario all-sites-lost}. While customers deposit, trade and withdraw, the backup
 * stops, and every site is destroyed with its disk. The exchange is then restored as the manual describes.
 */
public final class RestoreScenario {
    /** The scenario's name on the command line. */
    public static final String NAME = "all-sites-lost";

    private static final String RESTORED = Deployment.MEMBERS.get(0);
    private static final int PAYMENTS_PER_STEP = 20;

    private final MoneyRun run;
    private final Workspace workspace;
    private final Deployment deployment;
    private final Map<String, Object> figures;
    private final Path target;

    /**
     * Prepares a run.
     *
     * @param seed the seed of the customers' actions.
     * @param directory the directory for the run's files, or null for a temporary one.
     * @param live receives a line for each step.
     */
    public RestoreScenario(final long seed, final Path directory, final PrintWriter live) {
        run = new MoneyRun(seed, directory, live);
        workspace = run.workspace;
        deployment = new Deployment(workspace, Hosts.LOOPBACK);
        figures = run.checks.figures();
        target = workspace.home("backup");
    }

    /**
     * Runs the scenario once.
     *
     * @param keep whether to keep the files of a valid run.
     * @return the exit code.
     */
    public int run(final boolean keep, final Report report) {
        try (Cleanup cleanup = new Cleanup(workspace); deployment) {
            cleanup.alsoClose(deployment);
            run.execute(deployment, this::play);
        }
        report.field("scenario", NAME).field("seed", run.seed).line("%s with seed %d", NAME, run.seed);
        return run.conclude(report, keep);
    }

    private void play(final List<Customer> customers) {
        final MarketState expected = MarketState.of(workspace, Deployment.STANDBY, backUp());
        run.progress("killed the backup at sequence " + expected.sequence() + "; starting a generation that it lacks");
        migrate();
        awaitBusiness(customers);
        destroy(expected.sequence());
        restore(expected);
        deployment.await("each client's loss", () -> customers.stream().noneMatch(each -> each.notices().isEmpty()));
        run.progress("the clients are back; growing to three members");
        migrate();
        deployment.send(MoneyMarket.OPERATOR, List.of(new Reopen().step(InstrumentState.CONTINUOUS, 0)));
        awaitBusiness(customers);
        figures.put("losses",
            customers.stream().flatMap(each -> each.notices().stream()).map(Customer.Notice::loss).toList());
        run.checks.check("lossesExact", customers.stream().allMatch(each -> each.notices().size() == 1
            && each.notices().stream().allMatch(notice -> notice.loss().commands() > 0
                && notice.loss().equals(expected.lossOf(each.account(), notice.lastCommand(), notice.lastEvent())))));
    }

    /** Returns the last sequence of the backup. */
    private long backUp() {
        final ChildProcess backup = deployment.startBackup(Deployment.STANDBY, target);
        awaitBusiness(List.of());
        final long traded = deployment.lastSequence(RESTORED);
        deployment.await("the backup to reach sequence " + traded, () -> backedUp() >= traded);
        backup.kill();
        return backedUp();
    }

    private long backedUp() {
        final JsonObject report =
            deployment.everbook(RESTORED, List.of("backup", "verify", "--from", target.toString()));
        return report.get("exitCode").getAsInt() == ExitCode.DONE ? report.get("lastSequence").getAsLong() : 0;
    }

    private void migrate() {
        final int before = generation();
        deployment.promote(RESTORED, () -> generation() > before, "--planned", "--site", RESTORED,
            "--members", String.join(",", Deployment.MEMBERS));
    }

    private int generation() {
        return Generation.read(workspace.site(RESTORED)).number();
    }

    private void destroy(final long kept) {
        deployment.rig().killSites();
        try (ExchangeBooks old = deployment.membersBooks()) {
            figures.put("generationLost", generation());
            figures.put("recordsLost", old.sequence() - kept);
            figures.put("tradesLost", old.tradesAfter(kept));
            figures.put("safeRecordsLost", old.safeSequence() - kept);
        }
        final String secret = "cluster.secret=" + UUID.randomUUID();
        for (final String site : Deployment.SITES) {
            Workspace.remove(workspace.home(site));
            Workspace.remove(workspace.shm().resolve(site));
            final Path file = workspace.configuration(site);
            SyncedFile.write(file, SyncedFile.read(file).replaceAll("cluster\\.secret=.*", secret));
        }
        run.progress("destroyed every site with its disk, and changed the cluster secret");
    }

    private void restore(final MarketState expected) {
        final JsonObject report = deployment.everbook(RESTORED,
            List.of("restore", "--config", workspace.configuration(RESTORED).toString(), "--from", target.toString()));
        if (report.get("exitCode").getAsInt() != ExitCode.DONE) {
            throw new EverbookException("restore failed: " + report);
        }
        final MarketState restored = MarketState.of(workspace, RESTORED, Long.MAX_VALUE);
        figures.put("generation", generation());
        figures.put("lastSequence", restored.sequence());
        figures.put("orders", restored.orders().size());
        run.checks.check("booksEqual", restored.orders().equals(expected.orders()));
        run.checks.check("balancesEqual", restored.balances().equals(expected.balances()));
        run.checks.check("stateEqual", restored.equals(expected)
            && report.get("stateHash").getAsString().equals(Long.toHexString(expected.fullHash())));
        run.progress("restored " + RESTORED + "; starting it, and the other sites on empty disks");
        final SiteProcess first = deployment.rig().site(RESTORED);
        final Path output = workspace.logs().resolve(RESTORED + ".out");
        first.start();
        deployment.await("the restored site to wait for the others",
            () -> SyncedFile.read(output).contains("confirmation from " + Deployment.STANDBY + ","));
        final List<SiteProcess> sites = deployment.rig().sites();
        sites.stream().filter(site -> site != first).forEach(SiteProcess::start);
        deployment.await("all sites to catch up", () -> sites.stream().allMatch(site -> site.state().ready()));
        final MarketState started = MarketState.of(workspace, Deployment.STANDBY, expected.sequence() + 1);
        run.checks.check("instrumentsHalted", started.isHalted());
        run.checks.check("channelsClosed", started.channel() == ChannelState.CLOSED);
    }

    /** Waits for new trades and payments, and for a new acknowledgement to each of those customers. */
    private void awaitBusiness(final List<Customer> customers) {
        final int payments = deployment.bank().payoutCount() + PAYMENTS_PER_STEP;
        try (ExchangeBooks books = deployment.membersBooks()) {
            final long start = books.sequence();
            deployment.await("trades and payments", () -> books.update().tradesAfter(start) > 0
                && deployment.bank().payoutCount() >= payments
                && customers.stream().allMatch(each -> each.acknowledgedSequence() > start));
        }
    }
}
