package io.everbook.testkit.verify.alerts;

import io.everbook.api.EverbookException;
import io.everbook.cli.support.ExitCode;
import io.everbook.cli.support.Report;
import io.everbook.cli.support.SystemCommand;
import io.everbook.console.Console;
import io.everbook.journal.RegisteredReaders;
import io.everbook.perpetuals.Perpetuals;
import io.everbook.testkit.flow.GeneratedFlow;
import io.everbook.testkit.process.Cleanup;
import io.everbook.testkit.process.Hosts;
import io.everbook.testkit.process.Rig;
import io.everbook.testkit.process.RunComponents;
import io.everbook.testkit.process.SiteProcess;
import io.everbook.testkit.process.Waiting;
import io.everbook.testkit.process.Workspace;
import io.everbook.testkit.verify.client.Clients;
import io.everbook.testkit.verify.client.Market;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/**
 * Causes the condition of each alert on three members and a standby under load. A real Prometheus server must fire the
 * expected alerts and no others, and the alerts must clear when the cause is removed.
 */
public final class AlertDrill {
    /** The name of the scenario. */
    public static final String NAME = "alerts";

    private static final List<String> SITES = List.of("aws-tokyo", "azure-singapore", "onprem-equinix", "standby-a");
    /** With the drill's short durations and frequent kills, these alerts may fire in any step. */
    private static final Set<String> INCIDENTAL =
        Set.of("EverbookEventsDropped", "EverbookNoBackup", "EverbookProcessDown", "EverbookProcessRestarting");
    /** The drill does not cause these alerts, so only the promtool tests cover them. */
    private static final Set<String> NOT_CAUSED =
        Set.of("EverbookLimitNear", "EverbookEngineTimeAhead", "EverbookMemberLagging",
            "EverbookBackupOld", "EverbookWithdrawalsWaiting", "EverbookChannelClosed", "EverbookDiskShort",
            "EverbookOrdersRefused", "EverbookLogicOutdated", "EverbookHistoryLagging",
            "EverbookExtensionFailed", "EverbookInstrumentUnpriced", "EverbookGatewayDown", "EverbookRequestsFailing",
            "EverbookOrdersRejected", "EverbookOrdersSlow", "EverbookNotServing", "EverbookMemberAside",
            "EverbookRetentionFailing", "EverbookCertificateExpiring");
    private static final Market MARKET = Market.orderly(1, session -> new GeneratedFlow(1, session));
    private static final int RATE = 1_000;
    private static final long LOGON_MS = 20_000;
    private static final long PATIENCE_MS = 45_000;
    private static final long AFTER_MS = 3_000;
    private static final long POLL_INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(250);
    private static final long PAUSE_NS = TimeUnit.MILLISECONDS.toNanos(1_500);

    private final Map<String, Set<String>> fired = new LinkedHashMap<>();
    private final List<String> failures = new ArrayList<>();
    private final Workspace workspace;
    private final Rig rig;
    private final Clients clients;
    private final Prometheus prometheus;
    private final Report report;

    private AlertDrill(final Rig rig, final Clients clients, final Prometheus prometheus, final Report report) {
        this.workspace = rig.workspace();
        this.rig = rig;
        this.clients = clients;
        this.prometheus = prometheus;
        this.report = report;
    }

    /**
     * Runs the drill.
     *
     * @param directory the directory for its files, or null for a temporary one.
     * @param keep whether to keep the files after a successful run.
     * @return the exit code.
     */
    public static int run(final Path directory, final boolean keep, final Report report) {
        if (!SystemCommand.exists("prometheus")) {
            throw new EverbookException("prometheus is not on the PATH: install it");
        }
        final Workspace workspace = new Workspace("verify", directory);
        final List<String> failures = play(workspace, report);
        failures.forEach(failure -> report.line("  FAILED %s", failure));
        report.line("  %s", failures.isEmpty() ? "VALID" : "INVALID, files in " + workspace.disk());
        report.field("scenario", NAME).field("failures", failures)
            .field("verdict", failures.isEmpty() ? "VALID" : "INVALID").end();
        if (failures.isEmpty() && !keep) {
            workspace.removeFiles();
            workspace.removeTemporary();
        }
        return failures.isEmpty() ? ExitCode.DONE : ExitCode.CHECK_FAILED;
    }

    private static List<String> play(final Workspace workspace, final Report report) {
        final RunComponents parts =
            RunComponents.mistaken("FORGETS_WHEN_TOLD").with(Map.of("engine.extensions", Perpetuals.NAME));
        try (Cleanup cleanup = new Cleanup(workspace);
            Rig rig = new Rig(SITES, workspace, MARKET.secrets(), parts, Hosts.LOOPBACK).timeoutMs(LOGON_MS);
            Clients clients = new Clients(rig, MARKET, 1, RATE);
            Prometheus prometheus = new Prometheus(workspace)) {
            cleanup.alsoKill(rig);
            cleanup.alsoClose(prometheus);
            rig.start();
            clients.define();
            clients.awaitLoggedOn(LOGON_MS);
            clients.flow(true);
            prometheus.awaitReady();
            return new AlertDrill(rig, clients, prometheus, report).play();
        } catch (final IOException ex) {
            throw new UncheckedIOException(ex);
        }
    }

