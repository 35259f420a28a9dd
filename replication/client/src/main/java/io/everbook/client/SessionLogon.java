package io.everbook.client;

import io.everbook.api.Epoch;
import io.everbook.protocol.LogonAcceptedDecoder;
import io.everbook.protocol.SessionRestatedDecoder;

/**
 * Reconciles a logon response with the client's commands and events, to determine what must be resent, replayed or
 * reported as lost. It is used only by the client's thread.
 */
final class SessionLogon {
    private final LogonAnswer answer = new LogonAnswer();
    private final AncestryCheck ancestry = new AncestryCheck();
    private final ClientConfig config;
    private final PendingCommands pending;
    private final EventStream events;
    private final GuardedListener listener;
    private long epoch;
    private long resumeFromEvent;
    private Loss restated;
    private long restatedAt;
    /** The highest command number that the exchange may report as decided without another process having used it. */
    private long expected;

    SessionLogon(
        final ClientConfig config,
        final PendingCommands pending,
        final EventStream events,
        final GuardedListener listener) {
        this.config = config;
        this.pending = pending;
        this.events = events;
        this.listener = listener;
        epoch = Math.max(0, config.epoch());
        resumeFromEvent = config.resumeFromEvent();
    }

    LogonAnswer answer() {
        return answer;
    }

    long epoch() {
        return epoch;
    }

    int generation() {
        return Epoch.generation(epoch);
    }

    AncestryCheck ancestry() {
        return ancestry;
    }

    /** The generation whose end the exchange has to restate. After a fork it is older than the session's own. */
    int sharedGeneration() {
        return ancestry.sharedGeneration(generation());
    }

    boolean isOutdated(final LogonAcceptedDecoder event) {
        return ancestry.isOutdated(generation(), Epoch.generation(event.epoch()));
    }

    boolean isOfAnotherGeneration(final LogonAcceptedDecoder event) {
        return Epoch.generation(event.epoch()) != sharedGeneration();
    }

    /** Handles SessionRestated, which precedes the logon response of a later generation. */
    void onRestated(final SessionRestatedDecoder event) {
        if (event.generation() == sharedGeneration()) {
            restatedAt = event.header().sequence();
            restated = new Loss(config.session(), event.lastSequence(), event.lastCommandNumber() + 1,
                Math.max(0, pending.first() - 1), event.lastEventNumber() + 1, lastEventDelivered());
        }
    }

    private long lastEventDelivered() {
        return events.deliveredSequence() > 0 ? events.next() - 1 : Math.max(0, resumeFromEvent - 1);
    }

    /** Numbers that come without an epoch may be of any generation. */
    private boolean hasNumbersOfItsGeneration() {
        return pending.isStarted() || config.epoch() >= 0 && resumeFromEvent > ClientConfig.ALL_EVENTS;
    }

    /**
     * Discards what the new generation has not kept. Returns false if that is unknown, or if there is a loss but no
     * loss listener.
     */
    private boolean crossOver() {
        // Commands in an earlier Loss need their placeholders again, but are not reported twice.
        final Loss loss = new Loss(restated.session(), restated.lastSequence(), restated.firstCommand(),
            pending.lost().keptOf(restated.lastCommand()), restated.firstEvent(), restated.lastEvent());
        final boolean isLoss = loss.commands() + loss.events() > 0;
        if (restated.lastSequence() < 0 || isLoss && null == config.lossListener()) {
            return false;
        }
        pending.lost().add(restated);
        if (!ancestry.isPlannedSince(generation())) {
            pending.expireAfterPromotion(answer.lastCommandNumber());
        }
        events.keep(restated.firstEvent() - 1, restated.lastSequence());
        resumeFromEvent = Math.min(resumeFromEvent, restated.firstEvent());
        config.observer().onNewGeneration(Epoch.generation(answer.epoch()), restated.lastSequence());
        if (isLoss) {
            listener.onLoss(config.lossListener(), loss);
        }
        restated = null;
        return true;
    }

    Verdict onResponse(final LogonAcceptedDecoder event) {
        if (null != ancestry.conflict()) {
            return Verdict.BEHIND;
        }
        final boolean crosses = isOfAnotherGeneration(event) && hasNumbersOfItsGeneration();
        final long sequence = event.header().sequence();
        if (crosses ? null == restated || sequence != restatedAt : sequence < events.deliveredSequence()) {
            return Verdict.OUTDATED;
        }
        answer.set(event);
        restated = crosses ? restated : null;
        if (crosses && !crossOver() || isBehind()) {
            return Verdict.BEHIND;
        }
        epoch = crosses ? answer.epoch() : Math.max(epoch, answer.epoch());
        ancestry.accept(generation());
        start();
        return Verdict.USABLE;
    }

    private boolean isBehind() {
        return resumesTooLate() ||
            pending.isStarted() && answer.lastCommandNumber() < pending.lost().keptOf(pending.first() - 1) ||
            events.deliveredSequence() > 0 && answer.lastEventNumber() < events.next() - 1;
    }

    private boolean resumesTooLate() {
        return answer.lastEventNumber() < resumeFromEvent - 1;
    }

    /** Returns why the last response was {@link Verdict#BEHIND}. */
    String whyBehind() {
        if (null != ancestry.conflict()) {
            return ancestry.conflict();
        }
        if (null != restated) {
            return restated.lastSequence() < 0
                ? "the exchange does not descend from generation " + generation() + ", or no longer has a record of it"
                : "the exchange has lost acknowledged commands or events, and no loss listener is set: " + restated;
        }
        return resumesTooLate()
            ? "the client resumes from event " + config.resumeFromEvent() + ", but the session's last event is "
                + answer.lastEventNumber() + ": either the number belongs to another session, or the exchange lost"
                + " events"
            : "the exchange has lost acknowledged commands or events: " + answer;
    }

    private void start() {
        if (!pending.isStarted()) {
            pending.start(answer.lastCommandNumber() + 1);
        }
        final boolean newOnly = ClientConfig.NEW_EVENTS == config.resumeFromEvent();
        if (!events.isStarted() || newOnly && answer.lastEventNumber() < events.next() - 1) {
            events.start(newOnly ? answer.lastEventNumber() + 1 : resumeFromEvent);
        }
    }

    /** Notes that the next response may report every command sent so far as decided. */
    void expectAllSent() {
        expected = Math.max(expected, pending.lastSent());
    }

    /**
     * Skips the numbers that another process has used. Returns false if commands in flight have such numbers, because
     * the responses to the other process would then pass for theirs.
     */
    boolean continuesAfter(final long lastDecided) {
        if (lastDecided > expected) {
            if (pending.holdsAnyUpTo(lastDecided)) {
                return false;
            }
            expected = lastDecided;
            pending.reached(lastDecided);
        }
        return true;
    }

    /** Marks the missed events, and the commands to be sent again. */
    void recover() {
        final long last = answer.lastCommandNumber();
        events.reached(answer.lastEventNumber(), answer.lastEventSequence());
        pending.window(answer.window());
        resendAfter(last);
    }

    private void resendAfter(final long lastDecided) {
        pending.sendAgainFrom(InDoubt.ASK_BY_RESEND == config.inDoubt() ? pending.first() : lastDecided + 1);
        pending.lost().sendAgainFrom(lastDecided + 1);
        pending.reached(lastDecided);
    }

    /** The result of evaluating a logon response. */
    enum Verdict {
        /** The response is older than events already delivered, or has arrived without its SessionRestated. */
        OUTDATED,
        /** The exchange lacks commands or events that the client has already seen. */
        BEHIND,
        /** The session can continue from this response. */
        USABLE
    }
}
