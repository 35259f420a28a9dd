package io.everbook.testkit.verify.scenario;

import io.everbook.testkit.fault.network.ActiveLinkFault;
import io.everbook.testkit.fault.network.Link;
import io.everbook.testkit.fault.network.LinkFault;
import io.everbook.testkit.fault.network.RealisticMap;
import io.everbook.testkit.process.SiteProcess;
import io.everbook.testkit.verify.fault.FaultTargets;
import io.everbook.testkit.verify.run.RunContext;
import io.everbook.testkit.verify.run.RunScript;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * Five members at three providers of unequal distance lose their leader and whole providers.
 *
 * <p><b>Steps.</b> The sites run with default timers on the {@link RealisticMap}, and the leader is beside the clients.
 * <ol>
 * <li>The links of the member at c become long and lossy. Provider b then fails, so that every commit needs c.
 * <li>The leader crashes while only c can reach a majority, and restarts.
 * <li>Provider a, which has the leader and another member, is lost silently.
 * </ol>
 *
 * <p><b>Checks.</b> The far member lags by at most one second, and the loss of a provider costs no more than a
 * failover. The leadership leaves c within a minute of the restart, and the median latency is then within 1.2 times
 * what it was before the crash.
 */
final class ThreeProviders implements RunScript {
    private static final long MEASURE_MS = 5_000;
    private static final long LOSSY_MS = 12_000;
    private static final long RETURN_MS = 60_000;
    private static final long OUTAGE_MS = 1_500;
    /** With the map's own 1 %, a link loses as many packets per second as it would at ten times the load. */
    private static final int LOSS_PPM = 90_000;

    private RunContext context;
    private FaultTargets targets;
    private Operator operator;
    private List<SiteProcess> atA;
    private List<SiteProcess> atB;
    private SiteProcess far;

    @Override
    public void play(final RunContext on) {
        context = on;
        targets = context.targets();
        operator = new Operator(context);
        final List<SiteProcess> members = targets.roles().members();
        atA = List.of(members.get(0), members.get(3));
        atB = List.of(members.get(1), members.get(4));
        far = members.get(2);
        targets.links().bypassSoundLinks();
        operator.lead(atA.get(0));

        replaceTheNearFollowers();
        returnTheLeadership();
        lose("provider a is lost", atA);
        operator.start(atA);
        latencyMs("after the loss of provider a");
    }

    private void replaceTheNearFollowers() {
        final Duration further = Duration.ofMillis(RealisticMap.STANDBY_MS - RealisticMap.MIDDLE_MS).dividedBy(2);
        final ActiveLinkFault lossy = targets.links().impose(
            LinkFault.delayed(further, Duration.ZERO).and(LinkFault.lossy(LOSS_PPM)),
            Link.between(List.of(far.name()), Continents.names(atA)));
        context.steady(LOSSY_MS);
        final long sequence = atA.get(0).state().sequence();
        final long startNs = System.nanoTime();
        context.require(context.watch(() -> far.state().sequence() >= sequence, RunContext.BOUND_MS),
            far.name() + " has fallen behind on its lossy link");
        operator.atMost("lag ms of the far member", TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNs), 1_000);
        lose("provider b is lost", atB);
        lossy.close();
        operator.start(atB);
    }

    private void returnTheLeadership() {
        operator.lead(atA.get(0));
        final double beforeMs = latencyMs("before the crash");
        // No member votes for a shorter log, and under load the far member always has one.
        context.clients().flow(false);
        context.steady(500);
        final List<ActiveLinkFault> cuts = List.of(
            targets.links().partition(Continents.names(atA), Continents.names(atB)),
            targets.links().partition(List.of(atB.get(0).name()), List.of(atB.get(1).name())));
        targets.kill(atA.get(0));
        context.require(context.watch(() -> operator.leads(far), RunContext.BOUND_MS), far.name() + " was not elected");
        cuts.forEach(ActiveLinkFault::close);
        context.clients().flow(true);
        context.requireAnswers("the crash of the leader");
        operator.start(List.of(atA.get(0)));
        final long startNs = System.nanoTime();
        latencyMs("under the far leader");
        context.require(context.watch(() -> targets.leader().filter(site -> site != far).isPresent(), RETURN_MS),
            far.name() + " still leads");
        context.measured("seconds until the return", TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - startNs));
        operator.atMost("latency ratio after the return", latencyMs("after the return") / beforeMs, 1.2);
    }

    /** The links are cut first, so that no kernel reports the end of a process. */
    private void lose(final String what, final List<SiteProcess> provider) {
        operator.quietly(what, OUTAGE_MS, () -> {
            final List<ActiveLinkFault> cuts =
                provider.stream().map(site -> targets.links().isolate(site.name())).toList();
            provider.forEach(targets::kill);
            context.steady(OUTAGE_MS);
            context.requireAnswers(what);
            cuts.forEach(ActiveLinkFault::close);
        });
    }

    /** Records the median latency and the leader, after the last change has settled. */
    private double latencyMs(final String when) {
        context.steady(2_000);
        context.clients().takeRoundTrips();
        context.steady(MEASURE_MS);
        final double medianMs = context.clients().takeRoundTrips().getValueAtPercentile(50) / 1_000 / 1e3;
        context.measured("latency ms " + when, medianMs);
        context.measured("leader " + when, targets.leader().map(SiteProcess::name).orElse("none"));
        return medianMs;
    }
}
