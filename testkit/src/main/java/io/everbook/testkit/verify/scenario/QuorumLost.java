package io.everbook.testkit.verify.scenario;

import com.google.gson.JsonObject;
import io.everbook.testkit.fault.network.ActiveLinkFault;
import io.everbook.testkit.process.SiteProcess;
import io.everbook.testkit.process.Workspace;
import io.everbook.testkit.verify.check.Invariant;
import io.everbook.testkit.verify.fault.FaultTargets;
import io.everbook.testkit.verify.run.RunContext;
import io.everbook.testkit.verify.run.RunScript;

import java.util.Comparator;
import java.util.List;

/**
 * Two of three members are lost at once, together with their disks.
 *
 *
 * <p><b>Background.</b> On 7 May 2026 Coinbase lost three of the five nodes of a quorum that was hosted in one zone.
 * Restoring all order books took eight hours.
 *
 *
 * <p><b>Steps.</b> The leader and a follower are killed under load, and their files are deleted. In half of the runs
 * they are cut off 200 ms earlier, so that the other sites lack the last acknowledged commands. Three seconds later the
 * operator runs {@code promote}. The lost members finally rejoin as empty standbys.
 *
 *
 * <p><b>Checks.</b> Promotion is refused while a leader responds. After the loss, there is a leader within 1 s of the
 * standby receiving the request, and every session has a response within 2 s. Only commands that the promotion report
 * identifies are lost, and their clients are notified (I1). All five journals are equal (I2).
 */
final class QuorumLost implements RunScript {
    private static final long CUT_MS = 200;
    private static final long OPERATOR_MS = 3_000;

    @Override
    public void play(final RunContext context) {
        final Continents world = new Continents(context);
        final SiteProcess designated = world.standbys.get(0);
        final JsonObject early = world.operator.await(world.operator.type(designated, "promote --reason=rash"));
        context.check(Invariant.I6, String.valueOf(early.get("refused")).contains(" leads"),
            () -> "promotion was not refused because of the running leader: " + early);

        context.passOn();
        burn(context, world);
        context.steady(OPERATOR_MS);
        final JsonObject report = world.operator.done(world.operator.type(designated, "promote --reason=fire"));
        world.operator.atMost("leader after ms", report.get("leaderMs").getAsLong(), 1_000);
        world.operator.atMost("all sessions answered after ms", world.answeredMs(report), 2_000);
        context.measured("acknowledged, lost and told", world.lostAsReported(report));

        world.reopenAtOnce();
        world.bringBack(designated);
    }

    private static void burn(final RunContext context, final Continents world) {
        final FaultTargets targets = context.targets();
        final List<SiteProcess> lost = world.members.stream()
            .sorted(Comparator.comparing(site -> !site.state().isLeader())).limit(2).toList();
        final boolean isCut = context.random().nextBoolean();
        final ActiveLinkFault cable =
            world.cut(lost, targets.sites().stream().filter(site -> isCut && !lost.contains(site)).toList());
        context.steady(CUT_MS);
        context.measured("cable cut", isCut);
        context.measured("in flight", context.clients().amid(8, () -> lost.forEach(targets::kill)));
        for (final SiteProcess site : lost) {
            site.kill();
            Workspace.remove(targets.workspace().site(site.name()));
        }
        cable.close();
    }
}
