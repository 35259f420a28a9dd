package io.everbook.testkit.verify.scenario;

import io.everbook.testkit.verify.fault.FaultKind;
import io.everbook.testkit.verify.run.ActiveFault;
import io.everbook.testkit.verify.run.RunContext;
import io.everbook.testkit.verify.run.RunScript;

/**
 * Somebody else's programs take the processors and the disk of the leader's machine.
 *
 * <p><b>What happened.</b> Machines of a cloud are shared, and so are an operator's own, with backups, scanners and
 * reports. A leader that gets its turn late is taken for dead though it lives; where its followers are as busy, one
 * election follows the other and nobody is answered.
 *
 * <p><b>What is injected.</b> For 30 s twelve busy loops and three writers that sync run within the share of this
 * machine that the leader has. The other sites have shares of their own.
 *
 * <p><b>What must hold.</b> The others are a quorum: no silence above the limit (I28), and at most three elections.
 *
 * <p><b>What is measured.</b> Answers a second before and meanwhile, and the epochs begun.
 */
final class BusyNeighbour implements RunScript {
    private static final long LASTS_MS = 30_000;
    private static final int MAX_ELECTIONS = 3;

    @Override
    public void play(final RunContext stage) {
        stage.rig().snapshot();
        final Rates rates = new Rates(stage);
        final long epoch = stage.rig().epoch();
        final ActiveFault struck = stage.strike(FaultKind.BUSY_NEIGHBOUR);
        rates.during(() -> struck.last(LASTS_MS));
        struck.recover();
        final long epochs = stage.rig().epoch() - epoch;
        stage.measured("epochs begun", epochs);
        stage.requireTiming(epochs <= MAX_ELECTIONS, epochs + " elections while the leader had a busy neighbour");
    }
}
