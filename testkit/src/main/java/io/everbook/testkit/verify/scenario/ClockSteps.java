package io.everbook.testkit.verify.scenario;

import io.everbook.testkit.verify.fault.FaultKind;
import io.everbook.testkit.verify.run.RunContext;
import io.everbook.testkit.verify.run.RunScript;

/**
 * Wall clocks are stepped, and the leader fails while a follower's clock is behind.
 *
 *
 * <p><b>Background.</b> Clock corrections, leap seconds and resumed virtual machines all step the wall clock. Timeouts
 * based on that clock would cause elections, and timestamps taken from it could decrease.
 *
 *
 * <p><b>Steps.</b> Six times, a site's clock is stepped forwards or backwards by between 0.1 s and one hour. Then a
 * follower restarts with a clock that is seconds behind, and the leader is killed. Finally, all sites restart with
 * clocks that are a minute behind.
 *
 *
 * <p><b>Checks.</b> No outage exceeds the limit (I28), and record timestamps never decrease (I4).
 */
final class ClockSteps implements RunScript {
    @Override
    public void play(final RunContext context) {
        context.steady(1_500);
        context.targets().snapshot();
        for (int step = 0; step < 6; step++) {
            context.strike(FaultKind.CLOCK_STEP).last().recover();
            context.steady(500);
        }
        context.strike(FaultKind.CLOCK_SKEW).last().recover();
        context.steady(3_000);
        context.strike(FaultKind.ALL_CLOCKS_BEHIND).recover();
        context.steady(1_000);
    }
}
