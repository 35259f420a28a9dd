package io.everbook.testkit.verify.scenario;

import io.everbook.testkit.verify.fault.FaultKind;
import io.everbook.testkit.verify.run.ActiveFault;
import io.everbook.testkit.verify.run.RunContext;
import io.everbook.testkit.verify.run.RunScript;

/**
 * All sites lose power at the same time.
 *
 *
 * <p><b>Background.</b> Different providers may share a power grid, a building or a region. On 28 April 2025 Spain and
 * Portugal lost power within seconds.
 *
 *
 * <p><b>Steps.</b> The sites run with {@code durability=DISK_QUORUM}. Three times, all hosts stop during a burst of
 * commands. Each loses all of its unsynced pages or a random half of them, and restarts with a new boot id.
 *
 *
 * <p><b>Checks.</b> A quorum has synced every acknowledged command, so none is lost or executed twice (I1, I10). Every
 * command in doubt is resolved (I7, I8). {@code MEMORY_QUORUM} does not give this guarantee; with it, the sites would
 * wait for an operator.
 */
final class AllPowerLost implements RunScript {
    private static final int CUTS = 3;
    private static final long AWAY_MS = 1_000;

    @Override
    public void play(final RunContext context) {
        context.steady(2_000);
        context.targets().snapshot();
        for (int cut = 1; cut <= CUTS; cut++) {
            final ActiveFault struck = context.strike(FaultKind.ALL_POWER_CUT);
            struck.last(AWAY_MS).recover();
            context.requireAnswers("power was restored to all sites");
            context.measured("in flight at cut " + cut, struck.record().inFlight());
            context.steady(2_000);
        }
    }
}
