package io.everbook.testkit.demo;

import io.everbook.api.EverbookException;
import io.everbook.site.Switchover;
import io.everbook.testkit.process.Rig;
import io.everbook.testkit.process.SiteProcess;
import io.everbook.testkit.verify.client.ClientHost;

/** Performs a switchover to the next site while trading continues. */
final class PlannedMove {
    private PlannedMove() {
    }

    /**
     * Performs the switchover.
     *
     * @param leader the leader that leads now.
     * @param rig its clients' media driver must be running.
     * @return the record of the leader change.
     */
    static Failover from(final SiteProcess leader, final Rig rig) {
        try (Switchover switchover =
            new Switchover(rig.config(leader.name()), null, rig.driverDirectory(ClientHost.NAME))) {
            switchover.states();
            final Failover failover =
                new Failover(Failover.Cause.MOVE, leader.name(), 0, System.nanoTime(), leader.stoppedAt());
            final Switchover.Moved moved = switchover.move(null);
            if (!moved.moved()) {
                throw new EverbookException("the switchover from " + moved.from() + " to the next site failed; the"
                    + " leader is " + moved.to());
            }
            failover.recovered(moved.to(), System.nanoTime());
            return failover;
        }
    }
}
