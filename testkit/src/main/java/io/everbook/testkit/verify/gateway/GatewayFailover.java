package io.everbook.testkit.verify.gateway;

import io.everbook.api.EverbookException;
import io.everbook.cli.support.ExitCode;
import io.everbook.cli.support.Report;
import io.everbook.standby.Promotion;
import io.everbook.testkit.process.Cleanup;
import io.everbook.testkit.process.RigException;
import io.everbook.testkit.process.RunComponents;
import io.everbook.testkit.process.SiteProcess;
import io.everbook.testkit.process.Waiting;
import io.everbook.testkit.process.Workspace;

import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/**
 * The gateway failover scenarios. While the clients of one protocol trade, it fails their connections, stops and kills
 * gateways, kills leaders and whole providers, and promotes a standby that lacks acknowledged records. It then compares
 * what the clients received with the journal. It runs on loopback and does not need root.
 */
public final class GatewayFailover {
    /** The names of the scenarios. */
    public static final List<String> NAMES = List.of("fix-failover", "json-failover", "binary-failover");

    /** The default number of kills. */
    public static final int KILLS = 20;

    private static final long RECOVERY_MS = 60_000;
    private static final long STEADY_MS = 2_000;
    private static final int KILLS_PER_ROUND = 9;
    private static final List<String> VICTIMS = List.of("gateway", "leader", "provider");

    private final Map<String, Object> figures = new TreeMap<>();
    private final Map<String, Long> longestMs = new TreeMap<>();
    private final Map<String, Integer> faults = new TreeMap<>();
    private final Map<String, String> skipped = new TreeMap<>();
    private final List<String> failures = new ArrayList<>();
    private final Providers providers;
    private final Report report;
    private int lateRecoveries;

    private GatewayFailover(final Providers providers, final Report report) {
        this.providers = providers;
        this.report = report;
    }

    /**
     * Runs a scenario.
     *
     * @param kills the number of kills; at least a gateway, a leader and a provider are killed.
     * @param directory the directory for its files, or null for a temporary one.
     * @param keep whether to keep the files of a valid run.
     * @return the exit code.
     */
    public static int run(
        final String name, final int kills, final Path directory, final boolean keep, final Report report) {
        final Workspace workspace = new Workspace("verify", directory);
        final GatewayFailover run;
        try (Cleanup cleanup = new Cleanup(workspace);
            Providers providers = new Providers(workspace, RunComponents.siteJava(), Providers.STANDBY)) {
            cleanup.alsoClose(providers);
            if (name.equals(NAMES.get(2))) {
                // Two gateways are only binary, and so follow no orders. The third serves every protocol.
                providers.protocols(at -> at == 2, at -> true);
            }
            providers.start(Customers.COUNT, Providers.NAMES.size());
            run = new GatewayFailover(providers, report);
            try (Customers customers = name.equals(NAMES.get(0)) ? new FixCustomers(providers)
                : name.equals(NAMES.get(1)) ? new JsonCustomers(providers) : new BinaryCustomers(providers)) {
                run.play(customers, Math.max(kills, VICTIMS.size()));
            }
        }
        final boolean isValid = run.failures.isEmpty();
        final String correctness = run.failures.size() == run.lateRecoveries ? "VALID" : "INVALID";
        final String timing = run.lateRecoveries == 0 ? "VALID" : "INVALID";
        report.line("  correctness %s, timing %s", correctness, timing);
        run.failures.forEach(failure -> report.line("  FAILED %s", failure));
        report.line("  %s, longest recovery in ms %s%n  %s", run.figures, run.longestMs,
            isValid ? "VALID" : "INVALID, files in " + workspace.disk());
        run.printSkipped();
        report.field("scenario", name).field("kills", Math.max(kills, VICTIMS.size())).field("faults", run.faults)
            .field("skipped", run.skipped).field("figures", run.figures)
            .field("longestRecoveryMs", run.longestMs).field("failures", run.failures)
            .field("correctness", correctness).field("timing", timing)
            .field("verdict", isValid ? "VALID" : "INVALID").end();
        if (isValid && !keep) {
            workspace.removeFiles();
            workspace.removeTemporary();
        }
        return isValid ? ExitCode.DONE : ExitCode.CHECK_FAILED;
    }

    private void printSkipped() {
        skipped.forEach((client, reason) -> report.line("  NOT TESTED with %s: %s", client, reason));
    }

