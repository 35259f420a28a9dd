package io.everbook.testkit.verify.scenario;

import io.everbook.testkit.verify.fault.FaultKind;
import io.everbook.testkit.verify.run.ActiveFault;
import io.everbook.testkit.verify.run.RunContext;
import io.everbook.testkit.verify.run.RunScript;

/**
 * Other programs saturate the CPUs and the disk of the leader's host.
 *
 *
 * <p><b>Background.</b> Hosts are shared with other tenants, or with backups and reporting jobs. A leader that is
 * scheduled late appears to have failed. If the followers are also busy, repeated elections can stop all trading.
 *
 *
 * <p><b>Steps.</b> For 30 s, twelve busy loops and three writers that call fsync run within the leader's CPU share. The
 * other sites have their own shares.
 *
 *
 * <p><b>Checks.</b> No outage exceeds the limit (I28), and there are at most three elections.
 *
 *
 * <p><b>Report.</b> The response rate before and during the fault, and the number of new epochs.
 */
final class BusyNeighbour implements RunScript {
    private static final long LASTS_MS = 30_000;
    private static final int MAX_ELECTIONS = 3;

    @Override
    public void play(final RunContext context) {
        context.targets().snapshot();
        final Rates rates = new Rates(context);
        final long epoch = context.targets().epoch();
        final ActiveFault struck = context.strike(FaultKind.BUSY_NEIGHBOUR);
        rates.during(() -> struck.last(LASTS_MS));
        struck.recover();
        final long epochs = context.targets().epoch() - epoch;
        context.measured("epochs begun", epochs);
        context.requireTiming(epochs <= MAX_ELECTIONS, epochs + " elections while the leader had a busy neighbour");
    }
}
