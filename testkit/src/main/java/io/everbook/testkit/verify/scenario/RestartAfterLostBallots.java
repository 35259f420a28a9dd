package io.everbook.testkit.verify.scenario;

import io.everbook.testkit.process.SiteProcess;
import io.everbook.testkit.verify.fault.Cell;
import io.everbook.testkit.verify.fault.FaultKind;
import io.everbook.testkit.verify.fault.FaultTargets;
import io.everbook.testkit.verify.fault.PartialFault;
import io.everbook.testkit.verify.fault.Traffic;
import io.everbook.testkit.verify.run.ActiveFault;
import io.everbook.testkit.verify.run.RunContext;
import io.everbook.testkit.verify.run.RunScript;

import java.util.List;

/**
 * A member that once requested votes in vain is restarted.
 *
 * <p><b>Steps.</b> A follower's consensus messages are dropped while the other follower is down, so its ballots fail
 * and raise its term. The other follower returns, the block ends, and the first follower is killed and restarted.
 *
 * <p><b>Checks.</b> The restart causes no election.
 */
final class RestartAfterLostBallots implements RunScript {
    private static final long BALLOTS_MS = 8_000;
    private static final long SETTLE_MS = 2_000;

    @Override
    public void play(final RunContext context) {
        final FaultTargets targets = context.targets();
        final Operator operator = new Operator(context);
        targets.snapshot();
        context.steady(SETTLE_MS);
        final SiteProcess leader = targets.leader().orElseThrow();
        final ActiveFault struck = context.strike(FaultKind.BLOCKED_TRAFFIC,
            new PartialFault(context.random().split(), new Cell(Traffic.CONSENSUS.outbound(), false, false)));
        final SiteProcess mute =
            targets.sites().stream().filter(site -> site.name().equals(struck.target())).findAny().orElseThrow();
        final SiteProcess other =
            targets.sites().stream().filter(site -> site != leader && site != mute).findAny().orElseThrow();
        targets.kill(other);
        struck.record().quorumRemoved();
        context.steady(BALLOTS_MS);
        operator.start(List.of(other));
        struck.recover();
        context.steady(SETTLE_MS);
        if (operator.leads(mute)) {
            operator.lead(leader);
            context.steady(SETTLE_MS);
        }
        final long epoch = targets.epoch();
        targets.kill(mute);
        operator.start(List.of(mute));
        context.steady(SETTLE_MS);
        context.require(targets.epoch() == epoch,
            "the restart of a follower raised the epoch from " + epoch + " to " + targets.epoch());
    }
}
