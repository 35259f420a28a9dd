package io.everbook.testkit.verify.scenario;

import io.everbook.testkit.verify.fault.FaultKind;
import io.everbook.testkit.verify.run.RunContext;
import io.everbook.testkit.verify.run.RunScript;

/**
 * A site starts with a configuration that conflicts with the other sites.
 *
 *
 * <p><b>Background.</b> On 1 October 2020 the Tokyo Stock Exchange was down for a day. A failover did not happen
 * because the meaning of a setting had changed five years earlier. Unless a wrong setting is detected at start-up, it
 * is found only during a failure.
 *
 *
 * <p><b>Steps.</b> Twice, a follower is restarted with half the live order limit of the other sites. Its configuration
 * is restored several seconds later.
 *
 *
 * <p><b>Checks.</b> The follower refuses to run, and its error names the key and both values. The other sites are
 * unaffected. With the correct configuration, the follower rejoins and catches up.
 */
final class OtherConfiguration implements RunScript {
    @Override
    public void play(final RunContext context) {
        context.steady(1_500);
        context.targets().snapshot();
        for (int time = 0; time < 2; time++) {
            context.strike(FaultKind.OTHER_CONFIGURATION).last().recover();
            context.steady(1_000);
        }
    }
}
