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
    public void strike(final FaultTargets rig) {
        victim(rig.leaderNow());
        inForce = rig.links().partition(List.of(victim().name()), rig.othersOf(victim()));
        rig.kill(victim());
    }

    @Override
    public void tick(final FaultTargets rig, final long lastNs) {
        if (!started && lastNs > RESTART_NS) {
            started = true;
            rig.start(victim());
        }
        led |= started && victim().state().isLeader();
    }

    @Override
    public void lift(final FaultTargets rig) {
        inForce.close();
    }

    @Override
    public List<String> complaints() {
        return led ? List.of(victim().name() + " acted as leader while another site was the leader") : List.of();
    }
}
