package io.everbook.testkit.verify;

import io.everbook.testkit.verify.fault.FaultKind;
import io.everbook.testkit.verify.run.ActiveFault;
import io.everbook.testkit.verify.run.RunContext;

import java.util.List;

/**
 * Checks that the cluster makes progress whenever it has a quorum. One site fails permanently, and a second fault then
 * removes the quorum. After only the second fault has ended, the sites must respond and keep responding.
 */
final class LivenessPhase {
    private static final long STEADY_MS = 5_000;
    private static final long MAX_SILENCE_MS = 2_000;
    private static final List<FaultKind> PERMANENT = List.of(FaultKind.KILL_LEADER, FaultKind.KILL_FOLLOWER,
        FaultKind.PAUSE_LEADER, FaultKind.PAUSE_FOLLOWER, FaultKind.ISOLATE_LEADER, FaultKind.ISOLATE_FOLLOWER);
    private static final List<FaultKind> HEALED =
        List.of(FaultKind.PAUSE_LEADER, FaultKind.ISOLATE_LEADER, FaultKind.UNPLUG_LEADER);
    private final RunContext context;

    LivenessPhase(final RunContext context) {
        this.context = context;
    }

    /** Runs the phase. The first fault stays active afterwards. */
    void run() {
        final ActiveFault forGood = strike(PERMANENT);
        context.excuse(forGood.target());
        requireAnswers("with the permanent fault " + forGood.kind().label());
        final ActiveFault healed = strike(HEALED);
        healed.last().recover();
        requireAnswers("once the quorum was restored after " + healed.kind().label());
        forGood.over();
        context.requireTiming(goesOn(),
            "responses stopped with a restored quorum and the permanent fault " + forGood.kind().label());
    }

    private ActiveFault strike(final List<FaultKind> kinds) {
        return context.strike(kinds.get(context.random().nextInt(kinds.size())));
    }

    private void requireAnswers(final String when) {
        final long before = context.clients().answered();
        context.requireLive(context.watch(() -> context.clients().answered() > before + 10, RunContext.BOUND_MS),
            () -> "no response within " + RunContext.BOUND_MS + " ms " + when);
    }

    private boolean goesOn() {
        boolean going = true;
        for (long ms = 0; going && ms < STEADY_MS; ms += MAX_SILENCE_MS / 4) {
            final long before = context.clients().answered();
            context.steady(MAX_SILENCE_MS / 4);
            going = context.watch(() -> context.clients().answered() > before, MAX_SILENCE_MS);
        }
        return going;
    }
}
