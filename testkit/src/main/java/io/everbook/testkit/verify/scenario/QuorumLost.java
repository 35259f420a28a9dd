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
    public void play(final RunContext stage) {
        final Continents world = new Continents(stage);
        final SiteProcess heir = world.standbys.get(0);
        final JsonObject early = world.operator.await(world.operator.type(heir, "promote --reason=rash"));
        stage.check(Invariant.I6, String.valueOf(early.get("refused")).contains(" leads"),
            () -> "promotion was not refused because of the running leader: " + early);

        stage.passOn();
        burn(stage, world);
        stage.steady(OPERATOR_MS);
        final JsonObject report = world.operator.done(world.operator.type(heir, "promote --reason=fire"));
        world.operator.atMost("leader after ms", report.get("leaderMs").getAsLong(), 1_000);
        world.operator.atMost("all sessions answered after ms", world.answeredMs(report), 2_000);
        stage.measured("acknowledged, lost and told", world.lostAsReported(report));

        world.reopenAtOnce();
        world.bringBack(heir);
    }

    private static void burn(final RunContext stage, final Continents world) {
        final FaultTargets rig = stage.rig();
        final List<SiteProcess> lost = world.members.stream()
            .sorted(Comparator.comparing(site -> !site.state().isLeader())).limit(2).toList();
        final boolean isCut = stage.random().nextBoolean();
        final ActiveLinkFault cable =
            world.cut(lost, rig.sites().stream().filter(site -> isCut && !lost.contains(site)).toList());
        stage.steady(CUT_MS);
        stage.measured("cable cut", isCut);
        stage.measured("in flight", stage.clients().amid(8, () -> lost.forEach(rig::kill)));
        for (final SiteProcess site : lost) {
            site.kill();
            Workspace.remove(rig.workspace().site(site.name()));
        }
        cable.close();
    }
}
