package io.everbook.gateway.fix;

import io.everbook.gateway.state.CommandResult;
import io.everbook.gateway.state.Decision;
import io.everbook.gateway.state.ExchangeView;
import io.everbook.gateway.state.Execution;
import io.everbook.gateway.state.ExtensionReport;
import io.everbook.gateway.state.LostRecords;
import io.everbook.gateway.state.Memo;
import io.everbook.gateway.state.PendingCancel;
import io.everbook.gateway.state.Spool;
import io.everbook.gateway.state.StatePart;
import io.everbook.gateway.state.StateTable;
import io.everbook.protocol.RemarkDecoder;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * Generates the FIX messages for every session of the group, whichever gateway serves it. Their count depends only on
 * the record, so all gateways assign the same sequence numbers. It is used only by the gateway's thread.
 */
final class Outboxes {
    /** In a memo: the session's last event when it was written. */
    static final int LAST_EVENT = 9002;
    /** In a memo: the number of the message that followed that event. */
    static final int NEXT_NUMBER = 9003;
    /** In a memo: the sequence numbers are reset, so its message has MsgSeqNum 1. */
    static final int RESETS = 9004;
    /** In a memo: the next MsgSeqNum expected from the client. */
    static final int NEXT_INCOMING = 9005;
    /** In a greeting: the MsgSeqNum of its Logon. If that is too low by now, the session is not taken over. */
    static final int LOGON_NUMBER = 9030;
    /** The fields of the messages that a gateway originates itself, in the order in which they are sent. */
    static final int[] ORIGINATED_TAGS = {50, 57, 142, 143, 115, 116, 144, 128, 129, 145,
        98, 108, 141, 789, 112, 7, 16, 45, 371, 372, 373, 379, 380, 324, 55, 326, 335, 336, 340, 567, 325, Tags.TEXT};

    private static final String ORIGINATED_TYPES = "01235Aj";

    private final StateTable<Outbox, Outbox.State> outboxes;
    private final ExchangeView exchange;
    private final ResendStore store;
    private final ExecutionReportEncoder reports;
    private final LossReports losses;
    private final DropCopyOutboxes copies;

    record State(Spool.State spool, Map<Integer, Outbox.State> outboxes) {
    }

    Outboxes(final ExchangeView exchange, final ResendStore store) {
        this.exchange = exchange;
        this.store = store;
        outboxes = new StateTable<>(key -> new Outbox(store), (key, outbox) -> outbox.save());
        reports = new ExecutionReportEncoder(exchange);
        losses = new LossReports(exchange, store);
        copies = new DropCopyOutboxes(exchange, store, this);
        exchange.checkpointed(new StatePart<>("fix", State.class, this::capture, this::restore, losses::salvage));
    }

    private Supplier<State> capture() {
        final Spool.State spool = store.save();
        final Supplier<Map<Integer, Outbox.State>> saved = outboxes.capture();
        return () -> new State(spool, saved.get());
    }

    private void restore(final State state) {
        store.restore(state.spool());
        state.outboxes().forEach((key, saved) -> of(key).restore(saved));
    }

    StateTable<Outbox, ?> all() {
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
        return outboxes.of(session);
    }

    void onDecision(final Decision decision) {
        final CommandResult result = decision.result();
        final long timeMs = TimeUnit.NANOSECONDS.toMillis(decision.timeNs());
        if (result != null) {
            count(of(result.session()), result);
        }
        addReports(decision, timeMs);
        if (result != null) {
            final String type = result.memo().get(Memo.MSG_TYPE);
            final boolean isOriginated = (type != null && type.length() == 1 && ORIGINATED_TYPES.contains(type)
                || TradingStatus.isIn(result.memo())) && result.template() == RemarkDecoder.TEMPLATE_ID;
            add(result.session(), result.id(), timeMs,
                isOriginated ? originated(type.charAt(0), result.memo(), of(result.session()))
                    : reports.response(result, decision.timeNs()));
            if (isOriginated && result.memo().get(ReportReplay.AFTER) != null) {
                ReportReplay.ORDER_ENTRY.apply(result.memo(), result.id(), timeMs, of(result.session()), exchange);
            }
        }
    }

