package io.everbook.testkit.verify.cascade;

import io.everbook.api.EverbookException;
import io.everbook.api.TradingSession;
import io.everbook.embedded.StopPoint;
import io.everbook.perpetuals.Perpetuals;
import io.everbook.testkit.measure.JournalComparison;
import io.everbook.testkit.process.Cleanup;
import io.everbook.testkit.process.Hosts;
import io.everbook.testkit.process.Rig;
import io.everbook.testkit.process.RunComponents;
import io.everbook.testkit.process.SiteLogs;
import io.everbook.testkit.process.SiteProcess;
import io.everbook.testkit.process.Waiting;
import io.everbook.testkit.process.Workspace;
import org.agrona.CloseHelper;

import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/** Runs the cascade on three site processes on the loopback interface, and kills the leader during the sweep. */
final class ClusterCascade implements AutoCloseable {
    private static final List<String> SITES = List.of("aws", "gcp", "onprem");

    /** A record visits at most this many units (rule LIQ-2), which gives the least length of a sweep. */
    private static final int UNITS_PER_RECORD = 256;

    private final CascadeMarket market;
    private final Workspace workspace;
    private final Consumer<String> progress;
    private final Rig rig;
    private final CascadeClients clients;
    private final CancelProbe cancels;

    private TradingSession bystander;

    ClusterCascade(
        final CascadeMarket market, final Workspace workspace, final Cleanup cleanup, final Consumer<String> progress) {
        this.market = market;
        this.workspace = workspace;
        this.progress = progress;
        final String secret = UUID.randomUUID().toString();
        final RunComponents parts = RunComponents.real().with(Map.of(
            "engine.risk", "SPOT", "engine.extensions", Perpetuals.NAME,
            "engine.maxAccounts", Integer.toString(market.accounts()), "gray.commitMs", "0"));
        parts.java().flag("-Xms512m").flag("-Xmx2g");
        rig = new Rig(SITES, workspace,
            CascadeMarket.SESSIONS.stream().collect(Collectors.toMap(id -> id, id -> secret)), parts, Hosts.LOOPBACK);
        cleanup.alsoKill(rig);
        clients = new CascadeClients(rig, secret);
        cancels = new CancelProbe(market);
    }

    void run(final Findings findings) {
        try {
            openMarket();
            final SiteProcess leader = fall();
            final long killedNs = System.nanoTime();
            leader.killNow();
            progress.accept("killed the leader " + leader.name() + " at sequence " + leader.stoppedAt());
            final long lots = market.lotsToLiquidate();
            cancelUntil("the last liquidation", () -> clients.progress.lotsLiquidated() >= lots);
            clients.prices.hold();
            clients.awaitPrices();
            check(findings, leader, killedNs);
        } finally {
            SITES.forEach(site ->
                SiteLogs.unexplained(site, workspace.logs()).forEach(line -> findings.fail(site + ": " + line)));
        }
    }

    @Override
    public void close() {
        CloseHelper.quietCloseAll(clients, rig);
    }

    private void openMarket() {
        progress.accept("starting three sites in " + workspace.disk());
        rig.start();
        clients.activatePerpetuals();
        market.define(clients::send);
        clients.awaitResponses();
        clients.connect(CascadeMarket.BROKER, clients.progress);
        bystander = clients.connect(CascadeMarket.BYSTANDER, cancels);
        clients.startPrices();
        progress.accept("opening " + market.positions() + " positions");
        market.populate(clients::send);
        cancels.placeOrders(clients::send);
        clients.awaitPrices();
        awaitSites(clients.progress.sequence());
    }

    /** Returns the leader, stopped inside the sweep with a record whose events it has not sent. */
    private SiteProcess fall() {
        progress.accept("the mark falls by 30 %");
        clients.awaitPrices();
        final SiteProcess leader = rig.currentLeader().orElseThrow(() -> new EverbookException("there is no leader"));
        leader.arm(StopPoint.AFTER_COMMIT_BEFORE_EGRESS,
            clients.progress.sequence() + market.positions() / UNITS_PER_RECORD * 3 / 4);
        clients.prices.fall();
        clients.sendPrices();
        cancelUntil("the leader to reach its stop point", leader::isStopped);
        return leader;
    }

    private void cancelUntil(final String what, final BooleanSupplier condition) {
        clients.await(what, () -> {
            cancels.poll(bystander, System.nanoTime());
            return condition.getAsBoolean();
        });
    }

    private void check(final Findings findings, final SiteProcess killed, final long killedNs) {
        progress.accept("the cascade has ended; replaying the journal");
        final String survivor = SITES.get((killed.member() + 1) % SITES.size());
        final long end = clients.progress.sequence();
        try (CascadeAudit audit = new CascadeAudit(market, workspace.journal(survivor),
            rig.config(survivor).engine(), killed.stoppedAt())) {
            clients.await("the last sweep to end", () -> audit.pollUntilQuiet(end));
            audit.report(findings);
            cancels.report(findings, audit, killedNs);
            progress.accept("restarting " + killed.name());
            killed.kill();
            killed.start();
            awaitSites(audit.sequence());
            close();
            final String difference = new JournalComparison(workspace).difference(SITES, audit.sequence());
            findings.put("sitesAgree", difference == null);
            if (difference != null) {
                findings.fail("the journals differ: " + difference);
            }
        }
    }

    private void awaitSites(final long sequence) {
        clients.await("all sites to reach sequence " + sequence, () -> {
            if (!rig.sites().stream().allMatch(SiteProcess::isAlive)) {
                throw new EverbookException("a site has exited; see " + workspace.logs());
            }
            rig.askStates();
            Waiting.pause();
            return rig.sites().stream().allMatch(site -> site.state().sequence() >= sequence);
        });
    }
}
