package io.everbook.testkit.verify.fault;

import io.everbook.cli.support.SystemCommand;
import io.everbook.testkit.process.Workspace;

import java.nio.file.Path;
import java.util.List;
import java.util.SplittableRandom;

/**
 * Takes a cold copy of a follower's directory, and later kills the follower and restarts it from that copy. The
 * follower thereby loses log entries that it had acknowledged to the leader.
 */
final class OldDiskFault extends Fault {
    private Path copy;
    private boolean back;

    private OldDiskFault(final SplittableRandom random) {
        super(random, 12_000, 12_000);
    }

    static Fault of(final SplittableRandom random) {
        return new OldDiskFault(random);
    }

    @Override
    public boolean isSudden() {
        return false;
    }

    @Override
    public void strike(final FaultTargets targets) {
        stopFollower(targets);
        final Path site = targets.workspace().site(victim().name());
        copy = site.resolveSibling(victim().name() + ".old");
        SystemCommand.run("cp", "-a", "--sparse=always", site.toString(), copy.toString());
        targets.start(victim());
    }

    @Override
    public void tick(final FaultTargets targets, final long lastNs) {
        back |= isCaughtUp(targets, victim());
    }

    @Override
    public void lift(final FaultTargets targets) {
        targets.kill(victim());
        victim().kill();
        final Path site = targets.workspace().site(victim().name());
        Workspace.remove(site);
        SystemCommand.run("mv", copy.toString(), site.toString());
        targets.start(victim());
    }

    @Override
    public List<String> complaints() {
        return back ? List.of() : List.of(victim().name() + " did not catch up before its old disk was restored");
    }
}
