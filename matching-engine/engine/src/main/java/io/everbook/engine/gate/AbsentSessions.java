package io.everbook.engine.gate;

import io.everbook.engine.book.Instrument;
import io.everbook.engine.command.IncomingCommand;
import io.everbook.engine.event.AccessPublisher;
import io.everbook.engine.event.AccountPublisher;
import io.everbook.engine.risk.Quote;
import io.everbook.engine.session.Leases;
import io.everbook.engine.session.Session;
import io.everbook.engine.state.EngineState;
import io.everbook.engine.state.Timer;
import io.everbook.engine.table.DueTimes;
import io.everbook.engine.trade.BulkCancellations;
import io.everbook.protocol.CloseReason;
import io.everbook.protocol.DisconnectPolicy;
import io.everbook.protocol.EndReason;
import io.everbook.protocol.GatewayRemarkDecoder;
import io.everbook.protocol.Reason;
import io.everbook.protocol.SetCancelCountdownDecoder;
import io.everbook.protocol.SetDeadMansSwitchDecoder;

import java.util.function.Consumer;

/** Cancels a session's orders after a disconnect (COD-1) or when its dead man's switch expires (DMS-1, DMS-3). */
public final class AbsentSessions {
    /** The time that sessions have to reconnect after a cold start, which closes all connections at once. */
    private static final long COLD_START_GRACE_NS = 60_000_000_000L;

    private final EngineState state;
    private final BulkCancellations bulkCancels;
    private final AccountPublisher publisher;
    private final AccessPublisher responses;
    private final SetCancelCountdownDecoder countdown = new SetCancelCountdownDecoder();
    private final SetDeadMansSwitchDecoder decoder = new SetDeadMansSwitchDecoder();
    private final GatewayRemarkDecoder remark = new GatewayRemarkDecoder();
    private final Consumer<Session> onClosed = session -> unbind(session, false);
    private final Consumer<Session> onTimedOut = session -> unbind(session, true);
    private final Consumer<Session> onReopened = this::restartGrace;

    public AbsentSessions(
        final EngineState state, final BulkCancellations bulkCancels, final AccountPublisher publisher,
        final AccessPublisher responses) {
        this.state = state;
        this.bulkCancels = bulkCancels;
        this.publisher = publisher;
        this.responses = responses;
    }

    /** Closes the connections of a revoked or expired key, and drops its dual control proposals. */
    public void keyEnded(final int key) {
        state.timers().set(Timer.KEY.of(key), DueTimes.NEVER);
        state.access().approvals().withdraw(key);
        dismissKey(state.access().keys().find(key).participant(), key);
    }

    /**
     * Closes the connections of a key. Their commands have no effect from now on, even before a site disconnects them.
     */
    void dismissKey(final int participant, final int key) {
        state.connections().forEachOfKey(participant, key, this::dismiss);
        finishDismissal();
    }

    /** Ends all connections of a participant except one. */
    void dismissParticipant(final int participant, final long except) {
        state.connections().forEachOfParticipant(participant, connection -> {
            if (connection != except) {
                dismiss(connection);
            }
        });
        finishDismissal();
    }

    private void dismiss(final long connection) {
        state.connections().close(connection);
        state.access().dismissed();
        state.sessions().forEachOfConnection(connection, onClosed);
    }

    private void finishDismissal() {
        state.access().changed();
        bulkCancels.notifyOwners();
    }

    /** Unbinds the sessions that were logged on from a connection. */
    void disconnected(final long connection, final CloseReason reason) {
        state.sessions().forEachOfConnection(connection, reason == CloseReason.TIMEOUT ? onTimedOut : onClosed);
        bulkCancels.notifyOwners();
    }

    private void unbind(final Session session, final boolean timedOut) {
        session.connection(0);
        leave(session, timedOut && !session.isActiveSince(state.termSequence()));
    }

    private void leave(final Session session, final boolean afterColdStart) {
        final DisconnectPolicy policy = session.disconnectPolicy();
        if (policy == DisconnectPolicy.CANCEL && !afterColdStart) {
            bulkCancels.sweep(session, EndReason.DISCONNECTED);
        } else if (policy != DisconnectPolicy.KEEP) {
            final long graceNs = Math.max(session.graceNs(), afterColdStart ? COLD_START_GRACE_NS : 0);
            wait(session, DueTimes.after(state.timeNs(), graceNs));
        }
    }

    /**
     * Is called before trading resumes. Each session that is still absent loses its orders or restarts its grace period
     * (COD-1).
     */
    public void reopened() {
        state.sessions().forEachInGrace(onReopened);
        bulkCancels.notifyOwners();
    }

