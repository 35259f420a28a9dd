package io.everbook.testkit.verify.fault;

import java.util.SplittableRandom;

/** Steps a site's wall clock forwards or backwards by up to an hour, and later corrects it. */
final class ClockStepFault extends Fault {
    private static final long[] STEPS_MS = {-3_600_000, -2_000, -100, 100, 2_000, 3_600_000};

    private ClockStepFault(final SplittableRandom random) {
        super(random, 800, 2_500);
    }

    static Fault of(final SplittableRandom random) {
        return new ClockStepFault(random);
    }

    @Override
    public void strike(final FaultTargets targets) {
        victim(random().nextBoolean() ? targets.leaderNow() : targets.followerNow(random()))
            .clock(STEPS_MS[random().nextInt(STEPS_MS.length)]);
    }

    @Override
    public void lift(final FaultTargets targets) {
        victim().clock(0);
    }
}
