package io.everbook.cli.doors;

import io.everbook.cli.ExitCode;
import io.everbook.cli.Report;
import io.everbook.cli.trial.Cleanup;
import io.everbook.cli.trial.SiteProcess;
import io.everbook.cli.trial.TrialParts;
import io.everbook.cli.trial.Waiting;
import io.everbook.cli.trial.Workspace;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;

/**
 * Kills gateways, leaders and whole providers in turn under customers at one door, then holds what they were told
 * against the journal. On loopback; needs no root.
 */
public final class DoorFailover {
    /** Of the scenarios. */
    public static final List<String> NAMES = List.of("fix-failover", "json-failover");

    /** Unless told otherwise. */
    public static final int KILLS = 20;

    private static final long RECOVERY_MS = 60_000;
    private static final long STEADY_MS = 2_000;
    private static final List<String> VICTIMS = List.of("gateway", "leader", "provider");

    private final Map<String, Object> figures = new TreeMap<>();
    private final Map<String, Long> longestMs = new TreeMap<>();
    private final List<String> failures = new ArrayList<>();
    private final Providers providers;
    private final Report report;
    private int lateRecoveries;

    private DoorFailover(final Providers providers, final Report report) {
        this.providers = providers;
        this.report = report;
    }

    /**
     * Plays one.
     *
     * @param name      of the scenario.
     * @param kills     how many.
     * @param directory for its files; null: a temporary one.
     * @param keep      whether they stay even if all is well.
     * @param report    told how it went.
     * @return the exit code.
     */
    public static int run(
        final String name, final int kills, final Path directory, final boolean keep, final Report report) {
        final Workspace workspace = new Workspace("verify", directory);
        final DoorFailover run;
        try (Cleanup cleanup = new Cleanup(workspace);
            Providers providers = new Providers(workspace, TrialParts.siteJava())) {
            cleanup.alsoClose(providers);
            providers.start(Customers.COUNT, Providers.NAMES.size());
            run = new DoorFailover(providers, report);
            try (Customers customers =
                name.equals(NAMES.get(0)) ? new FixCustomers(providers) : new JsonCustomers(providers)) {
                run.play(customers, kills, workspace);
            }
        }
        final boolean isValid = run.failures.isEmpty();
        final String correctness = run.failures.size() == run.lateRecoveries ? "VALID" : "INVALID";
        final String timing = run.lateRecoveries == 0 ? "VALID" : "INVALID";
        report.line("  correctness %s, timing %s", correctness, timing);
        run.failures.forEach(failure -> report.line("  FAILED %s", failure));
        report.line("  %s, all served again after at most ms %s%n  %s", run.figures, run.longestMs,
            isValid ? "VALID" : "INVALID, files in " + workspace.disk());
        report.field("scenario", name).field("kills", kills).field("figures", run.figures)
            .field("longestRecoveryMs", run.longestMs).field("failures", run.failures)
            .field("correctness", correctness).field("timing", timing)
            .field("verdict", isValid ? "VALID" : "INVALID").end();
        if (isValid && !keep) {
            workspace.removeFiles();
            workspace.removeTemporary();
        }
        return isValid ? ExitCode.DONE : ExitCode.CHECK_FAILED;
    }

    private void play(final Customers customers, final int kills, final Workspace workspace) {
        boolean goesOn = awaitServed(customers, "the start");
        for (int kill = 0; goesOn && kill < kills; kill++) {
            goesOn = strike(customers, VICTIMS.get(kill % VICTIMS.size()), kill / VICTIMS.size());
        }
        customers.stop();
        if (goesOn && awaitServed(customers, "the end")) {
            customers.check(Customers.Ledger.read(workspace.journal(providers.leader().name())), figures, failures);
        }
        if (!providers.areGatewaysAlive()) {
            failures.add("a gateway has ended by itself");
        }
    }

    /** Every other provider that fails is the leader's. */
    private boolean strike(final Customers customers, final String victim, final int round) {
        final SiteProcess leader = providers.leader();
        final int at = "gateway".equals(victim) ? round % Providers.NAMES.size()
            : (leader.member() + ("provider".equals(victim) ? round % 2 : 0)) % Providers.NAMES.size();
        final SiteProcess site = providers.sites().sites().get(at);
        final boolean losesGateway = !"leader".equals(victim);
        final boolean losesSite = !"gateway".equals(victim);
        if (losesSite) {
            site.kill();
        }
        if (losesGateway) {
            providers.killGateway(at);
        }
        final long killedNs = System.nanoTime();
        final boolean isServed = awaitServed(customers, "the kill of the " + victim + " at " + site.name());
        final long tookMs = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - killedNs);
        longestMs.merge(victim, tookMs, Math::max);
        report.line("killed the %s at %s: all served after %d ms", victim, site.name(), tookMs);
        customers.pause(true); // who starts reads the whole journal, and needs all of a small machine
        if (losesSite) {
            site.start();
            providers.sites().awaitCaughtUp(site);
        }
        if (losesGateway) {
            providers.startGateway(at);
            providers.awaitGateway(at);
        }
        customers.pause(false);
        Waiting.holds(() -> false, STEADY_MS);
        return isServed;
    }

    /** Responses already in flight do not count. A late recovery fails the timing, and the run continues. */
    private boolean awaitServed(final Customers customers, final String after) {
        final long sinceNs = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(50);
        if (Waiting.holds(() -> customers.areServedSince(sinceNs), RECOVERY_MS)) {
            return true;
        }
        lateRecoveries++;
        failures.add("not all customers were served within " + RECOVERY_MS + " ms of " + after);
        final boolean isServed = Waiting.holds(() -> customers.areServedSince(sinceNs), RECOVERY_MS);
        if (!isServed) {
            failures.add("service did not return after " + after);
        }
        return isServed;
    }
}
