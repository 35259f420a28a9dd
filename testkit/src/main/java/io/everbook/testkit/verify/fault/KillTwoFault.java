package io.everbook.testkit.verify.fault;

import io.everbook.testkit.process.SiteProcess;

import java.util.List;
import java.util.SplittableRandom;

/**
 * Kills two of three members, so that there is no quorum until they restart. Their hosts keep running, so data in the
 * page cache survives.
 */
final class KillTwoFault extends Fault {
    private List<SiteProcess> killed = List.of();

    private KillTwoFault(final SplittableRandom random) {
        super(random, 500, 1_500);
    }

    static Fault of(final SplittableRandom random) {
        return new KillTwoFault(random);
    }

    @Override
    public void strike(final FaultTargets targets) {
        final SiteProcess spared = random().nextBoolean() ? targets.leaderNow() : targets.followerNow(random());
        killed = targets.roles().members().stream().filter(site -> site != spared).toList();
        killed.forEach(targets::kill);
        victim(killed.get(0));
    }

    @Override
    public void lift(final FaultTargets targets) {
        killed.forEach(targets::start);
    }

    @Override
    public boolean isOver(final FaultTargets targets) {
        return killed.stream().allMatch(site -> isCaughtUp(targets, site));
    }
}
