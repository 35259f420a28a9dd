package io.everbook.testkit.demo;

import io.everbook.testkit.process.Rig;
import io.everbook.testkit.process.SiteProcess;
import io.everbook.testkit.process.Waiting;
import io.everbook.testkit.verify.client.Clients;

/**
 * Changes the leader, either by killing it with commands in flight and restarting it, or by a {@link PlannedMove}.
 *
 *
 * <p>Commands in flight are counted on the client thread at the moment of the kill, so that no response can arrive
 * between the count and the kill.
 */
final class LeaderChange {
    /** The stop point at which a command is committed and applied, but its response has not been sent. */
    static final String BEFORE_EGRESS = "AFTER_COMMIT_BEFORE_EGRESS";
    private static final int BURST_EACH = 96;
    private static final int WANTED_IN_FLIGHT = 3 * DemoConfig.MIN_IN_FLIGHT;
    private static final long BURST_MS = 100;
    private static final long RECOVERY_MS = 20_000;
    private final Rig rig;
    private final Clients clients;

    LeaderChange(final Rig rig, final Clients clients) {
        this.rig = rig;
        this.clients = clients;
    }

    /**
     * Ends the leadership.
     *
     * @return the record of the leader change.
     */
    Failover begin(final Failover.Cause cause) {
        final SiteProcess leader = rig.leader();
        return switch (cause) {
            case MOVE -> PlannedMove.from(leader, rig);
            case KILL -> kill(leader, cause, 0);
            case KILL_BEFORE_EGRESS -> {
                stopBeforeEgress(leader);
                yield kill(leader, cause, 0);
            }
            case KILL_IN_BURST -> {
                burst();
                yield kill(leader, cause, BURST_EACH);
            }
        };
    }

    /**
     * Waits for responses to resume, restarts the killed site and waits until it has caught up. A switchover needs none
     * of these steps.
     */
    void complete(final Failover failover) {
        if (failover.cause() == Failover.Cause.MOVE) {
            return;
        }
        final SiteProcess killed = rig.site(failover.leader());
        killed.kill();
        final long answered = clients.answered();
        Waiting.until(() -> clients.answered() > answered + DemoConfig.MIN_IN_FLIGHT || !clients.isAlive(),
            RECOVERY_MS, () -> "responses after the loss of " + killed.name());
        killed.start();
        rig.awaitCaughtUp(killed);
        failover.recovered(rig.leader().name(), System.nanoTime());
    }

    private void stopBeforeEgress(final SiteProcess leader) {
        leader.arm(BEFORE_EGRESS);
        Waiting.until(leader::isStopped, RECOVERY_MS, () -> leader.name() + " to reach the stop point "
            + BEFORE_EGRESS);
        Waiting.until(() -> clients.open() >= WANTED_IN_FLIGHT, RECOVERY_MS, () -> "commands to be in flight");
    }

    /**
     * Sends a burst and waits for its first responses. The kill accompanies a second burst, so that some commands are
     * acknowledged, some committed, some being replicated and some not yet received.
     */
    private void burst() {
        final long before = clients.answered();
        clients.amid(BURST_EACH, () -> { });
        Waiting.holds(() -> clients.answered() != before, BURST_MS);
    }

    private Failover kill(final SiteProcess leader, final Failover.Cause cause, final int burst) {
        final long[] killedNs = new long[1];
        final int inFlight = clients.amid(burst, () -> {
            killedNs[0] = System.nanoTime();
            leader.killNow();
        });
        return new Failover(cause, leader.name(), inFlight, killedNs[0], leader.stoppedAt());
    }
}
