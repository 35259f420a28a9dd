package io.everbook.testkit.verify.scenario;

import com.google.gson.JsonObject;
import io.everbook.api.Reopen;
import io.everbook.client.Loss;
import io.everbook.protocol.InstrumentState;
import io.everbook.testkit.fault.network.ActiveLinkFault;
import io.everbook.testkit.fault.network.Link;
import io.everbook.testkit.fault.network.LinkFault;
import io.everbook.testkit.process.Rig;
import io.everbook.testkit.process.SiteProcess;
import io.everbook.testkit.verify.check.Invariant;
import io.everbook.testkit.verify.check.PromotionLosses;
import io.everbook.testkit.verify.client.ClientHost;
import io.everbook.testkit.verify.fault.FaultTargets;
import io.everbook.testkit.verify.run.RunContext;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

/**
 * The topology and common steps of the scenarios with standbys. Members and clients are in one region. The standbys are
 * in another, behind links with 40 ms of delay and 1 % packet loss.
 */
final class Continents {
    /** From this rate on, the sites need the optimising compiler and a warm-up. */
    static final int HEAVY = 5_000;
    static final long DELAY_MS = 40;

    private static final int BURSTS_A_SITE = 20;
    /** The default number of records per millisecond that an empty site receives. */
    private static final int FED_A_MS = 20;
    private static final int LOSS_PPM = 10_000;

    final List<SiteProcess> members;
    final List<SiteProcess> standbys;
    final Operator operator;
    private final RunContext context;
    private final FaultTargets targets;

    /** Applies the delay and loss, and warms up the sites. */
    Continents(final RunContext context) {
        this.context = context;
        targets = context.targets();
        operator = new Operator(context);
        members = targets.sites().stream().filter(site -> !Rig.isStandby(site.name())).toList();
        standbys = targets.sites().stream().filter(site -> Rig.isStandby(site.name())).toList();
        targets.links().impose(
            LinkFault.delayed(Duration.ofMillis(DELAY_MS), Duration.ZERO).and(LinkFault.lossy(LOSS_PPM)),
            Link.between(names(standbys), Stream.concat(names(members).stream(), Stream.of(ClientHost.NAME)).toList()));
        targets.links().bypassSoundLinks();
        context.clients().flow(false);
        context.steady(1_000);
        warmUp(BURSTS_A_SITE * targets.sites().size());
        context.clients().flow(true);
        context.steady(2_000);
        context.measured("answers a second at first", rate(2));
    }

    /** Waits for the JIT compilation that follows a role change, and returns the responses per second. */
    long settle() {
        warmUp(BURSTS_A_SITE);
        return rate(2);
    }

    /** Warms up with growing bursts, which leave the CPUs to the JIT compilers in between. */
    private void warmUp(final int bursts) {
        for (int burst = 1; burst <= bursts && context.clients().rate() >= HEAVY; burst++) {
            final long flowMs = 20 + 600L * burst * burst / bursts / bursts;
            context.clients().flow(true);
            context.steady(flowMs);
            drain();
            context.steady(1_000 - flowMs);
        }
    }

    private void drain() {
        context.clients().flow(false);
        context.watch(() -> context.clients().open() == 0, Operator.PATIENCE_MS);
    }

    /** Measures responses per second, excluding any backlog from before the call. */
    long rate(final int seconds) {
        drain();
        context.clients().flow(true);
        final long startNs = System.nanoTime();
        final long before = context.clients().answered();
        context.steady(TimeUnit.SECONDS.toMillis(seconds));
        return Math.round((context.clients().answered() - before) * 1e9 / (System.nanoTime() - startNs));
    }

    static List<String> names(final List<SiteProcess> sites) {
        return sites.stream().map(SiteProcess::name).toList();
    }

    ActiveLinkFault cut(final List<SiteProcess> some, final List<SiteProcess> others) {
        return targets.links().partition(names(some), names(others));
    }

    /** Waits until the new generation has responded to every session, and returns the time since the request. */
    long answeredMs(final JsonObject report) {
        final long receivedNs = System.nanoTime()
            - Duration.between(Instant.parse(report.get("received").getAsString()), Instant.now()).toNanos();
        context.requireLive(
            context.watch(() -> context.clients().crossedNs().getMin() > receivedNs, RunContext.BOUND_MS),
            () -> "some sessions received no response from generation " + report.get("generation"));
        return TimeUnit.NANOSECONDS.toMillis(context.clients().crossedNs().getMax() - receivedNs);
    }

    /** Checks the losses reported to clients against the promotion report, and returns the number of lost commands. */
    long lostAsReported(final JsonObject report) {
        final List<Loss> losses = context.clients().losses().stream()
            .filter(loss -> loss.lastSequence() == report.get("lastSequence").getAsLong()).toList();
        for (final Loss loss : losses) {
            context.check(Invariant.I1, PromotionLosses.explains(report, loss),
                () -> loss + " does not match the promotion report: " + report);
        }
        return losses.stream().mapToLong(Loss::commands).sum();
    }

    void reopenAtOnce() {
        context.clients().administer(new Reopen().step(InstrumentState.CONTINUOUS, 0));
    }

    /** Starts those that are down or superseded with {@code --seed-from}, and waits until all sites have caught up. */
    void bringBack(final SiteProcess peer) {
        for (final SiteProcess site : targets.sites()) {
            if (!site.isAlive() || isSuperseded(site)) {
                site.kill();
                site.startFrom(peer.name());
            }
        }
        awaitCaughtUp();
    }

    void awaitCaughtUp() {
        await(() -> targets.sites().stream().allMatch(site -> site.state().caughtUp()), "some sites did not catch up");
    }

    /** Waits for sites to start, and pauses the flow if it leaves them too little CPU time. */
    void await(final BooleanSupplier condition, final String otherwise) {
        if (!context.watch(condition, RunContext.BOUND_MS)) {
            context.measured("the flow paused for sites to catch up", true);
            context.clients().flow(false);
            context.require(context.watch(condition, 2 * Operator.PATIENCE_MS + context.clients().sent() / FED_A_MS),
                otherwise);
            context.clients().flow(true);
        }
    }

    static boolean isSuperseded(final SiteProcess site) {
        return site.state().role().equals("SUPERSEDED");
    }
}
