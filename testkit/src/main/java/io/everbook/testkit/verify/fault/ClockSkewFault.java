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
    public void strike(final FaultTargets rig) {
        leader = rig.leaderNow();
        final List<SiteProcess> members = rig.roles().members();
        victim(members.get((members.indexOf(leader) + 1) % members.size()));
        rig.kill(victim());
        rig.start(victim(), -random().nextLong(MIN_BEHIND_MS, MAX_BEHIND_MS));
    }

    @Override
    public void tick(final FaultTargets rig, final long lastNs) {
        if (!killed && isCaughtUp(rig, victim()) && leader.state().isLeader()) {
            killed = true;
            rig.kill(leader);
        }
    }

    @Override
    public void lift(final FaultTargets rig) {
        if (killed) {
            rig.start(leader);
        }
    }

    @Override
    public boolean isOver(final FaultTargets rig) {
        final boolean well = isCaughtUp(rig, victim()) && isCaughtUp(rig, leader);
        if (well && !right) {
            right = true;
            rig.kill(victim());
            rig.start(victim());
            return false;
        }
        return well;
    }
}
