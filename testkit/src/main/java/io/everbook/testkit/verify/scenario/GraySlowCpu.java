package io.everbook.testkit.verify.scenario;

import io.everbook.testkit.verify.fault.FaultKind;
import io.everbook.testkit.verify.run.RunContext;
import io.everbook.testkit.verify.run.RunScript;

/**
 * The leader gets only a third of its CPU time.
 *
 *
 * <p><b>Background.</b> In December 2021 the internal network of AWS us-east-1 was degraded for hours. Connections
 * failed and responses were delayed, although no machine was down. A slow host still passes every liveness check.
 *
 *
 * <p><b>Steps.</b> For several seconds, the leader alternately pauses for 120 ms and runs for 60 ms. Client links are
 * unaffected.
 *
 *
 * <p><b>Checks.</b> The exchange continues to respond, under the same leader or a new one, and all invariants hold. All
 * sites have the same records after the fault ends.
 *
 *
 * <p><b>Report.</b> The response rate before and during the fault, and whether the leader changed.
 */
final class GraySlowCpu implements RunScript {
    @Override
    public void play(final RunContext context) {
        GrayLeader.play(context, FaultKind.SLOW_PROCESSOR);
    }
}
