package io.everbook.testkit.verify.scenario;

import io.everbook.testkit.verify.fault.FaultKind;
import io.everbook.testkit.verify.run.ActiveFault;
import io.everbook.testkit.verify.run.RunContext;
import io.everbook.testkit.verify.run.RunScript;

/**
 * One command makes the engine fail on every site.
 *
 *
 * <p><b>Background.</b> On 19 October 2023 the London Stock Exchange halted trading in all but its largest shares. The
 * fault was in the matching logic, so it also affected the replica. Replication does not protect against a
 * deterministic failure, and every restart replays the command that caused it.
 *
 *
 * <p><b>Steps.</b> The sites run an engine that fails on one particular order quantity, and a client sends such an
 * order under load. After the sites have halted, the operator quarantines the reported sequence on each of them, as
 * {@code everbook quarantine} does, and restarts them.
 *
 *
 * <p><b>Checks.</b> All sites halt at the same sequence, and none responds to a later command. After the restart, they
 * agree on the quarantined sequence before they vote. The sender receives CommandRejected with the reason QUARANTINED,
 * and every later command in flight is decided once (I1, I7). No acknowledged command is lost (I10), and the journals
 * are byte-identical, including the quarantined record (I2).
 *
 *
 * <p><b>Report.</b> The length of the outage.
 */
final class PoisonCommand implements RunScript {
    @Override
    public void play(final RunContext context) {
        context.steady(1_500);
        context.targets().snapshot();
        context.steady(500);
        final ActiveFault struck = context.strike(FaultKind.POISON);
        struck.last().recover();
        context.requireAnswers("the quarantine");
        struck.record().measure(context.clients().answerTimes());
        context.measured("ms without an answer", struck.record().gapNs() / 1_000_000);
        context.steady(1_500);
    }
}
