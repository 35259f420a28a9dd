package io.everbook.testkit.verify.scenario;

import io.everbook.testkit.process.SiteProcess;
import io.everbook.testkit.verify.fault.FaultKind;
import io.everbook.testkit.verify.run.ActiveFault;
import io.everbook.testkit.verify.run.RunContext;
import io.everbook.testkit.verify.run.RunScript;

/**
 * The leader loses its route to one follower.
 *
 * <p><b>What happened.</b> Tunnels between providers lose a peer, a key or an interface; routes are withdrawn by
 * mistake. Then a machine doesn't lose packets in silence: its own kernel refuses each send, at once and with an error,
 * and a program that takes this for its own failure stops serving everybody.
 *
 * <p><b>What is injected.</b> For 30 s the leader has no route to one follower, which reaches it as before.
 *
 * <p><b>What must hold.</b> The other follower and the leader are a quorum: at least nine tenths of the rate before, no
 * election, and fewer than 20 lines in the leader's log.
 *
 * <p><b>What is measured.</b> Answers a second before and meanwhile, the leader's lines, and the epochs begun.
 */
final class LostRoute implements RunScript {
    private static final long LASTS_MS = 30_000;
    private static final double LEAST_RATE = 0.9;
    private static final int MAX_LINES = 20;

    @Override
    public void play(final RunContext stage) {
        stage.rig().snapshot();
        final Rates rates = new Rates(stage);
        final SiteProcess leader = stage.rig().leader().orElseThrow();
        final long epoch = stage.rig().epoch();
        final int lines = stage.logLength(leader);
        final ActiveFault struck = stage.strike(FaultKind.LOST_ROUTE);
        final double share = rates.during(() -> struck.last(LASTS_MS));
        final long epochs = stage.rig().epoch() - epoch;
        final int written = stage.logLength(leader) - lines;
        struck.recover();
        stage.measured("epochs begun", epochs);
        stage.measured("lines in the leader's log", written);
        stage.requireTiming(share >= LEAST_RATE, "only " + share + " of the rate before while one route was gone");
        stage.require(epochs == 0, epochs + " elections while one route was gone");
        stage.require(written < MAX_LINES, written + " lines in the leader's log while one route was gone");
    }
}
