package io.everbook.gateway.fix;

import io.everbook.gateway.state.CommandResult;
import io.everbook.gateway.state.Decision;
import io.everbook.gateway.state.ExchangeView;
import io.everbook.gateway.state.Execution;
import io.everbook.gateway.state.LostRecords;
import io.everbook.gateway.state.Memo;
import io.everbook.gateway.state.StatePart;
import io.everbook.protocol.RemarkDecoder;
import org.agrona.collections.Int2ObjectHashMap;

import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.IntFunction;

/**
 * Generates the FIX messages for every record, regardless of which gateway serves the session. Their count depends only
 * on the record, so all gateways assign the same sequence numbers. It is used only by the gateway's thread.
 */
final class Outboxes {
    /** In a memo: marks a greeting, by which a connection takes over the session. */
    static final int GREETING = 9001;
    /** In a memo: the session's last event when it was written. */
    static final int LAST_EVENT = 9002;
    /** In a memo: the number of the message that followed that event. */
    static final int NEXT_NUMBER = 9003;
    /** In a memo: the sequence numbers are reset, so its message has MsgSeqNum 1. */
    static final int ANEW = 9004;
    /** In a memo: the next MsgSeqNum expected from the client. */
    static final int NEXT_INCOMING = 9005;
    /** In a greeting: the MsgSeqNum of its Logon. If that is too low by now, the session is not taken over. */
    static final int LOGON_NUMBER = 9030;
    /** The fields of the messages that a gateway originates itself, in the order in which they are sent. */
    static final int[] SAID = {50, 57, 142, 143, 115, 116, 144, 128, 129, 145,
        98, 108, 141, 789, 112, 7, 16, 45, 371, 372, 373, 379, 380, 324, 55, 326, 335, 336, 340, 567, 325, Tags.TEXT};

    private static final String SAID_TYPES = "01235Aj";

    private final Int2ObjectHashMap<Outbox> outboxes = new Int2ObjectHashMap<>();
    private final ExchangeView venue;
    private final ResendStore spool;
    private final ExecutionReportEncoder reports;
    private final LossReports losses;
    private final DropCopyOutboxes copies;

    record State(ResendStore.State spool, Map<Integer, Outbox.State> outboxes) {
    }

    Outboxes(final ExchangeView venue, final ResendStore spool) {
        this.venue = venue;
        this.spool = spool;
        reports = new ExecutionReportEncoder(venue);
        losses = new LossReports(venue, spool);
        copies = new DropCopyOutboxes(venue, spool, this);
        venue.checkpointed(new StatePart<>("fix", State.class, this::save, this::restore, losses::salvage));
    }

    private State save() {
        final Map<Integer, Outbox.State> saved = new HashMap<>();
        outboxes.forEach((key, outbox) -> saved.put(key, outbox.save()));
        return new State(spool.save(), saved);
    }

    private void restore(final State state) {
        spool.restore(state.spool());
        state.outboxes().forEach((key, saved) -> of(key).restore(saved));
    }

    Map<Integer, Outbox> all() {
        return outboxes;
    }

    void onLoss(final LostRecords loss) {
        if (loss.generations() > 0) {
            copies.onLoss(loss);
            losses.report(loss, this, reports);
        }
    }

    void onCaughtUp() {
        losses.discardSalvaged();
    }

    DropCopyOutboxes copies() {
        return copies;
    }

    Outbox of(final int session) {
        return outboxes.computeIfAbsent(session, (IntFunction<Outbox>) id -> new Outbox(spool));
    }

    void onDecision(final Decision decision) {
        final CommandResult answer = decision.answer();
        final long timeMs = TimeUnit.NANOSECONDS.toMillis(decision.timeNs());
        if (answer != null) {
            count(of(answer.session()), answer);
        }
        for (final Execution execution : decision.executions()) {
            add(execution.order().session(), execution.id(), timeMs, new ExecutionReportEncoder.Report(
                '8', true, reports.execution(execution, execution.isAnswer() ? answer.memo() : null,
                    decision.timeNs())));
        }
        if (answer != null) {
            final String type = answer.memo().get(Memo.MSG_TYPE);
            final boolean isSaid = (type != null && type.length() == 1 && SAID_TYPES.contains(type)
                || TradingStatus.isIn(answer.memo())) && answer.template() == RemarkDecoder.TEMPLATE_ID;
            add(answer.session(), answer.id(), timeMs,
                isSaid ? said(type.charAt(0), answer.memo(), of(answer.session()))
                    : reports.answer(answer, decision.timeNs()));
            if (isSaid && answer.memo().get(ReportReplay.AFTER) != null) {
                ReportReplay.ORDER_ENTRY.apply(answer.memo(), answer.id(), timeMs, of(answer.session()), venue);
            }
        }
    }

    /** A gateway that started after a session's first Logon learns its sequence numbers from other gateways' memos. */
    private static void count(final Outbox outbox, final CommandResult answer) {
        final Memo memo = answer.memo();
        final long nextIncoming = memo.number(NEXT_INCOMING);
        if (nextIncoming == 0) {
            final long logon = memo.number(LOGON_NUMBER);
            if (memo.number(GREETING) != 0 && (logon == 0 || !outbox.isNumbered() || logon >= outbox.nextIncoming())) {
                outbox.hold(memo.number(Memo.TICKET));
                if (logon > 0 && outbox.lostBelow() == Long.MAX_VALUE) {
                    outbox.lostBelow(logon);
                }
            }
            return;
        }
        outbox.nextIncoming((int) Math.min(nextIncoming, Integer.MAX_VALUE));
        if (!outbox.isNumbered() && memo.number(NEXT_NUMBER) > 0 && memo.number(LAST_EVENT) == answer.eventsBefore()) {
            outbox.number(memo.number(NEXT_NUMBER));
        }
    }

    static ExecutionReportEncoder.Report said(final char type, final Memo memo, final Outbox outbox) {
        if (memo.number(ANEW) != 0) {
            outbox.number(1);
            outbox.lostBelow(0);
        }
        final Body body = new Body();
        for (final int tag : SAID) {
            body.add(tag, memo.get(tag));
        }
        return new ExecutionReportEncoder.Report(type, false, body);
    }

    void add(final int session, final long executionId, final long timeMs, final ExecutionReportEncoder.Report report) {
        if (report != null) {
            final Outbox outbox = of(session);
            final StoredMessage row =
                new StoredMessage(outbox.last(), executionId, timeMs, venue.seat(session).participant(), session,
                report.type(), report.isCopied(), report.body().toString());
            outbox.add(row);
            copies.onRow(row);
        }
    }
}
