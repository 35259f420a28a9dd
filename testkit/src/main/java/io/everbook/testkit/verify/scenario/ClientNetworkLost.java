package io.everbook.testkit.verify.scenario;

import io.everbook.testkit.verify.fault.FaultKind;
import io.everbook.testkit.verify.run.ActiveFault;
import io.everbook.testkit.verify.run.RunContext;
import io.everbook.testkit.verify.run.RunScript;

/**
 * The leader is healthy, but clients cannot reach it.
 *
 *
 * <p><b>Background.</b> On 29 October 2025 a configuration error took down Azure Front Door for hours, while the
 * services behind it kept running. A firewall rule or a withdrawn route has the same effect on one site, and heartbeats
 * between sites do not detect it.
 *
 *
 * <p><b>Steps.</b> Three times, the clients are cut off from the current leader for 10 s. All other links work.
 *
 *
 * <p><b>Checks.</b> Each time, exactly one election moves the leadership to a reachable site within the limit (I28).
 *
 *
 * <p><b>Report.</b> The response rate before and during the fault, and the number of new epochs.
 */
final class ClientNetworkLost implements RunScript {
    private static final long LASTS_MS = 10_000;
    private static final int TIMES = 3;

    @Override
    public void play(final RunContext context) {
        context.targets().snapshot();
        final Rates rates = new Rates(context);
        final long epoch = context.targets().epoch();
        for (int i = 0; i < TIMES; i++) {
            final ActiveFault struck = context.strike(FaultKind.CLIENTS_CUT_FROM_LEADER);
            rates.during(() -> struck.last(LASTS_MS));
            struck.recover();
        }
        final long epochs = context.targets().epoch() - epoch;
        context.measured("epochs begun", epochs);
        context.require(epochs == TIMES, epochs + " elections while clients were cut off from the leader; expected "
            + TIMES);
    }
}
