package io.everbook.testkit.verify.fault;

import io.everbook.cli.support.SystemCommand;

import java.io.File;
import java.util.SplittableRandom;

/**
 * Prevents a site from opening more files. The site must either continue or exit with an explanation. It is restarted
 * when the fault ends.
 */
final class DescriptorFault extends Fault {
    private DescriptorFault(final SplittableRandom random) {
        super(random, 2_000, 4_000);
    }

    static Fault of(final SplittableRandom random) {
        return new DescriptorFault(random);
    }

    @Override
    public boolean isSudden() {
        return false;
    }

    @Override
    public void strike(final FaultTargets targets) {
        victim(random().nextBoolean() ? targets.leaderNow() : targets.followerNow(random()));
        targets.mayEnd(victim());
        final String[] open = new File("/proc/" + victim().pid() + "/fd").list();
        final int limit = open == null ? 1 : open.length;
        SystemCommand.run("prlimit", "--pid", Long.toString(victim().pid()), "--nofile=" + limit + ":" + limit);
        targets.snapshot();
    }

    @Override
    public void lift(final FaultTargets targets) {
        targets.kill(victim());
        targets.start(victim());
    }
}
