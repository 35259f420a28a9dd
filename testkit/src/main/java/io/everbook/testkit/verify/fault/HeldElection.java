package io.everbook.testkit.verify.fault;

import io.aeron.cluster.ElectionState;
import io.everbook.embedded.StopPoint;
import io.everbook.testkit.fault.network.ActiveLinkFault;
import io.everbook.testkit.process.SiteProcess;
import io.everbook.testkit.process.Waiting;

import java.util.List;
import java.util.function.Consumer;

/** Holds the winner of an election at one step, so that a fault begins exactly there. */
final class HeldElection {
    private static final long WINNER_MS = 15_000;

    private HeldElection() {
    }

    /**
     * Isolates the leader, and runs an action when another member has won. The leader is then connected again.
     *
     * @param leader the present leader.
     * @param step the step at which the winner waits for the action.
     * @param action receives the winner. It must be quick, because the other members' timeouts are running.
     */
    static void run(
        final FaultTargets targets, final SiteProcess leader, final ElectionState step,
        final Consumer<SiteProcess> action) {
        final List<SiteProcess> others = targets.roles().members().stream().filter(site -> site != leader).toList();
        others.forEach(site -> site.arm(StopPoint.ELECTION_STEP, step.code()));
        final ActiveLinkFault cut = targets.links().isolate(leader.name());
        try {
            Waiting.until(() -> others.stream().anyMatch(SiteProcess::isStopped), WINNER_MS,
                () -> "the winner of an election without " + leader.name());
            action.accept(others.stream().filter(SiteProcess::isStopped).findFirst().orElseThrow());
        } finally {
            others.forEach(SiteProcess::release);
            cut.close();
        }
    }
}
