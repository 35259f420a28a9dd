package io.everbook.testkit.verify.fault;

import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;

/**
 * Suspends a site's process: for less than any timeout, for longer than the election timeouts, or in short repeated
 * intervals that simulate a slow CPU.
 */
final class PauseFault extends Fault {
    private static final long TURN_NS = TimeUnit.MILLISECONDS.toNanos(60);
    private final boolean leader;
    private final boolean inTurns;
    private boolean stopped;

    private PauseFault(
        final SplittableRandom random, final boolean leader, final boolean inTurns, final long minMs,
        final long maxMs) {
        super(random, minMs, maxMs);
        this.leader = leader;
        this.inTurns = inTurns;
    }

    static Fault brief(final SplittableRandom random) {
        return new PauseFault(random, true, false, 50, 150);
    }

    static Fault longOfLeader(final SplittableRandom random) {
        return new PauseFault(random, true, false, 1_000, 3_500);
    }

    static Fault longOfFollower(final SplittableRandom random) {
        return new PauseFault(random, false, false, 1_000, 3_500);
    }

    static Fault slowProcessor(final SplittableRandom random) {
        return new PauseFault(random, true, true, 1_500, 3_500);
    }

    @Override
    public void strike(final FaultTargets targets) {
        victim(leader ? targets.leaderNow() : targets.followerNow(random()));
        stop(targets, true);
    }

    @Override
    public void tick(final FaultTargets targets, final long lastNs) {
        if (inTurns) {
            stop(targets, lastNs / TURN_NS % 3 != 2);
        }
    }

    @Override
    public void lift(final FaultTargets targets) {
        stop(targets, false);
    }

    private void stop(final FaultTargets targets, final boolean stop) {
        if (stop != stopped) {
            stopped = stop;
            targets.signal(victim(), stop ? "STOP" : "CONT");
        }
    }
}
