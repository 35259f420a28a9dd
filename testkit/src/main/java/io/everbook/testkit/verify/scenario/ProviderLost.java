package io.everbook.testkit.verify.scenario;

import io.everbook.testkit.verify.fault.FaultKind;
import io.everbook.testkit.verify.run.ActiveFault;
import io.everbook.testkit.verify.run.RunContext;
import io.everbook.testkit.verify.run.RunScript;

/**
 * A provider fails without warning under load.
 *
 *
 * <p><b>Background.</b> On 15 April 2025 one zone of AWS Tokyo lost its main and backup power for about an hour. At the
 * exchanges hosted there, orders and cancels failed intermittently, and customers could not determine whether their
 * last orders had been executed.
 *
 *
 * <p><b>Steps.</b> The leader is killed three times: during a burst from all sessions, after a commit but before the
 * response, and after a journal append but before the events are published. Each time it later restarts with its files.
 * Then a site loses power twice. It loses all of its unsynced pages or a random half of them, and restarts with a new
 * boot id.
 *
 *
 * <p><b>Checks.</b> A new leader responds within the limit. No acknowledged order is lost or executed twice (I1, I10).
 * Every command in doubt is applied either once or not at all (I7), and a resend returns the original result (I8). The
 * restarted site reaches the same records (I2) and state (I11).
 *
 *
 * <p><b>Report.</b> The number of commands in flight and the longest outage, for each kind of fault.
 */
final class ProviderLost implements RunScript {
    private static final long AWAY_MS = 3_000;

    @Override
    public void play(final RunContext context) {
        context.steady(2_000);
        context.targets().snapshot();
        for (final FaultKind kind : new FaultKind[]{
            FaultKind.KILL_LEADER, FaultKind.KILL_BEFORE_EGRESS, FaultKind.KILL_AFTER_APPEND, FaultKind.POWER_CUT,
            FaultKind.POWER_CUT}) {
            final ActiveFault struck = context.strike(kind);
            context.requireAnswers("the loss of " + struck.target());
            struck.last(AWAY_MS).recover();
            context.measured(kind.label() + " in flight", struck.record().inFlight());
            context.steady(1_000);
        }
    }
}
