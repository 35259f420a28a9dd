package io.everbook.testkit.verify.scenario;

import io.everbook.testkit.verify.fault.FaultKind;
import io.everbook.testkit.verify.fault.OneFollowerFault;
import io.everbook.testkit.verify.run.ActiveFault;
import io.everbook.testkit.verify.run.Disruption;
import io.everbook.testkit.verify.run.RunContext;
import io.everbook.testkit.verify.run.RunScript;

/**
 * Of five members, the winner of an election keeps only one follower, while three members reach each other.
 *
 * <p><b>Steps.</b> The leader is isolated, and the network is partitioned as soon as another member has won. This is
 * done once for each {@link OneFollowerFault.Variant}.
 *
 * <p><b>Checks.</b> The three members serve every session within 3 s, and all members rejoin afterwards.
 */
final class WinnerWithOneFollower implements RunScript {
    private static final long LASTS_MS = 4_000;

    @Override
    public void play(final RunContext context) {
        context.targets().links().bypassSoundLinks();
        context.targets().snapshot();
        context.steady(1_500);
        for (final OneFollowerFault.Variant variant : OneFollowerFault.Variant.values()) {
            final ActiveFault struck =
                context.strike(FaultKind.ONE_FOLLOWER, new OneFollowerFault(context.random().split(), variant));
            new Operator(context).atMost("outage ms, " + variant,
                context.awaitService(struck.record().struckNs(), LASTS_MS).ms(), Disruption.LIMIT_MS);
            struck.recover();
        }
    }
}
