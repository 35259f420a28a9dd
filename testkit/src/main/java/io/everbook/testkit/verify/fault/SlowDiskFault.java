package io.everbook.testkit.verify.fault;

import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;

/** Simulates a slow disk by repeatedly blocking all writes to a site's file system. */
final class SlowDiskFault extends Fault {
    private static final long MIN_STALL_MS = 40;
    private static final long MAX_STALL_MS = 160;
    private final long stallMs;
    private long nextNs;

    private SlowDiskFault(final SplittableRandom random) {
        super(random, 1_500, 4_000);
        this.stallMs = random.nextLong(MIN_STALL_MS, MAX_STALL_MS);
    }

    static Fault of(final SplittableRandom random) {
        return new SlowDiskFault(random);
    }

    @Override
    public void strike(final FaultTargets targets) {
        victim(random().nextBoolean() ? targets.leaderNow() : targets.followerNow(random()));
    }

    @Override
    public void tick(final FaultTargets targets, final long lastNs) {
        if (lastNs >= nextNs) {
            targets.disk(victim()).stall(stallMs);
            nextNs = lastNs + 2 * TimeUnit.MILLISECONDS.toNanos(stallMs);
        }
    }

    @Override
    public void lift(final FaultTargets targets) {
        targets.askStates();
    }
}
