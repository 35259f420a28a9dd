package io.everbook.testkit.verify.scenario;

import io.everbook.api.EverbookException;
import io.everbook.testkit.verify.fault.Cell;
import io.everbook.testkit.verify.fault.FaultKind;
import io.everbook.testkit.verify.fault.PartialFault;
import io.everbook.testkit.verify.fault.Traffic;
import io.everbook.testkit.verify.run.ActiveFault;
import io.everbook.testkit.verify.run.Disruption;
import io.everbook.testkit.verify.run.RunContext;
import io.everbook.testkit.verify.run.RunScript;

/**
 * The leader cannot commit the snapshot that an operator has requested.
 *
 * <p><b>Background.</b> Aeron does not check a leader's quorum while it waits for a snapshot.
 *
 * <p><b>Steps.</b> The leader's log is blocked, and a snapshot is requested at once.
 *
 * <p><b>Checks.</b> The other members serve every session within 3 s, and the former leader rejoins after the repair.
 */
final class StuckInSnapshot implements RunScript {
    private static final long LASTS_MS = 3_000;

    @Override
    public void play(final RunContext context) {
        context.targets().snapshot();
        context.steady(LASTS_MS);
        final PartialFault fault =
            new PartialFault(context.random().split(), new Cell(Traffic.LOG.outbound(), true, false));
        final ActiveFault struck = context.strike(FaultKind.BLOCKED_TRAFFIC, fault);
        context.targets().snapshot();
        new Operator(context).atMost(
            "outage ms", context.awaitService(struck.record().struckNs(), LASTS_MS).ms(), Disruption.LIMIT_MS);
        struck.lift();
        if (!context.watch(() -> fault.isOver(context.targets()), RunContext.BOUND_MS)) {
            throw new EverbookException(struck.target() + " did not rejoin within " + RunContext.BOUND_MS + " ms");
        }
        struck.over();
    }
}
