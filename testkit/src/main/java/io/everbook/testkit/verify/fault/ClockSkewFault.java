package io.everbook.testkit.verify.fault;

import io.everbook.testkit.process.SiteProcess;

import java.util.List;
import java.util.SplittableRandom;

/**
 * Restarts a follower with a clock that is seconds behind and kills the leader, which leaves two members that disagree
 * about the time. One of them must lead, and engine time must not decrease. After both sites have recovered, the
 * follower is restarted with the correct time.
 */
final class ClockSkewFault extends Fault {
    private static final long MAX_BEHIND_MS = 4_000;
    private static final long MIN_BEHIND_MS = 1_500;
    private SiteProcess leader;
    private boolean killed;
    private boolean right;

    private ClockSkewFault(final SplittableRandom random) {
        super(random, 6_000, 8_000);
    }

    static Fault of(final SplittableRandom random) {
        return new ClockSkewFault(random);
    }

    @Override
    public boolean isSudden() {
        return false;
    }

    @Override
    public void strike(final FaultTargets targets) {
        leader = targets.leaderNow();
        final List<SiteProcess> members = targets.roles().members();
        victim(members.get((members.indexOf(leader) + 1) % members.size()));
        targets.kill(victim());
        targets.start(victim(), -random().nextLong(MIN_BEHIND_MS, MAX_BEHIND_MS));
    }

    @Override
    public void tick(final FaultTargets targets, final long lastNs) {
        if (!killed && isCaughtUp(targets, victim()) && leader.state().isLeader()) {
            killed = true;
            targets.kill(leader);
        }
    }

    @Override
    public void lift(final FaultTargets targets) {
        if (killed) {
            targets.start(leader);
        }
    }

    @Override
    public boolean isOver(final FaultTargets targets) {
        final boolean well = isCaughtUp(targets, victim()) && isCaughtUp(targets, leader);
        if (well && !right) {
            right = true;
            targets.kill(victim());
            targets.start(victim());
            return false;
        }
        return well;
    }
}
