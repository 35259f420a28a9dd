package io.everbook.testkit.verify.fault;

import io.aeron.cluster.ElectionState;
import io.everbook.embedded.StopPoint;
import io.everbook.testkit.fault.network.ActiveLinkFault;
import io.everbook.testkit.process.SiteProcess;

import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;

/**
 * Interrupts several elections in a row. The leader is cut off, which leaves it with an uncommitted tail, and the first
 * member that reaches a given step of the election is killed and started again. The steps take turns through a run.
 */
final class ElectionFault extends Fault {
    /** Longer than the heartbeat timeout, even when the sites have raised it. */
    private static final long CUT_NS = TimeUnit.MILLISECONDS.toNanos(1_500);
    /** Some steps occur only if the logs differ, so the wait for a step is limited. */
    private static final long STEP_NS = TimeUnit.SECONDS.toNanos(4);
    private static final long NO_STEP = -1;

    private List<SiteProcess> members = List.of();
    private ActiveLinkFault cut;
    private boolean hasCut;
    private long cutNs;

    ElectionFault(final SplittableRandom random) {
        super(random, 20_000, 25_000);
    }

    @Override
    public void strike(final FaultTargets targets) {
        members = targets.roles().members();
        at(targets.leaderNow());
        armNextStep(targets);
        tick(targets, 0);
    }

    @Override
    public void tick(final FaultTargets targets, final long lastNs) {
        if (lastNs - cutNs > CUT_NS) {
            heal();
        }
        if (restartStopped(targets) || hasCut && lastNs - cutNs > STEP_NS) {
            armNextStep(targets);
        } else if (!hasCut && members.stream().allMatch(site -> site.state().caughtUp())) {
            targets.leader().ifPresent(leader -> {
                cut = targets.links().partition(List.of(leader.name()), targets.othersOf(leader));
                hasCut = true;
                cutNs = lastNs;
            });
        }
    }

    @Override
    public void lift(final FaultTargets targets) {
        heal();
        members.forEach(site -> site.arm(StopPoint.ELECTION_STEP, NO_STEP));
    }

    @Override
    public boolean isOver(final FaultTargets targets) {
        return !restartStopped(targets) && members.stream().allMatch(site -> isCaughtUp(targets, site));
    }

    /** The step is reached in the election that is running, in a restarted site's, or in one that a cut starts. */
    private void armNextStep(final FaultTargets targets) {
        final ElectionState step = targets.electionSteps().next();
        members.forEach(site -> site.arm(StopPoint.ELECTION_STEP, step.code()));
        heal();
        hasCut = false;
    }

    private boolean restartStopped(final FaultTargets targets) {
        final List<SiteProcess> stopped = members.stream().filter(SiteProcess::isStopped).toList();
        for (final SiteProcess site : stopped) {
            targets.electionSteps().onInterrupted(ElectionState.get(site.stoppedAt()));
            targets.kill(site);
            targets.start(site);
        }
        return !stopped.isEmpty();
    }

    private void heal() {
        if (cut != null) {
            cut.close();
            cut = null;
        }
    }
}
