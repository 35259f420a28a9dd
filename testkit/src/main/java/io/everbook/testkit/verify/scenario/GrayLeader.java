package io.everbook.testkit.verify.scenario;

import io.everbook.testkit.verify.fault.FaultKind;
import io.everbook.testkit.verify.run.ActiveFault;
import io.everbook.testkit.verify.run.RunContext;

/** The common steps of the gray failure scenarios, in which the leader is running but degraded. */
final class GrayLeader {
    private static final long LASTS_MS = 12_000;
    private static final long SECOND_MS = 1_000;

    private GrayLeader() {
    }

    static void play(final RunContext context, final FaultKind kind) {
        context.targets().snapshot();
        final Rates rates = new Rates(context);
        final ActiveFault struck = context.strike(kind);
        final double share = rates.during(() -> struck.last(LASTS_MS));
        final String leader = context.targets().leader().map(site -> site.name()).orElse("none");
        struck.recover();
        context.require(share > 0, "no response while the leader was slow");
        context.measured("leadership moved", !leader.equals(struck.target()));
        context.steady(SECOND_MS);
    }
}
