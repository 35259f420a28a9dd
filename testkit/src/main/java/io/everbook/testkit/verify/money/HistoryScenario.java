package io.everbook.testkit.verify.money;

import com.google.gson.JsonObject;
import io.everbook.api.EverbookException;
import io.everbook.api.Reopen;
import io.everbook.cli.support.Report;
import io.everbook.protocol.InstrumentState;
import io.everbook.testing.Postgres;
import io.everbook.testkit.process.Cleanup;
import io.everbook.testkit.process.HistoryProcess;
import io.everbook.testkit.process.Hosts;
import io.everbook.testkit.process.ReaderKey;
import io.everbook.testkit.process.RunComponents;
import io.everbook.testkit.process.SiteProcess;
import io.everbook.testkit.process.Workspace;
import org.agrona.CloseHelper;

import java.io.PrintWriter;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;

/**
 * Implements {@code everbook verify --scenario history}. While customers deposit, trade and withdraw, the history
 * writer, PostgreSQL and the leader are killed in turn. A promotion then loses records that the database has stored.
 * The tables must equal the journal after each fault. Finally, retention moves the old partitions to the archive.
 */
public final class HistoryScenario {
    /** The scenario's name on the command line. */
    public static final String NAME = "history";

    private static final int TRADES_PER_STEP = 200;
    private static final int PARTITION_RECORDS = 5_000;
    private static final String PARTITIONS = "history.partitionRecords=" + PARTITION_RECORDS;

    private final MoneyRun run;
    private final Workspace workspace;
    private final Deployment deployment;
    private HistoryProcess writer;
    private HistoryGateway gateway;
    private int losses;

    /**
     * Prepares a run.
     *
     * @param seed the seed of the customers' actions.
     * @param directory the directory for the run's files, or null for a temporary one.
     * @param live receives the progress.
     */
    public HistoryScenario(final long seed, final Path directory, final PrintWriter live) {
        if (!Postgres.isInstalled()) {
            throw new EverbookException("the scenario history needs PostgreSQL: install the package postgresql");
        }
        run = new MoneyRun(seed, directory, live);
        workspace = run.workspace;
        deployment = new Deployment(workspace, Hosts.LOOPBACK);
    }

    /**
     * Runs the scenario once.
     *
     * @param keep whether to keep the files of a valid run.
     * @return the exit code.
     */
    public int run(final boolean keep, final Report report) {
        try (Cleanup cleanup = new Cleanup(workspace); deployment; Postgres postgres = Postgres.start()) {
            cleanup.alsoClose(deployment);
            run.execute(deployment, customers -> {
                try {
                    start(postgres);
                    customers.forEach(Customer::startQuoting);
                    play(postgres);
                } catch (final SQLException | UncheckedIOException ex) {
                    throw new EverbookException(ex.toString(), ex);
                } finally {
                    CloseHelper.quietCloseAll(gateway, writer);
                }
            });
        }
        report.field("scenario", NAME).field("seed", run.seed).line("%s with seed %d", NAME, run.seed);
        return run.conclude(report, keep);
    }

    private void start(final Postgres postgres) {
        final ReaderKey key = new ReaderKey(deployment.rig(), HistoryTable.SYMBOL);
        writer = new HistoryProcess(deployment.rig(), HistoryProcess.NAME, key, postgres.url());
        deployment.send(MoneyMarket.OPERATOR, List.of(key.definition()));
        writer.start(RunComponents.siteJava(), PARTITIONS);
        gateway = new HistoryGateway(deployment, key, postgres.url());
        gateway.buy();
    }

    private void play(final Postgres postgres) throws SQLException {
        compare("the start", true);

        writer.kill();
        awaitTrades();
        writer.start(RunComponents.siteJava(), PARTITIONS);
        compare("the writer was killed", false);

        killDatabase(postgres);
        compare("the database was killed", false);

        final SiteProcess leader = deployment.rig().leader();
        leader.kill();
        awaitTrades();
        leader.start();
        compare("the leader was killed", false);

        dropPartitions(loseRecords());
    }

    private void killDatabase(final Postgres postgres) {
        postgres.kill();
        final long order = gateway.buy();
        awaitTrades();
        final JsonObject response = gateway.askForFills();
        run.checks.figures().put("responseWithoutDatabase", String.valueOf(response.get("error")));
        run.checks.check("tradedWithoutDatabase", order != 0);
        run.checks.check("outageReported", String.valueOf(response.get("error")).contains("History is unavailable"));
        postgres.restart();
        run.checks.check("outageFillListed", gateway.filledOrders("fromId=0").contains(order));
    }

