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
 * An unauthenticated sender can reach the hosts of the exchange.
 *
 *
 * <p><b>Background.</b> Every reachable address is eventually scanned and flooded, and forgotten programs keep using
 * keys that are no longer valid.
 *
 *
 * <p><b>Steps.</b> The sites process 1,000 commands per second in tunnels and behind the generated firewall, with the
 * client ports open. An {@link UnauthenticatedSender} outside the tunnels sends up to 20,000 datagrams per second to
 * each port of each site, including the reader ports: first in turn, then to all eight at once. It forges commands and
 * vote requests, and tries a revoked key, an expired key and a replayed logon. Meanwhile the leader is killed.
 *
 *
 * <p><b>Checks.</b> All invariants hold, in particular I3 (no forged record) and I28 (no long outage). None of these
 * logons succeeds, no site adopts the forged term, and the captured logon contains no secret. Every site's market data
 * feed works afterwards.
 *
 *
 * <p><b>Report.</b> The sender's message counts, and the response rate before and during the flood.
 */
final class UnauthenticatedTraffic implements RunScript {
    private static final long EXPIRES_MS = 3_000;
    private static final long BEFORE_KILL_MS = 10_000;
    private static final long PATIENCE_MS = 180_000;

    private final Map<String, Long> counts = new ConcurrentSkipListMap<>();
    private volatile boolean hasBegun;

    @Override
    public void play(final RunContext context) {
        context.targets().snapshot();
        final List<String> arguments = makeKeys(context);
        context.targets().raiseTunnels();
        context.targets().raiseFirewalls();
        context.steady(EXPIRES_MS);
        final Rates rates = new Rates(context);
        try (ChildProcess stranger = context.targets().startAttacker(arguments, this::onLine)) {
            context.watch(() -> hasBegun || !stranger.isAlive(), PATIENCE_MS);
            rates.during(() -> context.steady(BEFORE_KILL_MS));
            final ActiveFault kill = context.strike(FaultKind.KILL_LEADER).last();
            context.require(stranger.isAlive(), "the unauthenticated sender exited before the failover");
            kill.recover();
            context.watch(() -> !stranger.isAlive(), PATIENCE_MS);
            context.watch(() -> counts.containsKey("secrets heard"), RunContext.BOUND_MS);
        }
        check(context);
        context.clients().flow(false);
        context.targets().sites().forEach(site -> requireMarketData(context, site));
    }

    private static void requireMarketData(final RunContext context, final SiteProcess site) {
        final FaultTargets targets = context.targets();
        final CompletableFuture<JsonObject> result = targets.everbook(ClientHost.NAME, List.of(
            "market-data", "--seconds=4", "--config=" + targets.workspace().configuration(site.name()),
            "--address=" + targets.address(ClientHost.NAME)));
        context.watch(result::isDone, PATIENCE_MS);
        context.require(String.valueOf(result.join().get("inStep")).equals("true"),
            "the market data feed of " + site.name() + " is unusable after the flood: " + result.join().get("state"));
    }

    private static List<String> makeKeys(final RunContext context) {
        final KeyOperator keyOperator = new KeyOperator(context);
        final String revoked = keyOperator.define("revoked", 0);
        keyOperator.revoke("revoked");
        return List.of(Long.toString(context.random().nextLong()), revoked,
            keyOperator.define("expired", TimeUnit.MILLISECONDS.toNanos(System.currentTimeMillis() + EXPIRES_MS)),
            keyOperator.define("good", 0));
    }

    private void check(final RunContext context) {
        counts.forEach(context::measured);
        context.require(counts.containsKey("good logons let in"), "the valid logon that was to be captured was not"
            + " accepted");
        context.require(counts.getOrDefault("secrets heard", 0L) == 0, "a logon message contains the secret");
        for (final String kind : List.of("revoked", "expired", "replayed")) {
            context.require(!counts.containsKey(kind + " logons let in"), kind + " logons were accepted");
            context.require(counts.containsKey(kind + " logons refused"), "no " + kind + " logon was refused");
        }
        context.require(
            context.targets().epoch() < UnauthenticatedSender.TERM,
            "the sites took the term of a forged request for votes");
    }

    private void onLine(final String line) {
        hasBegun = true;
        if (line.matches("[a-z ]+=\\d+")) {
            counts.put(line.split("=")[0], Long.valueOf(line.split("=")[1]));
        }
    }
}
