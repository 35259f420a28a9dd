package io.everbook.testkit.verify.scenario;

import io.everbook.testkit.verify.fault.FaultKind;
import io.everbook.testkit.verify.run.ActiveFault;
import io.everbook.testkit.verify.run.RunContext;
import io.everbook.testkit.verify.run.RunScript;

/**
 * Instrument states survive a failover.
 *
 *
 * <p><b>Background.</b> On 24 January 2023 some symbols at the New York Stock Exchange went straight into continuous
 * trading, because a system assumed that the opening auction had taken place. A failover that forgets a halt allows
 * trades that must not happen.
 *
 *
 * <p><b>Steps.</b> Every few seconds the operator restricts an instrument to cancels, cancels one session's orders,
 * halts the instrument and reopens it. Meanwhile the leader is killed eight times.
 *
 *
 * <p><b>Checks.</b> Each command sees the state set by the last transition before it in the log. No order enters a
 * halted instrument, and none is rejected for its state by an open one (I22). Each operator command is executed once.
 */
final class SessionPhase implements RunScript {
    @Override
    public void play(final RunContext context) {
        context.steady(1_000);
        context.targets().snapshot();
        for (int loss = 0; loss < 8; loss++) {
            final ActiveFault struck = context.strike(FaultKind.KILL_LEADER);
            context.requireAnswers("the loss of " + struck.target());
            struck.last(300).recover();
            context.steady(context.random().nextLong(700));
        }
    }
}