    private List<String> play() throws IOException {
        expect("no console runs", "EverbookUnwatched");
        try (Console console = Consoles.launch(rig, prometheus.consolePort)) {
            report.line("the console is at http://127.0.0.1:%d/", console.port());
            awaitQuiet();
            expect("all is well");
            clock();
            pause();
            lose("a follower is killed", "EverbookOneLossFromStop", List.of(rig.follower()));
            lose("two members are killed", "EverbookNoLeader", List.of(rig.leader(), rig.follower()));
            lose("the standby is killed", "EverbookStandbyBehind", List.of(rig.sites().get(SITES.size() - 1)));
            reader();
            disk();
            perpetual();
            Files.createFile(workspace.site(followerWithoutStandby().name()).resolve("forget"));
            expect("a follower forgets a command, and halts", "EverbookChainsUnequal", "EverbookOneLossFromStop");
        }
        Prometheus.alerts().stream().filter(alert -> fired.values().stream().noneMatch(some -> some.contains(alert)))
            .filter(alert -> !NOT_CAUSED.contains(alert) && !INCIDENTAL.contains(alert))
            .forEach(alert -> failures.add(alert + " never fired"));
        report.field("fired", fired);
        return failures;
    }

    /** A standby that copies wrong records stops too, and has an alert of its own. */
    private SiteProcess followerWithoutStandby() throws IOException {
        final String source = Files.readAllLines(workspace.logs().resolve(SITES.get(SITES.size() - 1) + ".out"))
            .stream().filter(line -> line.contains(" source=")).reduce("", (before, last) -> last);
        final SiteProcess leader = rig.leader();
        return rig.sites().stream().filter(site -> site != leader && !source.endsWith("=" + site.name()))
            .findFirst().orElseThrow();
    }

    private void clock() {
        final SiteProcess follower = rig.follower();
        follower.clock(500);
        expect("a clock is set ahead", "EverbookClocksApart");
        follower.clock(0);
        awaitQuiet();
    }

    private void pause() {
        final String leader = Long.toString(rig.leader().pid());
        SystemCommand.run("kill", "-STOP", leader);
        LockSupport.parkNanos(PAUSE_NS);
        SystemCommand.run("kill", "-CONT", leader);
        expect("the leader pauses", "EverbookElectionsWithLivingLeader");
        awaitQuiet();
    }

    private void lose(final String cause, final String alert, final List<SiteProcess> lost) {
        lost.forEach(SiteProcess::kill);
        expect(cause, alert);
        lost.forEach(SiteProcess::start);
        Waiting.until(() -> lost.stream().allMatch(site -> site.state().caughtUp()), 2 * PATIENCE_MS,
            () -> "the sites to catch up; see " + workspace.logs());
        awaitQuiet();
    }

    private void reader() {
        final Path journal = workspace.journal(SITES.get(0));
        RegisteredReaders.open(journal, "clearing", 1).close();
        expect("a reader ends, and doesn't come back", "EverbookReaderBehind");
        RegisteredReaders.remove(journal, "clearing");
        awaitQuiet();
    }

    private void disk() throws IOException {
        final Path ballast = workspace.disk().resolve("ballast");
        try {
            SystemCommand.run("fallocate", "-l", Long.toString(workspace.disk().toFile().getUsableSpace() / 4),
                ballast.toString());
            expect("a quarter of the free space goes", "EverbookDiskFillsUp");
        } finally {
            Files.deleteIfExists(ballast);
        }
        awaitQuiet();
    }

    private void perpetual() {
        final TroubledPerpetual perpetual = new TroubledPerpetual(rig, clients, MARKET);
        perpetual.tripCircuitBreaker();
        expect("a circuit breaker starts an auction", "EverbookLongAuction");
        perpetual.lowerIndex();
        expect("the index falls during the auction",
            "EverbookLongAuction", "EverbookNegativeEquity", "EverbookWithdrawalsSuspended");
        perpetual.endAuction();
        awaitQuiet("EverbookFundLosses");
        expect("the auction ends, and the fund pays", "EverbookFundLosses");
        awaitQuiet();
    }

    /** Polls until the expected alerts have fired, and slightly longer to detect unexpected ones. */
    private void expect(final String cause, final String... alerts) {
        final Set<String> expected = Set.of(alerts);
        final Set<String> seen = new TreeSet<>();
        Waiting.holds(() -> pollAlerts(seen).containsAll(expected), PATIENCE_MS);
        Waiting.holds(() -> !pollAlerts(seen).equals(expected), expected.isEmpty() ? 5 * AFTER_MS : AFTER_MS);
        fired.put(cause, seen);
        report.line("%s: %s", cause, seen);
        if (!seen.equals(expected)) {
            failures.add(cause + ": " + seen + " fired; expected " + expected);
        }
    }

    private void awaitQuiet(final String... except) {
        if (!Waiting.holds(() -> Set.of(except).containsAll(pollAlerts(new HashSet<>())), PATIENCE_MS)) {
            failures.add(prometheus.firing() + " did not clear after the cause was removed");
        }
    }

    private Set<String> pollAlerts(final Set<String> seen) {
        LockSupport.parkNanos(POLL_INTERVAL_NS);
        seen.addAll(prometheus.firing());
        seen.removeAll(INCIDENTAL);
        return seen;
    }
}
