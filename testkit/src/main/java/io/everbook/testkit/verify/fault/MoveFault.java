package io.everbook.testkit.verify.fault;

import io.everbook.testkit.process.SiteProcess;

import java.util.List;
import java.util.SplittableRandom;

/**
 * A planned migration in which the standby and a member swap roles. Optionally the old leader is killed during the
 * migration and restarted, and the operator repeats the command. Nothing may be lost in either case.
 */
final class MoveFault extends Procedure {
    private final boolean killsLeader;

    private MoveFault(final SplittableRandom random, final boolean killsLeader) {
        super(random);
        this.killsLeader = killsLeader;
    }

    static Fault plain(final SplittableRandom random) {
        return new MoveFault(random, false);
    }

    static Fault withKill(final SplittableRandom random) {
        return new MoveFault(random, true);
    }

    @Override
    public void strike(final FaultTargets targets) {
        final SiteProcess target = targets.roles().standby();
        final List<SiteProcess> members = targets.roles().allBut(anyOf(targets.roles().members()));
        awaitCaughtUp(targets, targets.sites());
        if (killsLeader) {
            moveAndKill(targets, target, members, at(targets.leaderNow()));
        } else {
            atNoSite();
            move(targets, target, members);
        }
        awaitCaughtUp(targets, targets.sites());
    }

    private void moveAndKill(
        final FaultTargets targets, final SiteProcess target, final List<SiteProcess> members,
        final SiteProcess leader) {
        final OperatorCommand command = moveCommand(targets, target, members);
        then(targets.roles()::beginMigration);
        if (random().nextBoolean()) {
            then(command::poll);
            pause(500, 2_500);
        } else {
            await("the migration to begin",
                () -> command.poll() || !leader.state().isLeader() || !hasRole(target, "STANDBY"));
        }
        then(() -> targets.kill(leader));
        pause(600, 2_000);
        then(() -> targets.start(leader));
        repeat(command, () -> vote(members));
        awaitMigration(targets, members);
    }
}
