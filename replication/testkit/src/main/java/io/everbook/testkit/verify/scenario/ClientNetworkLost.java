package io.everbook.testkit.verify.scenario;

import io.everbook.testkit.verify.fault.FaultKind;
import io.everbook.testkit.verify.run.ActiveFault;
import io.everbook.testkit.verify.run.RunContext;
import io.everbook.testkit.verify.run.RunScript;

/**
 * A provider's machines are well, and its customers don't reach them.
 *
 * <p><b>What happened.</b> On 29 October 2025 a wrong change of configuration took down Azure Front Door, by which the
 * world reaches what runs at Azure, for hours. What stood behind it ran on and could be reached from within. A firewall
 * rule or a withdrawn route does the same to one site. Sites that only watch each other see nothing wrong.
 *
 * <p><b>What is injected.</b> Three times, for 10 s, no client reaches the site that leads. All sites reach each other,
 * and clients reach the others.
 *
 * <p><b>What must hold.</b> The leadership moves to a site that clients reach, within the limit (I28), once each time.
 *
 * <p><b>What is measured.</b> Answers a second before and meanwhile, and the epochs begun.
 */
final class ClientNetworkLost implements RunScript {
    private static final long LASTS_MS = 10_000;
    private static final int TIMES = 3;

    @Override
    public void play(final RunContext stage) {
        stage.rig().snapshot();
        final Rates rates = new Rates(stage);
        final long epoch = stage.rig().epoch();
        for (int i = 0; i < TIMES; i++) {
            final ActiveFault struck = stage.strike(FaultKind.CLIENTS_CUT_FROM_LEADER);
            rates.during(() -> struck.last(LASTS_MS));
            struck.recover();
        }
        final long epochs = stage.rig().epoch() - epoch;
        stage.measured("epochs begun", epochs);
        stage.require(epochs == TIMES, epochs + " elections while " + TIMES + " times clients didn't reach the leader");
    }
}