    private void play(final Customers customers, final int kills) {
        skipped.putAll(customers.skipped());
        printSkipped();
        try {
            injectFaults(customers, kills);
            customers.stop();
            awaitServed(customers, "the end");
            customers.check(providers.journal(), figures, failures);
            customers.checkLoss(failures);
            if (!providers.areGatewaysAlive()) {
                failures.add("a gateway exited unexpectedly");
            }
        } catch (final EverbookException | UncheckedIOException ex) {
            failures.add(RigException.violation(ex));
        }
    }

    private void injectFaults(final Customers customers, final int kills) {
        awaitServed(customers, "the start");
        for (int kill = 0; kill < kills; kill++) {
            if (kill % KILLS_PER_ROUND == 0) {
                restartGateway(customers, kill / KILLS_PER_ROUND % Providers.NAMES.size());
                customers.lineFaults().forEach((name, fault) -> {
                    fault.run();
                    recover(customers, name, "the relays");
                });
            }
            kill(customers, VICTIMS.get(kill % VICTIMS.size()), kill / VICTIMS.size());
        }
        promoteWithLoss(customers);
        // Moves the clients on, also to the gateway that missed the promotion, and restarts those that saw it.
        restartGateway(customers, 1);
        kill(customers, "gateway", 2);
    }

    private void restartGateway(final Customers customers, final int at) {
        providers.stopGateway(at);
        recover(customers, "gatewayStop", Providers.NAMES.get(at));
        restore(customers, () -> startGateway(at));
    }

    /** Every second provider that fails is the leader's. */
    private void kill(final Customers customers, final String victim, final int round) {
        final SiteProcess leader = providers.rig().leader();
        final int at = "gateway".equals(victim) ? round % Providers.NAMES.size()
            : (leader.member() + ("provider".equals(victim) ? round % 2 : 0)) % Providers.NAMES.size();
        final SiteProcess site = providers.rig().sites().get(at);
        final boolean losesGateway = !"leader".equals(victim);
        final boolean losesSite = !"gateway".equals(victim);
        if (losesSite) {
            site.kill();
        }
        if (losesGateway) {
            providers.killGateway(at);
        }
        recover(customers, victim, site.name());
        restore(customers, () -> {
            if (losesSite) {
                site.start();
                providers.rig().awaitCaughtUp(site);
            }
            if (losesGateway) {
                startGateway(at);
            }
        });
    }

    /** Two gateways live through the promotion. The third is killed with the members and starts after it. */
    private void promoteWithLoss(final Customers customers) {
        providers.cutOffStandby();
        Waiting.holds(() -> false, STEADY_MS);
        awaitServed(customers, "the loss of the standby");
        providers.rig().killSites();
        providers.killGateway(0);
        customers.pause(true);
        figures.put("lastKeptSequence",
            providers.promoteStandby(new Promotion("verify").keepTrading(true)).lastSequence());
        customers.pause(false);
        recover(customers, "lossyPromotion", Providers.STANDBY);
        restore(customers, () -> startGateway(0));
    }

    private void startGateway(final int at) {
        providers.startGateway(at);
        providers.awaitGateway(at);
    }

    /** Trading pauses during a restart, which needs all CPUs of a small machine. */
    private void restore(final Customers customers, final Runnable restart) {
        customers.pause(true);
        restart.run();
        customers.checkWhilePaused(failures);
        customers.pause(false);
        Waiting.holds(() -> false, STEADY_MS);
        awaitServed(customers, "a restart");
    }

    private void recover(final Customers customers, final String fault, final String place) {
        final long startNs = System.nanoTime();
        faults.merge(fault, 1, Integer::sum);
        awaitServed(customers, "the fault '" + fault + "' at " + place);
        final long tookMs = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNs);
        longestMs.merge(fault, tookMs, Math::max);
        report.line("fault '%s' at %s: all served after %d ms", fault, place, tookMs);
    }

    /** Responses already in flight do not count. A late recovery fails the timing, and the run continues. */
    private void awaitServed(final Customers customers, final String after) {
        final long sinceNs = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(50);
        final BooleanSupplier isServed = () -> customers.unservedSince(sinceNs).isEmpty();
        if (!Waiting.holds(isServed, RECOVERY_MS)) {
            lateRecoveries++;
            failures.add("not all customers were served within " + RECOVERY_MS + " ms of " + after);
            report.line("still waiting for %s", customers.unservedSince(sinceNs));
            Waiting.until(isServed, RECOVERY_MS,
                () -> "service to return after " + after + " for " + customers.unservedSince(sinceNs));
        }
    }
}
