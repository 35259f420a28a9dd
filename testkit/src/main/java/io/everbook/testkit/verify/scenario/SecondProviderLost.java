package io.everbook.testkit.verify.scenario;

import io.everbook.testkit.verify.fault.FaultKind;
import io.everbook.testkit.verify.run.ActiveFault;
import io.everbook.testkit.verify.run.RunContext;
import io.everbook.testkit.verify.run.RunScript;

/**
 * Two providers fail in succession.
 *
 *
 * <p><b>Background.</b> AWS had an outage on 20 October 2025, and Azure on 29 October 2025. A venue that has moved
 * everything to its remaining provider has no redundancy for the second failure.
 *
 *
 * <p><b>Steps.</b> The leader is killed, restarts and reports CAUGHT_UP, and then the new leader is killed. This is
 * repeated without waiting for CAUGHT_UP, so that there is temporarily no quorum.
 *
 *
 * <p><b>Checks.</b> In the first case, the second failure is an ordinary failover. In the second case, trading resumes
 * as soon as the first site is back, and no acknowledged command is lost or executed twice. With MEMORY_QUORUM this
 * holds because the first site lost only its process. A power loss followed by a second failure before CAUGHT_UP is
 * outside that guarantee.
 */
final class SecondProviderLost implements RunScript {
    @Override
    public void play(final RunContext context) {
        context.steady(1_500);
        context.targets().snapshot();
        after(context);
        context.steady(1_500);
        before(context);
        context.steady(1_500);
    }

    private static void after(final RunContext context) {
        for (int loss = 0; loss < 2; loss++) {
            final ActiveFault struck = context.strike(FaultKind.KILL_LEADER);
            context.requireAnswers("the loss of " + struck.target());
            struck.last(1_000).recover();
        }
    }

    private static void before(final RunContext context) {
        final ActiveFault first = context.strike(FaultKind.KILL_LEADER);
        context.requireAnswers("the loss of " + first.target());
        first.lift();
        final ActiveFault second = context.strike(FaultKind.KILL_LEADER);
        context.require(!second.target().equals(first.target()), "the same site was lost twice");
        second.last(2_000).recover();
        first.recover();
    }
}