    /** Loses records of more than one partition, and returns the last sequence that was kept. */
    private long loseRecords() throws SQLException {
        final SiteProcess standby = deployment.rig().site(Deployment.STANDBY);
        awaitJournal(Deployment.STANDBY, awaitTrades());
        standby.kill();
        awaitDatabase(deployment.lastSequence(deployment.rig().leader().name()) + PARTITION_RECORDS);
        final long stored = awaitTrades();
        awaitDatabase(stored);
        deployment.rig().killSites();
        final Path oldJournal = workspace.journal(deployment.furthestMember());
        run.progress("killed the standby, and then all members; the database has sequence " + stored);

        standby.start();
        deployment.await("the standby to start", () -> "STANDBY".equals(standby.state().role()));
        final long kept = deployment.promote(Deployment.STANDBY, () -> false).get("lastSequence").getAsLong();
        run.progress("promoted the standby at sequence " + kept);
        losses++;
        awaitDatabase(kept);
        try (TableChecks tables = new TableChecks(writer.connect(), run.checks)) {
            run.checks.figures().put("rowsVoided", tables.compareVoid(losses, oldJournal, kept, stored));
            // Once trading resumes, new fills would overwrite an order that was not restored.
            tables.compare(new JournalRows(workspace.journal(Deployment.STANDBY), 0, tables.sequence()), losses);
        }
        deployment.send(MoneyMarket.OPERATOR, List.of(new Reopen().step(InstrumentState.CONTINUOUS, 0)));
        compare("the promotion", false);
        deployment.seedOldMembers();
        return kept;
    }

    private void dropPartitions(final long sequence) throws SQLException {
        final HistoryArchive archive = new HistoryArchive(workspace.home(HistoryProcess.NAME).toAbsolutePath());
        writer.kill();
        writer.start(RunComponents.siteJava(), PARTITIONS, "history.retentionMinutes=1",
            "history.archiveDir=" + archive.directory());
        awaitDropped(1);
        awaitDropped(sequence);
        final long sinceMs = System.currentTimeMillis();
        final long order = gateway.buy();
        run.checks.check("retainedFillListed", gateway.filledOrders("startTime=" + sinceMs).contains(order));
        final String error = String.valueOf(gateway.askForFills().get("error"));
        run.checks.figures().put("responseAfterDrop", error);
        run.checks.check("dropReported", error.contains("-2026") && error.contains("has archived"));

        // A snapshot of the database does not protect against the drop of a table.
        writer.kill();
        try (TableChecks tables = new TableChecks(writer.connect(), run.checks)) {
            final Map<String, Long> dropped = tables.addArchive(archive);
            run.checks.figures().put("rowsDropped", dropped);
            run.checks.check("allTablesShrank", dropped.values().stream().allMatch(rows -> rows > 0));
            tables.compare(journalRows(tables.sequence()), losses);
            run.progress("compared the archive and the tables at sequence " + tables.sequence());
        }
    }

    private void awaitDropped(final long sequence) throws SQLException {
        try (Connection database = writer.connect()) {
            deployment.await("retention to drop sequence " + sequence, () -> sequence <= HistoryProcess.number(
                database, "SELECT MAX(last_sequence) FROM history_partitions WHERE state = 'DROPPED'"));
        }
    }

    private JournalRows journalRows(final long last) {
        final String site = deployment.rig().leader().name();
        awaitJournal(site, last);
        return new JournalRows(workspace.journal(site), 0, last);
    }

    private void compare(final String step, final boolean testsItself) throws SQLException {
        awaitDatabase(awaitTrades());
        try (TableChecks tables = new TableChecks(writer.connect(), run.checks)) {
            final JournalRows journal = journalRows(tables.sequence());
            tables.compare(journal, losses);
            run.checks.check("pagesEqual", gateway.trades(journal.trades().size()).equals(journal.trades()));
            if (testsItself) {
                tables.detectDamage(journal);
            }
            run.progress("compared the tables at sequence " + tables.sequence() + ", after " + step + "; failures: "
                + run.checks.failures());
        }
    }

    /** Returns the leader's sequence after some new trades. */
    private long awaitTrades() {
        try (ExchangeBooks books = deployment.books(deployment.rig().leader().name())) {
            final long start = books.sequence();
            deployment.await("trades", () -> books.update().tradesAfter(start) >= TRADES_PER_STEP);
            return books.sequence();
        }
    }

    private void awaitJournal(final String site, final long sequence) {
        deployment.await(site + " to reach sequence " + sequence, () -> deployment.lastSequence(site) >= sequence);
    }

    private void awaitDatabase(final long sequence) throws SQLException {
        try (Connection database = writer.connect()) {
            deployment.await("the database to have sequence " + sequence + " and " + losses + " losses", () ->
                writer.sequence(database) >= sequence
                    && HistoryProcess.number(database, "SELECT COUNT(*) FROM losses") >= losses);
        }
    }
}
