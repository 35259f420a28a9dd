package io.everbook.testkit.verify.fault;

import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;

/**
 * The base class of faults that stop a follower, damage its files and restart it. The follower must refuse to run and
 * give the reason.
 */
abstract class RefusalFault extends Fault {
    private final List<String> complaints = new ArrayList<>();

    RefusalFault(final SplittableRandom random) {
        super(random, 4_000, 6_000);
    }

    /** Damages the files of the stopped site. */
    abstract void spoil(FaultTargets targets);

    final void complain(final String what) {
        complaints.add(victim().name() + what);
    }

    @Override
    public final boolean isSudden() {
        return false;
    }

    @Override
    public final void strike(final FaultTargets targets) {
        stopFollower(targets);
        spoil(targets);
        targets.start(victim());
        targets.mayEnd(victim());
    }

    @Override
    public final boolean isRipe() {
        return !victim().isAlive() || victim().state().ready();
    }

    @Override
    public final List<String> complaints() {
        return complaints;
    }
}
