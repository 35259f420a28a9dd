package io.everbook.testkit.verify.scenario;

import io.everbook.testkit.verify.fault.FaultKind;
import io.everbook.testkit.verify.run.ActiveFault;
import io.everbook.testkit.verify.run.RunContext;
import io.everbook.testkit.verify.run.RunScript;

/**
 * All providers lose their power at once.
 *
 * <p><b>What happened.</b> Sites of different providers may share more than their operators know: a grid, a building, a
 * region. On 28 April 2025 the whole of Spain and Portugal lost its power within seconds.
 *
 * <p><b>What is injected.</b> Sites with {@code durability=DISK_QUORUM}. Three times, amid a burst of commands, the
 * machines of all three stop at the same moment; what each had not forced to its disk is gone, or a random half of
 * those pages. They come up with other boot ids.
 *
 * <p><b>What must hold.</b> An acknowledged command was forced by a quorum of the sites, so that none is lost and none
 * is executed twice (I1, I10), and every command in doubt comes to a definite answer (I7, I8). With
 * {@code MEMORY_QUORUM} this is not promised, and sites refuse to go on by themselves.
 */
final class AllPowerLost implements RunScript {
    private static final int CUTS = 3;
    private static final long AWAY_MS = 1_000;

    @Override
    public void play(final RunContext stage) {
        stage.steady(2_000);
        stage.rig().snapshot();
        for (int cut = 1; cut <= CUTS; cut++) {
            final ActiveFault struck = stage.strike(FaultKind.ALL_POWER_CUT);
            struck.last(AWAY_MS).recover();
            stage.requireAnswers("the power came back everywhere");
            stage.measured("in flight at cut " + cut, struck.record().inFlight());
            stage.steady(2_000);
        }
    }
}
