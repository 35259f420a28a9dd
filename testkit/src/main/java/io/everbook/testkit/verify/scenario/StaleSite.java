package io.everbook.testkit.verify.scenario;

import io.everbook.testkit.verify.fault.FaultKind;
import io.everbook.testkit.verify.run.ActiveFault;
import io.everbook.testkit.verify.run.RunContext;
import io.everbook.testkit.verify.run.RunScript;

/**
 * A former leader restarts without knowing that it has been replaced.
 *
 *
 * <p><b>Background.</b> On 24 January 2023 the recovery site of the New York Stock Exchange was still running when the
 * main site started. The opening auction was skipped for some symbols, and 4,341 trades were busted.
 *
 *
 * <p><b>Steps.</b> The leader is isolated from the other sites and killed, and a new leader is elected. The old leader
 * restarts while it is still isolated but reachable by clients. The partition then heals.
 *
 *
 * <p><b>Checks.</b> There is no split brain: the isolated site never leads or responds to a command. Epochs never
 * decrease, and every response comes from the log (I6). After rejoining, the site has exactly the records of the other
 * sites.
 */
final class StaleSite implements RunScript {
    @Override
    public void play(final RunContext context) {
        context.steady(1_500);
        context.targets().snapshot();
        for (int time = 0; time < 2; time++) {
            final ActiveFault struck = context.strike(FaultKind.STALE_RESTART);
            context.requireOtherLeader(struck.target(), "it was cut off and killed");
            context.requireAnswers("the loss of " + struck.target());
            struck.last().recover();
            context.steady(1_000);
        }
    }
}
