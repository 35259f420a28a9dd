package io.everbook.testkit.verify.scenario;

import io.everbook.testkit.verify.fault.FaultKind;
import io.everbook.testkit.verify.run.ActiveFault;
import io.everbook.testkit.verify.run.RunContext;
import io.everbook.testkit.verify.run.RunScript;

import java.util.List;

/**
 * A former leader restarts without knowing that it has been replaced.
 *
 *
 * <p><b>Background.</b> On 24 January 2023 the recovery site of the New York Stock Exchange was still running when the
 * main site started. The opening auction was skipped for some symbols, and 4,341 trades were busted.
 *
 *
 * <p><b>Steps.</b> The leader is isolated from the other sites but reachable by clients, until a new leader is elected
 * and the partition heals. This is repeated twice with a leader that is also killed, and restarts while it is isolated.
 *
 *
 * <p><b>Checks.</b> There is no split brain: the isolated site acknowledges no command (I1), and does not lead after
 * its restart. Epochs never decrease, and every response comes from the log (I6). After rejoining, the site has exactly
 * the records of the other sites.
 */
final class StaleSite implements RunScript {
    private static final List<FaultKind> FAULTS =
        List.of(FaultKind.ISOLATE_LEADER_FROM_SITES, FaultKind.STALE_RESTART, FaultKind.STALE_RESTART);

    @Override
    public void play(final RunContext context) {
        context.steady(1_500);
        context.targets().snapshot();
        for (final FaultKind kind : FAULTS) {
            final ActiveFault struck = context.strike(kind);
            context.requireOtherLeader(struck.target(), "it was cut off");
            context.requireAnswers("the loss of " + struck.target());
            struck.last().recover();
            context.steady(1_000);
        }
    }
}
