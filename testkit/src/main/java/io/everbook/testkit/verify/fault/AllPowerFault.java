package io.everbook.testkit.verify.fault;

import io.everbook.testkit.process.SiteProcess;

import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;

/**
 * Cuts the power of all sites at the same moment. A site that reports its remaining data as too old or too damaged is
 * seeded from the leader, if there is one.
 */
final class AllPowerFault extends Fault {
    private static final long SEED_AGAIN_NS = TimeUnit.SECONDS.toNanos(10);
    private boolean cut;
    private long seededNs;

    private AllPowerFault(final SplittableRandom random) {
        super(random, 500, 1_500);
    }

    static Fault of(final SplittableRandom random) {
        return new AllPowerFault(random);
    }

    @Override
    public void strike(final FaultTargets targets) {
        victim(targets.leaderNow());
        targets.sites().forEach(site -> {
            targets.mayEnd(site);
            targets.signal(site, "STOP");
        });
    }

    @Override
    public void tick(final FaultTargets targets, final long lastNs) {
        if (!cut) {
            cut = true;
            targets.sites().forEach(site -> DiskFault.cutPower(targets, site, random()));
        }
    }

    @Override
    public boolean isRipe() {
        return cut;
    }

    @Override
    public void lift(final FaultTargets targets) {
        targets.sites().forEach(site -> {
            DiskFault.forgetBoot(targets, site);
            targets.start(site);
            targets.mayEnd(site);
        });
    }

    @Override
    public boolean isOver(final FaultTargets targets) {
        targets.sites().stream().filter(site -> !site.isAlive()).findFirst().ifPresent(site -> seed(targets, site));
        final boolean over = targets.sites().stream().allMatch(site -> isCaughtUp(targets, site));
        if (over) {
            targets.sites().forEach(targets::mustRun);
        }
        return over;
    }

    private void seed(final FaultTargets targets, final SiteProcess site) {
        final long nowNs = System.nanoTime();
        if (targets.leader().isPresent() && (seededNs == 0 || nowNs - seededNs > SEED_AGAIN_NS)) {
            seededNs = nowNs;
            targets.startFromLeader(site);
        }
    }
}
