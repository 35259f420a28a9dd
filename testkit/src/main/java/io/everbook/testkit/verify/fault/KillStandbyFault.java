package io.everbook.testkit.verify.fault;

import java.util.SplittableRandom;

/** The standby's process is killed and restarted. The members must not be affected. */
final class KillStandbyFault extends Fault {
    KillStandbyFault(final SplittableRandom random) {
        super(random, 600, 2_000);
    }

    @Override
    public void strike(final FaultTargets targets) {
        targets.kill(victim(targets.roles().standby()));
    }

    @Override
    public void lift(final FaultTargets targets) {
        targets.start(victim());
    }
}
