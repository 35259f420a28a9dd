package io.everbook.testkit.verify.scenario;

import io.everbook.testkit.verify.fault.FaultKind;
import io.everbook.testkit.verify.run.ActiveFault;
import io.everbook.testkit.verify.run.RunContext;
import io.everbook.testkit.verify.run.RunScript;

/**
 * One session sends commands as fast as it can.
 *
 *
 * <p><b>Background.</b> On 9 October 2018 a flood of messages from one participant brought down a gateway of the Tokyo
 * Stock Exchange. About forty firms could neither trade nor cancel through it.
 *
 *
 * <p><b>Steps.</b> A session repeatedly sends at its maximum rate for one second.
 *
 *
 * <p><b>Checks.</b> The session's window limits its commands in flight, and further submissions are refused
 * immediately. Other sessions continue to receive responses, including those to cancels and halts. No site fails, and
 * every outage during a flood is shorter than one second.
 */
final class FloodBySession implements RunScript {
    private static final long MAX_SILENCE_NS = 1_000_000_000;

    @Override
    public void play(final RunContext context) {
        context.steady(1_000);
        context.targets().snapshot();
        for (int flood = 0; flood < 6; flood++) {
            final ActiveFault struck = context.strike(FaultKind.FLOOD);
            struck.last().recover();
            struck.record().measure(context.clients().answerTimes());
            context.requireTiming(struck.record().gapNs() < MAX_SILENCE_NS,
                "no client received a response for " + struck.record().gapNs() / 1_000_000 + " ms during a flood");
            context.steady(500);
        }
    }
}
