package io.everbook.testkit.verify.check;

import io.everbook.protocol.OrderExecutedDecoder;

import java.util.List;

/** Compares every numbered event and every signal that the clients received with the journal. */
final class EventCheck {
    private final HistoryFacts history;
    private final DecisionCheck decisions;
    private final Tally tally;
    private final boolean complete;
    private long fillsDifferent;

    /**
     * Creates the check.
     *
     * @param history the history of the clients.
     * @param decisions the check that tracks the sessions.
     * @param tally counts checks and violations.
     * @param complete whether every event must have been seen by now.
     */
    EventCheck(
        final HistoryFacts history, final DecisionCheck decisions, final Tally tally, final boolean complete) {
        this.history = history;
        this.decisions = decisions;
        this.tally = tally;
        this.complete = complete;
    }

    /** Returns the number of fills that a client missed or received with different content. */
    long fillsDifferent() {
        return fillsDifferent;
    }

    void accept(final ParsedRecord record) {
        record.events().forEach(told -> checkEvent(record, told));
        final List<SignalSeen> seen = history.takeSignals(record.sequence());
        seen.forEach(signal -> tally.check(Invariant.I6, isThere(record, signal), () -> "sequence " + record.sequence()
            + ": session " + signal.session() + " was sent a signal of template " + signal.template()
            + " that the journal does not hold"));
    }

    /**
     * Checks that nothing was seen beyond the records.
     *
     * @param lastSequence the last sequence in the journal.
     */
    void end(final long lastSequence) {
        tally.check(Invariant.I6, history.signalsLeft(lastSequence) == 0 || !complete,
            () -> "clients received signals for sequences below " + lastSequence + " that have no record");
        for (final SessionFacts facts : history.sessions()) {
            final SessionModel model = decisions.model(facts.session());
            final long last = model == null ? 0 : model.lastEvent();
            tally.check(Invariant.I23, !complete || facts.lastSeen() <= last, () -> "session " + facts.session()
                + " received events up to " + facts.lastSeen() + ", but its last event in the journal is " + last);
        }
    }

    private void checkEvent(final ParsedRecord record, final ParsedRecord.SessionEvent told) {
        final SessionModel model = decisions.model(told.session());
        final SessionFacts facts = history.session(told.session());
        if (model == null || facts == null) {
            tally.violated(Invariant.I23, "sequence " + record.sequence() + " has an event for the unknown session "
                + told.session());
            return;
        }
        final long number = told.event().eventNumber();
        tally.check(Invariant.I23, number == model.nextEvent(), () -> "sequence " + record.sequence() + ": session "
            + told.session() + " event " + number + " comes after " + (model.lastEvent() - 1));
        model.lastEvent(number);
        final long seen = facts.seenHash(number);
        fillsDifferent += seen != told.event().hash() && complete && facts.missesNothing()
            && told.event().template() == OrderExecutedDecoder.TEMPLATE_ID ? 1 : 0;
        if (seen != 0) {
            tally.check(Invariant.I23, seen == told.event().hash(), () -> "session " + told.session()
                + " received event " + number + " with content that differs from sequence " + record.sequence());
        } else if (complete && facts.missesNothing()) {
            tally.violated(Invariant.I23, "session " + told.session() + " never saw event " + number + " of sequence "
                + record.sequence());
        }
    }

    private static boolean isThere(final ParsedRecord record, final SignalSeen seen) {
        return record.signals().stream().anyMatch(signal -> signal.hash() == seen.hash());
    }
}
