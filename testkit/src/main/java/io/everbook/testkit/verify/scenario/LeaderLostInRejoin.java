package io.everbook.testkit.verify.scenario;

import io.aeron.cluster.ElectionState;
import io.everbook.api.EverbookException;
import io.everbook.embedded.StopPoint;
import io.everbook.testkit.process.SiteProcess;
import io.everbook.testkit.verify.fault.FaultTargets;
import io.everbook.testkit.verify.run.RunContext;
import io.everbook.testkit.verify.run.RunScript;

import java.util.List;

/**
 * The leader dies while a restarted member is joining its log.
 *
 * <p><b>Steps.</b> A member restarts, and the leader is killed when that member enters a step of its catch-up. The
 * killed leader is the next to restart, until each step has had its turn.
 *
 * <p><b>Checks.</b> The two remaining members serve every session within 1.5 s.
 */
final class LeaderLostInRejoin implements RunScript {
    private static final long OUTAGE_MS = 1_500;
    private static final List<ElectionState> STEPS = List.of(
        ElectionState.FOLLOWER_CATCHUP_INIT, ElectionState.FOLLOWER_CATCHUP_AWAIT, ElectionState.FOLLOWER_CATCHUP);

    @Override
    public void play(final RunContext context) {
        final FaultTargets targets = context.targets();
        final Operator operator = new Operator(context);
        targets.snapshot();
        context.steady(1_500);
        SiteProcess down = targets.leader().orElseThrow();
        targets.kill(down);
        for (final ElectionState step : STEPS) {
            final SiteProcess joining = down;
            targets.start(joining);
            joining.arm(StopPoint.ELECTION_STEP, step.code());
            if (!context.watch(joining::isStopped, Operator.PATIENCE_MS)) {
                throw new EverbookException(joining.name() + " did not reach " + step);
            }
            down = targets.leader().orElseThrow();
            final long killedNs = System.nanoTime();
            targets.kill(down);
            joining.release();
            operator.atMost("outage ms, " + step, context.awaitService(killedNs, OUTAGE_MS).ms(), OUTAGE_MS);
            context.requireAnswers("the loss of the leader in " + step);
        }
        operator.start(List.of(down));
    }
}
