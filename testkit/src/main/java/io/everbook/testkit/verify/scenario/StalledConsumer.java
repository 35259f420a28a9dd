package io.everbook.testkit.verify.scenario;

import io.everbook.testkit.verify.fault.FaultKind;
import io.everbook.testkit.verify.run.ActiveFault;
import io.everbook.testkit.verify.run.RunContext;
import io.everbook.testkit.verify.run.RunScript;

/**
 * A client stops reading its events.
 *
 *
 * <p><b>Background.</b> When AWS Kinesis failed in us-east-1 in November 2020, producers blocked on their streams, and
 * the blocked threads stalled unrelated services.
 *
 *
 * <p><b>Steps.</b> One session after another stops reading for several seconds while its orders trade, and then
 * resumes.
 *
 *
 * <p><b>Checks.</b> Matching does not wait for the client, and every outage is shorter than one second. The stalled
 * client recovers the events that it missed and receives each one once and in order (I23).
 */
final class StalledConsumer implements RunScript {
    private static final long MAX_SILENCE_NS = 1_000_000_000;

    @Override
    public void play(final RunContext context) {
        context.steady(1_000);
        context.targets().snapshot();
        for (int session = 0; session < 4; session++) {
            final ActiveFault struck = context.strike(FaultKind.SLOW_READER);
            struck.last(4_000).recover();
            struck.record().measure(context.clients().answerTimes());
            context.requireTiming(struck.record().gapNs() < MAX_SILENCE_NS,
                "no client received a response for " + struck.record().gapNs() / 1_000_000 + " ms while one session"
                + " was not reading");
            context.steady(1_000);
        }
    }
}
