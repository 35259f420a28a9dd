package io.everbook.site.service;

import io.aeron.cluster.service.Cluster;
import io.everbook.api.EventCursor;
import io.everbook.engine.EventBuffer;
import io.everbook.logging.Log;
import io.everbook.protocol.CommandAcceptedDecoder;
import io.everbook.protocol.LeaderMoveDecoder;
import io.everbook.protocol.LeaderMovingEncoder;
import io.everbook.protocol.MessageHeaderDecoder;
import io.everbook.protocol.MessageHeaderEncoder;
import io.everbook.protocol.MoveLeaderDecoder;
import io.everbook.site.SiteClock;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * Observes the steps of a switchover in the log and passes them to the site's {@code LeaderMover}. On the leader it
 * asks clients to pause. Late steps, as in a replay of the log, are ignored, since losing a step is harmless.
 *
 * <p>The service's thread writes, and any thread may read.
 */
public final class LeaderMoves {
    /** The switchover is requested, and the leader decides on it. */
    public static final int ASKED = 1;
    /** The switchover has begun: clients pause, and commands in flight are decided. */
    public static final int BEGUN = 2;
    /** Every site elects now. */
    public static final int ELECT = 3;

    private static final Log LOGGER = Log.of(LeaderMoves.class);
    private static final int MOVING_LENGTH = MessageHeaderEncoder.ENCODED_LENGTH + LeaderMovingEncoder.BLOCK_LENGTH;
    private static final long LATE_NS = TimeUnit.SECONDS.toNanos(1);

    private final MessageHeaderDecoder messageHeader = new MessageHeaderDecoder();
    private final LeaderMoveDecoder move = new LeaderMoveDecoder();
    private final UnsafeBuffer moving = new UnsafeBuffer(new byte[MOVING_LENGTH]);
    private final SiteClock clock;
    private final Runnable onStep;
    private volatile Step newest = new Step(0, 0, -1, 0);
    private volatile Map<String, Long> refusal = Map.of();

    /** The hook wakes the thread that reads the steps, because clients stay paused while it sleeps. */
    public LeaderMoves(final SiteClock clock, final Runnable onStep) {
        this.clock = clock;
        this.onStep = onStep;
    }

    /**
     * The newest step.
     *
     * @param id of the move, 0 before the first.
     * @param step one of the three.
     * @param target that is to lead.
     */
    public record Step(long id, int step, int target, long sequence) {
    }

    /** The latest step of a leadership move in the log. */
    public Step newest() {
        return newest;
    }

    /** The metrics of the last refusal, from which the caller learns its reason. */
    public Map<String, Long> refusal() {
        return refusal;
    }

    /** Logs and reports a refusal. Any thread may call it. The detail, which may be empty, goes only to the log. */
    public synchronized void refuse(final int target, final MoveRefusal why, final String detail) {
        refusal = why.after(refusal, target);
        LOGGER.warn(
            "the switchover to member " + target + " was refused: " + (detail.isEmpty() ? why.text() : detail));
    }

    /**
     * Looks at a command that was applied.
     *
     * @return whether it was a step.
     */
    public boolean onApplied(
        final Cluster cluster,
        final EgressPublisher.Egress egress,
        final long sequence,
        final long timestamp,
        final DirectBuffer buffer,
        final int offset,
        final boolean takesTwo) {
        if (messageHeader.wrap(buffer, offset).templateId() != LeaderMoveDecoder.TEMPLATE_ID) {
            return false;
        }
        move.wrapAndApplyHeader(buffer, offset, messageHeader);
        if (isInTime(timestamp) && takesTwo && move.step() == ASKED) {
            refuse(move.target(), MoveRefusal.DUAL_CONTROL, "");
        } else if (isInTime(timestamp)) {
            if (move.step() == BEGUN && cluster.role() == Cluster.Role.LEADER) {
                cluster.forEachClientSession(session -> sendLeaderMoving(egress, session.id()));
            }
            publish(new Step(move.moveId(), move.step(), move.target(), sequence));
        } else if (move.step() == ASKED && cluster.role() == Cluster.Role.LEADER) {
            refuse(move.target(), MoveRefusal.BUSY, "");
        }
        return true;
    }

    /** Handles an operator's MoveLeader, which requests a switchover if the engine has accepted it. */
    public void onAsked(
        final EventBuffer told, final long sequence, final long timestamp, final DirectBuffer buffer,
        final int offset) {
        final EventCursor events = new EventCursor().wrap(told.buffer(), told.eventsOffset(), told.eventsLength());
        while (events.next()) {
            if (events.templateId() == CommandAcceptedDecoder.TEMPLATE_ID && isInTime(timestamp)) {
                final int target = new MoveLeaderDecoder().wrapAndApplyHeader(buffer, offset, messageHeader).target();
                publish(new Step(sequence, ASKED, target, sequence));
            }
        }
    }

    private void publish(final Step step) {
        newest = step;
        onStep.run();
    }

    private boolean isInTime(final long timestamp) {
        return Math.abs(clock.readNs() - timestamp) < LATE_NS;
    }

    private void sendLeaderMoving(final EgressPublisher.Egress egress, final long connection) {
        new LeaderMovingEncoder().wrapAndApplyHeader(moving, 0, new MessageHeaderEncoder()).target(move.target());
        egress.offer(connection, moving, 0, MOVING_LENGTH);
    }
}
