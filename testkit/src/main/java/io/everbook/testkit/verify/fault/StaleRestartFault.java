package io.everbook.testkit.verify.fault;

import io.everbook.testkit.fault.network.ActiveLinkFault;

import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;

/**
 * Isolates the leader from the other sites, kills it, and restarts it while it is still isolated. Clients can reach it
 * throughout. It must not act as the leader again.
 */
final class StaleRestartFault extends Fault {
    private static final long RESTART_NS = TimeUnit.SECONDS.toNanos(2);
    private ActiveLinkFault inForce;
    private boolean started;
    private boolean led;

    private StaleRestartFault(final SplittableRandom random) {
        super(random, 9_000, 9_000);
    }

    static Fault of(final SplittableRandom random) {
        return new StaleRestartFault(random);
    }

    @Override
    public void strike(final FaultTargets targets) {
        victim(targets.leaderNow());
        inForce = targets.links().partition(List.of(victim().name()), targets.othersOf(victim()));
        targets.kill(victim());
    }

    @Override
    public void tick(final FaultTargets targets, final long lastNs) {
        if (!started && lastNs > RESTART_NS) {
            started = true;
            targets.start(victim());
        }
        led |= started && victim().state().isLeader();
    }

    @Override
    public void lift(final FaultTargets targets) {
        inForce.close();
    }

    @Override
    public List<String> complaints() {
        return led ? List.of(victim().name() + " acted as leader while another site was the leader") : List.of();
    }
}