    /** Adds all reports in the order of their ids, by which the resend store is searched. */
    private void addReports(final Decision decision, final long timeMs) {
        final List<Map.Entry<Long, Runnable>> others = new ArrayList<>(0);
        decision.events().forEach(event -> others.add(Map.entry(event.id(), () -> addPosition(event, timeMs))));
        decision.failedCancels().forEach(failed -> others.add(Map.entry(failed.id(), () ->
            add(failed.order().session(), failed.id(), timeMs,
                reports.failedCancel(failed.order(), decision.timeNs())))));
        decision.trips().forEach(trip -> others.add(Map.entry(trip.id(), () ->
            add(trip.session(), trip.id(), timeMs, ProtectionMessages.triggered(trip)))));
        others.sort(Map.Entry.comparingByKey());
        int next = 0;
        for (final Execution execution : decision.executions()) {
            while (next < others.size() && others.get(next).getKey() < execution.id()) {
                others.get(next++).getValue().run();
            }
            addExecution(decision, execution, timeMs);
        }
        while (next < others.size()) {
            others.get(next++).getValue().run();
        }
    }

    /** Drop copies show a requested order once, under the operator session and the holder of its account. */
    private void addExecution(final Decision decision, final Execution execution, final long timeMs) {
        final int session = execution.order().session();
        final Decision.Forwarded forwarded =
            decision.forwarded().isEmpty() ? null : decision.forwarded().get(execution.id());
        if (forwarded == null) {
            add(session, execution.id(), timeMs, report(decision, execution));
            return;
        }
        for (final Execution copy : forwarded.copies()) {
            add(copy.order().session(), StoredMessage.NO_DROP_COPY, copy.id(), timeMs, report(decision, copy));
        }
        // The operator session shares its cache among all accounts, so it forgets a busted order sooner.
        final boolean prefersCopy = execution.order().enteredNs() == 0 && !forwarded.copies().isEmpty();
        add(session, forwarded.participant(), execution.id(), timeMs,
            report(decision, prefersCopy ? forwarded.copies().get(0) : execution));
    }

    private ExecutionReportEncoder.Report report(final Decision decision, final Execution execution) {
        final Memo request = execution.isAnswer() ? decision.result().memo()
            : execution.kind() == Execution.Kind.ENDED ? PendingCancel.completed(execution.order()) : null;
        return new ExecutionReportEncoder.Report('8', true, reports.execution(execution, request, decision.timeNs()));
    }

    /** Only drop copies get positions, so the message is in no trading session's outbox. */
    private void addPosition(final ExtensionReport event, final long timeMs) {
        final Body body = PositionReports.of(event, exchange.symbols(), timeMs);
        if (body != null) {
            final StoredMessage stored = new StoredMessage(-1, event.id(), timeMs, event.participant(),
                event.sessions().get(0), PositionReports.TYPE, true, body.toString());
            store.append(stored);
            copies.onStored(stored);
        }
    }

    /** A gateway that started after a session's first Logon learns its sequence numbers from other gateways' memos. */
    private static void count(final Outbox outbox, final CommandResult result) {
        final Memo memo = result.memo();
        final long nextIncoming = memo.number(NEXT_INCOMING);
        if (nextIncoming == 0) {
            final long logon = memo.number(LOGON_NUMBER);
            if (memo.number(Memo.GREETING) != 0
                && (logon == 0 || !outbox.isNumbered() || logon >= outbox.nextIncoming())) {
                outbox.hold(memo.number(Memo.TICKET));
                if (logon > 0 && outbox.lostBelow() == Long.MAX_VALUE) {
                    outbox.lostBelow(logon);
                }
            }
            return;
        }
        outbox.nextIncoming((int) Math.min(nextIncoming, Integer.MAX_VALUE));
        if (!outbox.isNumbered() && memo.number(NEXT_NUMBER) > 0 && memo.number(LAST_EVENT) == result.eventsBefore()) {
            outbox.number(memo.number(NEXT_NUMBER));
        }
    }

    static ExecutionReportEncoder.Report originated(final char type, final Memo memo, final Outbox outbox) {
        if (memo.number(RESETS) != 0) {
            outbox.number(1);
            outbox.lostBelow(0);
        }
        final Body body = new Body();
        for (final int tag : ORIGINATED_TAGS) {
            body.add(tag, memo.get(tag));
        }
        return new ExecutionReportEncoder.Report(type, false, body);
    }

    void add(final int session, final long executionId, final long timeMs, final ExecutionReportEncoder.Report report) {
        if (report != null) {
            add(session, exchange.orderCache(session).participant(), executionId, timeMs, report);
        }
    }

    private void add(
        final int session, final int participant, final long executionId, final long timeMs,
        final ExecutionReportEncoder.Report report) {
        final Outbox outbox = of(session);
        final StoredMessage stored = new StoredMessage(outbox.last(), executionId, timeMs, participant, session,
            report.type(), report.isCopied(), report.body().toString());
        outbox.add(stored);
        copies.onStored(stored);
    }
}
