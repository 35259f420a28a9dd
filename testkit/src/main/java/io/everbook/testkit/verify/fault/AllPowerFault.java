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
    public void strike(final FaultTargets rig) {
        victim(rig.leaderNow());
        rig.sites().forEach(site -> {
            rig.mayEnd(site);
            rig.signal(site, "STOP");
        });
    }

    @Override
    public void tick(final FaultTargets rig, final long lastNs) {
        if (!cut) {
            cut = true;
            rig.sites().forEach(site -> DiskFault.cutPower(rig, site, random()));
        }
    }

    @Override
    public boolean isRipe() {
        return cut;
    }

    @Override
    public void lift(final FaultTargets rig) {
        rig.sites().forEach(site -> {
            DiskFault.forgetBoot(rig, site);
            rig.start(site);
            rig.mayEnd(site);
        });
    }

    @Override
    public boolean isOver(final FaultTargets rig) {
        rig.sites().stream().filter(site -> !site.isAlive()).findFirst().ifPresent(site -> seed(rig, site));
        final boolean over = rig.sites().stream().allMatch(site -> isCaughtUp(rig, site));
        if (over) {
            rig.sites().forEach(rig::mustRun);
        }
        return over;
    }

    private void seed(final FaultTargets rig, final SiteProcess site) {
        final long nowNs = System.nanoTime();
        if (rig.leader().isPresent() && (seededNs == 0 || nowNs - seededNs > SEED_AGAIN_NS)) {
            seededNs = nowNs;
            rig.startFromLeader(site);
        }
    }
}
