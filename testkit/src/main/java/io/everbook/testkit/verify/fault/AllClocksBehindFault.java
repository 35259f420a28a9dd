package io.everbook.testkit.verify.fault;

import java.util.SplittableRandom;

/**
 * Restarts all sites with clocks that are behind by more than the restart takes. No site can correct another, so the
 * log's timestamps decrease. The clocks stay behind.
 */
final class AllClocksBehindFault extends Fault {
    private static final long BEHIND_MS = 60_000;

    AllClocksBehindFault(final SplittableRandom random) {
        super(random, 0, 0);
    }

    @Override
    public void strike(final FaultTargets targets) {
        atNoSite();
        targets.sites().forEach(targets::kill);
    }

    @Override
    public void lift(final FaultTargets targets) {
        targets.sites().forEach(site -> targets.start(site, -BEHIND_MS));
    }

    @Override
    public boolean isOver(final FaultTargets targets) {
        return targets.sites().stream().allMatch(site -> isCaughtUp(targets, site));
    }
}
