package io.everbook.testkit.verify.scenario;

import com.google.gson.JsonObject;
import io.everbook.testkit.fault.input.UnauthenticatedSender;
import io.everbook.testkit.process.ChildProcess;
import io.everbook.testkit.process.SiteProcess;
import io.everbook.testkit.verify.client.ClientHost;
import io.everbook.testkit.verify.fault.FaultKind;
import io.everbook.testkit.verify.fault.FaultTargets;
import io.everbook.testkit.verify.run.ActiveFault;
import io.everbook.testkit.verify.run.RunContext;
import io.everbook.testkit.verify.run.RunScript;

import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.TimeUnit;

/**
 * Somebody who has no business at the exchange reaches its machines.
 *
 * <p><b>What happened.</b> Whatever address can be reached is scanned and flooded sooner or later. And a program that
 * was forgotten goes on with a key that isn't good any more.
 *
 * <p><b>What is injected.</b> The sites stand in tunnels and behind the manual's firewall, with the ports of clients
 * open to everybody, and trade 1,000 commands a second. A {@link UnauthenticatedSender} without a key of the tunnel
 * sends each port of each site, its readers' too, 20,000 datagrams a second: in turn, then all eight at once, as far as
 * he can. He forges commands and requests for votes, and logs on with a revoked key, an expired one, and a logon that
 * he heard. Meanwhile the leader is killed.
 *
 * <p><b>What must hold.</b> Every invariant of every run: no record that no client sent (I3), and no long silence
 * (I28). None of his logons is let in, nobody votes with him, and what he heard holds no secret. Every site's
 * market data can be followed afterwards.
 *
 * <p><b>What is measured.</b> What he sent and was answered, and answers a second before and meanwhile.
 */
final class UnauthenticatedTraffic implements RunScript {
    private static final long EXPIRES_MS = 3_000;
    private static final long BEFORE_KILL_MS = 10_000;
    private static final long PATIENCE_MS = 180_000;

    private final Map<String, Long> counts = new ConcurrentSkipListMap<>();
    private volatile boolean hasBegun;

    @Override
    public void play(final RunContext stage) {
        stage.rig().snapshot();
        final List<String> arguments = makeKeys(stage);
        stage.rig().raiseTunnels();
        stage.rig().raiseFirewalls();
        stage.steady(EXPIRES_MS);
        final Rates rates = new Rates(stage);
        try (ChildProcess stranger = stage.rig().startStranger(arguments, this::onLine)) {
            stage.watch(() -> hasBegun || !stranger.isAlive(), PATIENCE_MS);
            rates.during(() -> stage.steady(BEFORE_KILL_MS));
            final ActiveFault kill = stage.strike(FaultKind.KILL_LEADER).last();
            stage.require(stranger.isAlive(), "the stranger ended before the failover");
            kill.recover();
            stage.watch(() -> !stranger.isAlive(), PATIENCE_MS);
            stage.watch(() -> counts.containsKey("secrets heard"), RunContext.BOUND_MS);
        }
        judge(stage);
        stage.clients().flow(false);
        stage.rig().sites().forEach(site -> requireMarketData(stage, site));
    }

    private static void requireMarketData(final RunContext stage, final SiteProcess site) {
        final FaultTargets rig = stage.rig();
        final CompletableFuture<JsonObject> told = rig.everbook(ClientHost.NAME, List.of("market-data", "--seconds=4",
            "--config=" + rig.workspace().configuration(site.name()), "--address=" + rig.address(ClientHost.NAME)));
        stage.watch(told::isDone, PATIENCE_MS);
        stage.require(String.valueOf(told.join().get("inStep")).equals("true"),
            "the market data of " + site.name() + " can't be followed afterwards: " + told.join().get("state"));
    }

    private static List<String> makeKeys(final RunContext stage) {
        final KeyOperator desk = new KeyOperator(stage);
        final String revoked = desk.define("revoked", 0);
        desk.revoke("revoked");
        return List.of(Long.toString(stage.random().nextLong()), revoked,
            desk.define("expired", TimeUnit.MILLISECONDS.toNanos(System.currentTimeMillis() + EXPIRES_MS)),
            desk.define("good", 0));
    }

    private void judge(final RunContext stage) {
        counts.forEach(stage::measured);
        stage.require(counts.containsKey("good logons let in"), "the logon that he was to hear wasn't let in");
        stage.require(counts.getOrDefault("secrets heard", 0L) == 0, "a logon holds the secret");
        for (final String kind : List.of("revoked", "expired", "replayed")) {
            stage.require(!counts.containsKey(kind + " logons let in"), kind + " logons were let in");
            stage.require(counts.containsKey(kind + " logons refused"), "no " + kind + " logon was answered");
        }
        stage.require(
            stage.rig().epoch() < UnauthenticatedSender.TERM, "the sites took the term of a forged request for votes");
    }

    private void onLine(final String line) {
        hasBegun = true;
        if (line.matches("[a-z ]+=\\d+")) {
            counts.put(line.split("=")[0], Long.valueOf(line.split("=")[1]));
        }
    }
}