    private void restartGrace(final Session session) {
        wait(session, 0);
        leave(session, false);
    }

    void loggedOn(final Session session) {
        session.logonSequence(state.sequence());
        if (session.graceEndNs() != 0) {
            wait(session, 0);
        }
    }

    private void wait(final Session session, final long untilNs) {
        session.graceEndNs(untilNs);
        state.timers().set(Timer.GRACE.of(session.id()), untilNs == 0 ? DueTimes.NEVER : untilNs);
    }

    /** The session has not come back in time: its orders end (COD-1). */
    public void graceEnded(final Session session) {
        wait(session, 0);
        bulkCancels.sweep(session, EndReason.DISCONNECTED);
        bulkCancels.notifyOwners();
    }

    /** Begins the countdown again, or ends it with a timeout of 0 (DMS-1). */
    public Reason setDeadMansSwitch(final IncomingCommand command) {
        decoder.wrap(command.buffer(), command.bodyOffset(), SetDeadMansSwitchDecoder.BLOCK_LENGTH, command.version());
        final long timeoutNs = decoder.timeoutNs();
        if (timeoutNs < 0) {
            return Reason.INVALID_FIELD;
        }
        final long dueNs = timeoutNs == 0 ? 0 : DueTimes.after(state.timeNs(), timeoutNs);
        countDown(command.session(), dueNs);
        publisher.deadMansSwitchSet(command, dueNs);
        return Reason.NONE;
    }

    /** Renews a lease, or ties or releases a switch. A switch that was set again in the meantime is left alone. */
    public void onGatewayRemark(final IncomingCommand command) {
        remark.wrap(command.buffer(), command.bodyOffset(), GatewayRemarkDecoder.BLOCK_LENGTH, command.version());
        final Session target = state.sessions().find(remark.targetSession());
        if (remark.targetSession() == 0) {
            state.sessions().leases().renew(remark.lease(), state.timeNs());
        } else if (target != null && remark.lease() > 0 && remark.switchDueNs() != 0
            && remark.switchDueNs() == target.deadMansSwitchNs()) {
            tieOrRelease(target, state.sessions().leases());
        }
    }

    private void tieOrRelease(final Session target, final Leases leases) {
        if (remark.timeoutNs() > 0 && leases.idOf(target) == 0) {
            leases.tie(target, remark.lease(), remark.timeoutNs(), state.timeNs());
        } else if (remark.timeoutNs() == 0 && leases.idOf(target) == remark.lease()) {
            countDown(target, leases.dueNs(target));
        }
    }

    private void countDown(final Session session, final long untilNs) {
        state.sessions().leases().untie(session);
        session.deadMansSwitchNs(untilNs);
        state.timers().set(Timer.DEAD_MANS_SWITCH.of(session.id()), untilNs == 0 ? DueTimes.NEVER : untilNs);
    }

    /** The switch was not set again in time: the session's orders end (DMS-1). */
    public void countdownEnded(final Session session) {
        countDown(session, 0);
        bulkCancels.sweep(session, EndReason.DEAD_MANS_SWITCH);
        bulkCancels.notifyOwners();
    }

    /** Starts, restarts or clears the sender's countdown in one instrument (DMS-3). */
    public Reason setCountdown(final IncomingCommand command) {
        final long timeoutNs = countdown.wrap(command.buffer(), command.bodyOffset(),
            SetCancelCountdownDecoder.BLOCK_LENGTH, command.version()).timeoutNs();
        final Instrument instrument = state.instruments().find(command.instrument());
        if (instrument == null) {
            return Reason.UNKNOWN_INSTRUMENT;
        }
        if (timeoutNs < 0) {
            return Reason.INVALID_FIELD;
        }
        countDown(state.quotes().of(command.session().slot(), instrument.slot()),
            timeoutNs == 0 ? 0 : DueTimes.after(state.timeNs(), timeoutNs));
        responses.accepted(command);
        return Reason.NONE;
    }

    private void countDown(final Quote quote, final long untilNs) {
        quote.countdownNs(untilNs);
        state.timers().set(Timer.COUNTDOWN.of(quote.place()), untilNs == 0 ? DueTimes.NEVER : untilNs);
    }

    /** A countdown was not restarted in time: the session's orders leave that instrument's book (DMS-3). */
    public void countdownEnded(final Quote quote) {
        countDown(quote, 0);
        bulkCancels.sweepResting(quote.session(), state.instruments().at(quote.instrument()));
    }
}
