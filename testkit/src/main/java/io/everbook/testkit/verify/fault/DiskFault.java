package io.everbook.testkit.verify.fault;

import io.everbook.testkit.process.SiteProcess;
import io.everbook.testkit.process.Workspace;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;

/**
 * A failure of a site's disk. The site is restarted when the fault ends. If it rejects the remaining data with an
 * explanation, it is seeded from the leader, as an operator would do.
 */
final class DiskFault extends Fault {
    /** A site may log any error while its machine is failing. */
    static final String EXPECTED = ".*";

    private static final long SEED_AGAIN_NS = TimeUnit.SECONDS.toNanos(2);
    private final Disaster disaster;
    private final boolean leader;
    private boolean struck;
    private long seededNs;

    /** What happens to a disk. */
    private enum Disaster {
        /** All or half of the unsynced data is lost. */
        POWER_CUT,
        FULL,
        /** Nothing can be written. */
        READ_ONLY,
        /** All data is lost. */
        LOST
    }

    private DiskFault(final SplittableRandom random, final Disaster disaster) {
        super(random, 1_500, 3_000);
        this.disaster = disaster;
        this.leader = random.nextBoolean();
    }

    static Fault powerCut(final SplittableRandom random) {
        return new DiskFault(random, Disaster.POWER_CUT);
    }

    static Fault full(final SplittableRandom random) {
        return new DiskFault(random, Disaster.FULL);
    }

    static Fault readOnly(final SplittableRandom random) {
        return new DiskFault(random, Disaster.READ_ONLY);
    }

    static Fault lost(final SplittableRandom random) {
        return new DiskFault(random, Disaster.LOST);
    }

    @Override
    public void strike(final FaultTargets targets) {
        victim(leader ? targets.leaderNow() : targets.followerNow(random()));
        targets.mayEnd(victim());
        if (disaster == Disaster.POWER_CUT) {
            targets.signal(victim(), "STOP");
        } else if (disaster == Disaster.LOST) {
            targets.kill(victim());
        }
    }

    @Override
    public void tick(final FaultTargets targets, final long lastNs) {
        // A site releases its reserve when the disk is full, so that space is taken as well.
        if (!struck || disaster == Disaster.FULL) {
            struck = true;
            switch (disaster) {
                case POWER_CUT -> cutPower(targets, victim(), random());
                case FULL -> targets.disk(victim()).fill(0);
                case READ_ONLY -> targets.disk(victim()).failReadOnly();
                default -> victim().kill();
            }
        }
    }

    @Override
    public void lift(final FaultTargets targets) {
        targets.kill(victim());
        victim().kill();
        switch (disaster) {
            case FULL -> targets.disk(victim()).free();
            case READ_ONLY -> targets.disk(victim()).repair();
            case LOST -> Workspace.remove(targets.workspace().site(victim().name()));
            default -> forgetBoot(targets, victim());
        }
        if (disaster != Disaster.LOST) {
            targets.start(victim());
            targets.mayEnd(victim());
        }
    }

    @Override
    public boolean isOver(final FaultTargets targets) {
        seed(targets);
        final boolean over = super.isOver(targets);
        if (over) {
            targets.mustRun(victim());
        }
        return over;
    }

    /** A peer that is not ready refuses the request, and the operator retries. */
    private void seed(final FaultTargets targets) {
        final long nowNs = System.nanoTime();
        if (!victim().isAlive() && targets.leader().isPresent()
            && (seededNs == 0 || nowNs - seededNs > SEED_AGAIN_NS)) {
            seededNs = nowNs;
            targets.startFromLeader(victim());
        }
    }

    static void cutPower(final FaultTargets targets, final SiteProcess site, final SplittableRandom random) {
        targets.disk(site).cutPower();
        targets.kill(site);
        site.kill();
        if (random.nextBoolean()) {
            targets.disk(site).restorePower();
        } else {
            targets.disk(site).restorePower(random.nextLong());
        }
    }

    /** Simulates a reboot by changing the boot id that the site and its journal have stored. */
    static void forgetBoot(final FaultTargets targets, final SiteProcess site) {
        forget(targets.workspace().site(site.name()).resolve("running"), "an earlier boot");
        forget(targets.workspace().journal(site.name()).resolve("writer.boot"), "1");
    }

    private static void forget(final Path noted, final String earlier) {
        try {
            if (Files.exists(noted)) {
                Files.writeString(noted, earlier);
            }
        } catch (final IOException e) {
            throw new UncheckedIOException("cannot write " + noted, e);
        }
    }
}
