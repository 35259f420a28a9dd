package io.everbook.gateway.fix;

import io.everbook.api.JournalRecord;
import io.everbook.engine.Genesis;
import io.everbook.gateway.state.ExchangeView;
import io.everbook.gateway.state.LostRecords;
import io.everbook.gateway.state.Memo;
import io.everbook.gateway.state.RemarkRecord;

import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * Fills the outboxes of persistent drop copies, at every gateway alike: with reports from a participant's first Logon
 * on, and with the session-level messages that gateways write as remarks.
 *
 * <p>Each remark names the record of the drop copy's previous remark, and counts only if that is still the latest. This
 * discards repeated remarks and those of a replaced connection. A remark also states the MsgSeqNum that followed the
 * previous one, so a gateway that starts without the first Logon learns the numbers from two consecutive remarks.
 */
final class DropCopyOutboxes {
    private static final int PARTICIPANT = 9081;
    private static final int PREVIOUS_SEQUENCE = 9082;
    /** In a greeting: its Logon resets the numbers. */
    private static final int RESETS = 9083;

    private final Map<Integer, Position> positions = new HashMap<>();
    private final ExchangeView exchange;
    private final ResendStore store;
    private final Outboxes outboxes;
    private long lastExecutionId;

    /** A drop copy's latest remark, and the count of its messages after that remark. */
    record Position(long sequence, long count, boolean resets) {
    }

    record State(Map<Integer, Position> positions, long lastExecutionId) {
    }

    DropCopyOutboxes(final ExchangeView exchange, final ResendStore store, final Outboxes outboxes) {
        this.exchange = exchange;
        this.store = store;
        this.outboxes = outboxes;
        exchange.checkpointed("dropCopies", State.class, this::save, this::restore);
    }

    private State save() {
        return new State(Map.copyOf(positions), lastExecutionId);
    }

    private void restore(final State state) {
        positions.putAll(state.positions());
        lastExecutionId = state.lastExecutionId();
    }

    ResendStore store() {
        return store;
    }

    /** Returns the ExecID after which the resend store has every report. */
    long keptAfter() {
        while (store.begin() < store.end()) {
            if (store.holds(store.begin())) {
                final StoredMessage oldest = store.read(store.begin());
                return store.begin() == 0 ? exchange.firstExecutionId() - 1
                    : oldest.executionId() - (oldest.isCopied() ? 1 : 0);
            }
        }
        return store.begin() == 0 ? exchange.firstExecutionId() - 1 : lastExecutionId;
    }

    Outbox of(final int participant) {
        return outboxes.of(-participant);
    }

    /** Whether the latest remark is the greeting of a Logon that resets the numbers. */
    boolean isBeingReset(final int participant) {
        return positions.get(participant).resets();
    }

    /** Returns the memo by which a connection takes the drop copy over. */
    Memo greeting(final int participant, final boolean resets) {
        return chain(participant, new Memo().add(Memo.GREETING, 1).add(RESETS, resets ? 1 : 0));
    }

    /** Completes a memo as the drop copy's next remark. */
    Memo chain(final int participant, final Memo memo) {
        final Position latest = positions.get(participant);
        final Outbox outbox = of(participant);
        memo.add(PARTICIPANT, participant);
        return latest == null ? memo : memo.add(PREVIOUS_SEQUENCE, latest.sequence())
            .add(Outboxes.NEXT_NUMBER, outbox.isNumbered() ? outbox.numberOf(latest.count()) : 0);
    }

    /** Called with each message of a trading session. */
    void onStored(final StoredMessage stored) {
        lastExecutionId = stored.executionId();
        if (stored.isInDropCopy() && !positions.isEmpty()) {
            copy(stored, stored.participant());
            if (stored.participant() != Genesis.OPERATOR_PARTICIPANT) {
                copy(stored, Genesis.OPERATOR_PARTICIPANT);
            }
        }
    }

    private void copy(final StoredMessage stored, final int participant) {
        if (positions.containsKey(participant)) {
            final Outbox outbox = of(participant);
            outbox.add(
                new StoredMessage(outbox.last(), stored.executionId(), stored.timeMs(), stored.participant(),
                    stored.session(), stored.type(), false, DropCopy.bodyOf(stored)));
        }
    }

    /** A gateway may not know how many restatements follow, so numbers must not be learned across a loss. */
    void onLoss(final LostRecords loss) {
        lastExecutionId = loss.lastVoidId() + 1;
        positions.replaceAll((participant, latest) -> new Position(0, 0, false));
    }

    void onRecord(final JournalRecord record) {
        final RemarkRecord remark = RemarkRecord.of(record);
        final long participant = remark != null && remark.isAccepted() ? remark.memo().number(PARTICIPANT) : 0;
        if (participant > 0 && participant <= Integer.MAX_VALUE) {
            onRemark((int) participant, remark, record);
        }
    }

    private void onRemark(final int participant, final RemarkRecord remark, final JournalRecord record) {
        final Memo memo = remark.memo();
        final Outbox outbox = of(participant);
        final Position latest = positions.get(participant);
        final boolean isNext =
            latest != null && latest.sequence() > 0 && latest.sequence() == memo.number(PREVIOUS_SEQUENCE);
        if (isNext && !outbox.isNumbered() && memo.number(Outboxes.NEXT_NUMBER) > 0) {
            outbox.number(memo.number(Outboxes.NEXT_NUMBER) + outbox.count() - latest.count());
        }
        if (memo.number(Memo.GREETING) != 0) {
            if (outbox.holder() != remark.ticket()) {
                positions.put(participant, new Position(record.sequence(), outbox.count(), memo.number(RESETS) != 0));
                outbox.hold(remark.ticket());
            }
        } else if (isNext) {
            addMessage(outbox, memo, record);
            positions.put(participant, new Position(record.sequence(), outbox.count(), false));
        } else if (!outbox.isNumbered() && outbox.holder() == 0) {
            // Its predecessor may be older than the journal. The next remark shows whether it counted.
            expectIncoming(outbox, memo);
            positions.put(participant, new Position(record.sequence(), outbox.count(), false));
        }
    }

    private void addMessage(final Outbox outbox, final Memo memo, final JournalRecord record) {
        final String type = memo.get(Memo.MSG_TYPE);
        expectIncoming(outbox, memo);
        if (type != null) {
            final ExecutionReportEncoder.Report message = Outboxes.originated(type.charAt(0), memo, outbox);
            final long id = Math.max(lastExecutionId, exchange.firstExecutionId() - 1);
            final long timeMs = TimeUnit.NANOSECONDS.toMillis(record.timeNs());
            outbox.add(
                new StoredMessage(outbox.last(), id, timeMs, 0, 0, message.type(), false, message.body().toString()));
            outbox.lostBelow(0);
            if (memo.get(ReportReplay.AFTER) != null) {
                ReportReplay.DROP_COPY.apply(memo, id, timeMs, outbox, exchange);
            }
        }
    }

    private static void expectIncoming(final Outbox outbox, final Memo memo) {
        outbox.nextIncoming((int) Math.min(memo.number(Outboxes.NEXT_INCOMING), Integer.MAX_VALUE));
    }
}
