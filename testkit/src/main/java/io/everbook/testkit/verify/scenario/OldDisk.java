package io.everbook.testkit.verify.scenario;

import io.everbook.testkit.verify.fault.FaultKind;
import io.everbook.testkit.verify.run.RunContext;
import io.everbook.testkit.verify.run.RunScript;

/**
 * A follower restarts from an old copy of its disk.
 *
 *
 * <p><b>Background.</b> Operators often restore a host from a backup during an outage, and cloud tools may do so
 * automatically when a volume is lost.
 *
 *
 * <p><b>Steps.</b> A follower's directory is copied. After several more seconds of trading, the follower is killed and
 * restarted from the copy.
 *
 *
 * <p><b>Checks.</b> The follower recovers the missing data from the other sites and ends with byte-identical records.
 * No acknowledged command is lost.
 */
final class OldDisk implements RunScript {
    @Override
    public void play(final RunContext context) {
        context.steady(1_500);
        context.targets().snapshot();
        context.strike(FaultKind.OLD_DISK).last().recover();
        context.steady(1_000);
    }
}
