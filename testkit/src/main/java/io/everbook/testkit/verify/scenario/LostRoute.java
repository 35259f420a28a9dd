package io.everbook.testkit.verify.scenario;

import io.everbook.testkit.process.SiteProcess;
import io.everbook.testkit.verify.fault.FaultKind;
import io.everbook.testkit.verify.run.ActiveFault;
import io.everbook.testkit.verify.run.RunContext;
import io.everbook.testkit.verify.run.RunScript;

/**
 * The leader loses its route to one follower.
 *
 *
 * <p><b>Background.</b> When a tunnel or a route disappears, the kernel fails each send immediately instead of dropping
 * the packet. A program that treats this error as fatal stops serving all of its clients.
 *
 *
 * <p><b>Steps.</b> For 30 s the leader has no route to one follower. The opposite direction still works.
 *
 *
 * <p><b>Checks.</b> The leader and the other follower sustain at least 90 % of the previous rate. There is no election,
 * and the leader logs fewer than 20 lines.
 *
 *
 * <p><b>Report.</b> The response rate before and during the fault, and the numbers of log lines and new epochs.
 */
final class LostRoute implements RunScript {
    private static final long LASTS_MS = 30_000;
    private static final double LEAST_RATE = 0.9;
    private static final int MAX_LINES = 20;

    @Override
    public void play(final RunContext context) {
        context.targets().snapshot();
        final Rates rates = new Rates(context);
        final SiteProcess leader = context.targets().leader().orElseThrow();
        final long epoch = context.targets().epoch();
        final int lines = context.logLength(leader);
        final ActiveFault struck = context.strike(FaultKind.LOST_ROUTE);
        final double share = rates.during(() -> struck.last(LASTS_MS));
        final long epochs = context.targets().epoch() - epoch;
        final int written = context.logLength(leader) - lines;
        struck.recover();
        context.measured("epochs begun", epochs);
        context.measured("lines in the leader's log", written);
        context.requireTiming(share >= LEAST_RATE,
            "the rate fell to " + share + " of its previous value while one route was missing");
        context.require(epochs == 0, epochs + " elections while one route was missing; expected none");
        context.require(written < MAX_LINES,
            written + " lines in the leader's log while one route was missing; expected fewer than " + MAX_LINES);
    }
}
