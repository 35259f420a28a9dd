package io.everbook.testkit.verify.fault;

import java.util.SplittableRandom;

/** The standby's process is killed and restarted. The members must not be affected. */
final class KillStandbyFault extends Fault {
    KillStandbyFault(final SplittableRandom random) {
        super(random, 600, 2_000);
    }

    @Override
    public void strike(final FaultTargets rig) {
        rig.kill(victim(rig.roles().standby()));
    }

    @Override
    public void lift(final FaultTargets rig) {
        rig.start(victim());
    }
}
