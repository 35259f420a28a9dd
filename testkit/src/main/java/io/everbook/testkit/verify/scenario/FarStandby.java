package io.everbook.testkit.verify.scenario;

import io.everbook.testkit.fault.network.ActiveLinkFault;
import io.everbook.testkit.fault.network.Link;
import io.everbook.testkit.fault.network.LinkFault;
import io.everbook.testkit.process.SiteProcess;
import io.everbook.testkit.process.Workspace;
import io.everbook.testkit.verify.client.ClientHost;
import io.everbook.testkit.verify.fault.FaultTargets;
import io.everbook.testkit.verify.run.RunContext;
import io.everbook.testkit.verify.run.RunScript;
import org.HdrHistogram.Histogram;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * Failures of a distant standby do not affect the members.
 *
 *
 * <p><b>Background.</b> Replication that waits for a distant replica makes a system as slow as its worst link.
 *
 *
 * <p><b>Steps.</b> In turn, the standby follows normally, pauses, loses a third of its packets, is flooded on all
 * ports, is killed, and restarts empty and copies everything at full speed. Finally, the member that feeds it is
 * killed.
 *
 *
 * <p><b>Checks.</b> In each phase the members sustain at least 98 % of their response rate without a standby. The lag
 * from the leader's journal to the standby's journal exceeds the link delay by at most 3 ms at the median and 50 ms at
 * p99. The standby switches to another source within one second.
 *
 *
 * <p>In production, the standby and the source of a flood have their own machines. Both therefore run at idle priority
 * here, the standby from its pause until it is killed. The full copy runs at normal priority. The lag limits apply to a
 * standby that does not wait for a CPU; the lag on shared CPUs is reported as well.
 */
final class FarStandby implements RunScript {
    private static final int PHASE_S = 6;
    /** Datagrams a second to each port. */
    private static final int FLOOD = 1_000;
    /** The minimum datagrams per second that must arrive, which is half of those sent to the six ports. */
    private static final int LEAST_FLOOD = 3 * FLOOD;

    private final Map<String, Long> rates = new LinkedHashMap<>();
    private RunContext context;
    private FaultTargets targets;
    private Continents world;
    private SiteProcess standby;

    @Override
    public void play(final RunContext on) {
        context = on;
        targets = context.targets();
        world = new Continents(context);
        standby = world.standbys.get(0);
        // This also warms up the measuring code.
        lagOver(context.clients().rate() >= Continents.HEAVY ? 30 : 5);
        measure("following");
        measureLag();
        harm();
        rates.forEach((when, rate) -> context.requireTiming(rate >= 0.98 * rates.get("without"),
            "the members sent only " + rate + " responses/s in standby phase '" + when + "'"));
        loseTheSource();
    }

    private void measureLag() {
        final Histogram sharingUs = lagOver(PHASE_S).behindMemberUs;
        context.measured("lag ms on shared processors, p50 and p99", List.of(ms(sharingUs, 50), ms(sharingUs, 99)));
        context.measured("the standby goes first", targets.goFirst(standby));
        final JournalLag lag = lagOver(3 * PHASE_S);
        context.measured("from the leader's stamp ms, p50", ms(lag.behindStampUs, 50));
        world.operator.atMost("lag ms, p50", ms(lag.behindMemberUs, 50), Continents.DELAY_MS + 3);
        world.operator.atMost("lag ms, p99", ms(lag.behindMemberUs, 99), Continents.DELAY_MS + 50);
    }

    private void harm() {
        targets.giveWay(standby);
        targets.signal(standby, "STOP");
        measure("stalled");
        targets.signal(standby, "CONT");
        final ActiveLinkFault loss = targets.links().impose(
            LinkFault.lossy(330_000), Link.between(List.of(standby.name()), Continents.names(world.members)));
        measure("behind a lossy link");
        loss.close();
        flood();
        targets.kill(standby);
        measure("without");
        Workspace.remove(targets.workspace().site(standby.name()));
        targets.start(standby);
        measure("catching up");
        world.awaitCaughtUp();
    }

    /** The sender runs at idle priority, so the flood counts only if enough datagrams have arrived. */
    private void flood() {
        context.clients().flow(false);
        final long before = arrived();
        final Process attacker = targets.flood(standby, 10 * PHASE_S, FLOOD);
        try {
            context.require(context.watch(() -> arrived() - before > 10 * FLOOD, Operator.PATIENCE_MS),
                "the flood did not reach the standby");
            final long begun = arrived();
            measure("flooded");
            final long perSecond = (arrived() - begun) / PHASE_S;
            context.measured("datagrams a second of the flood", perSecond);
            context.requireTiming(perSecond >= LEAST_FLOOD,
                "the flood reached " + perSecond + " datagrams/s; expected at least " + LEAST_FLOOD);
        } finally {
            attacker.destroyForcibly();
        }
    }

    private long arrived() {
        return targets.links().counts().get(new Link(ClientHost.NAME, standby.name())).forwarded();
    }

    private void loseTheSource() {
        final String name = world.operator.await(world.operator.type(standby, "status")).getAsJsonArray("sites")
            .get(standby.member()).getAsJsonObject().get("source").getAsString();
        final SiteProcess source = world.members.get(Continents.names(world.members).indexOf(name));
        final SiteProcess other = world.members.get((source.member() + 1) % world.members.size());
        world.operator.atMost("longest lag ms when its source is killed", lag(other, () -> {
            targets.kill(source);
            context.steady(3_000);
        }).behindMemberUs.getMaxValue() / 1e3, 1_000);
        targets.start(source);
        world.awaitCaughtUp();
    }

    private void measure(final String when) {
        context.clients().takeRoundTrips();
        rates.put(when, world.rate(PHASE_S));
        context.measured(when, rates.get(when) + "/s, median round trip "
            + context.clients().takeRoundTrips().getValueAtPercentile(50) / 1_000 + " µs");
    }

    private static double ms(final Histogram us, final int percentile) {
        return us.getValueAtPercentile(percentile) / 1e3;
    }

    private JournalLag lagOver(final int seconds) {
        return lag(targets.leader().orElseThrow(), () -> context.steady(TimeUnit.SECONDS.toMillis(seconds)));
    }

    private JournalLag lag(final SiteProcess member, final Runnable meanwhile) {
        return new JournalLag()
            .during(targets.workspace().journal(member.name()), targets.workspace().journal(standby.name()), meanwhile);
    }
}
