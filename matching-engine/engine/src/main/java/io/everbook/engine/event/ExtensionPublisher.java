package io.everbook.engine.event;

import io.everbook.api.extension.EventWriter;
import io.everbook.api.extension.ExtensionHost;
import io.everbook.engine.risk.Accounts;
import io.everbook.engine.session.Operator;
import io.everbook.engine.state.EngineState;
import io.everbook.engine.table.Budget;
import io.everbook.protocol.Audience;
import io.everbook.protocol.ExtensionEventEncoder;
import io.everbook.protocol.MessageHeaderEncoder;

/** Holds the events of an extension's call until it commits, and then encodes them (EXT-2). */
public final class ExtensionPublisher {
    /** What an event costs beyond an ordinary one, which is a third shorter. */
    private static final int SURCHARGE = Budget.EVENT / 2;
    /** A call cannot be paused, so only this limit on further copies bounds the size of a record. */
    private static final int MAX_COPIES_BEYOND_BUDGET = 1_024;

    private final EngineState state;
    private final EventFrame frame;
    private final MessageHeaderEncoder messageHeader = new MessageHeaderEncoder();
    private final ExtensionEventEncoder encoder = new ExtensionEventEncoder();
    private final Draft[] drafts = new Draft[ExtensionHost.MAX_EVENTS];
    private int count;
    private long overdrawnAt;
    private int copiesBeyondBudget;

    public ExtensionPublisher(final EngineState state, final EventFrame frame) {
        this.state = state;
        this.frame = frame;
    }

    /** Adds a validated event. The account key is NONE unless the audience is ACCOUNT. */
    public EventWriter add(
        final int extension, final Audience audience, final int type, final int accountKey, final int instrument) {
        if (count == drafts.length) {
            throw new IllegalStateException("a call can publish at most " + count + " events");
        }
        if (drafts[count] == null) {
            drafts[count] = new Draft();
        }
        final Draft draft = drafts[count++];
        draft.extension = extension;
        draft.audience = audience;
        draft.type = type;
        draft.accountKey = accountKey;
        draft.instrument = instrument;
        draft.length = 0;
        return draft;
    }

    /** Drops the held events, and returns how much of the budget they would have cost. */
    public int discard() {
        int events = 0;
        while (count > 0) {
            events += Math.max(1, selectSessions(drafts[--count]));
        }
        return events * (Budget.EVENT + SURCHARGE);
    }

    /** Publishes the held events. The operator receives those that no session of an account does. */
    public void flush() {
        for (int i = 0; i < count; i++) {
            final int sessions = selectSessions(drafts[i]);
            for (int copy = 0; copy == 0 || copy < sessions && admitsCopy(); copy++) {
                state.budget().spend(SURCHARGE);
                encode(drafts[i], copy);
                frame.event(encoder.header(),
                    sessions == 0 ? state.sessions().find(Operator.SESSION) : state.sessions().selected(copy));
            }
        }
        count = 0;
    }

    private boolean admitsCopy() {
        if (!state.budget().isSpent()) {
            return true;
        }
        copiesBeyondBudget = overdrawnAt == state.sequence() ? copiesBeyondBudget + 1 : 1;
        overdrawnAt = state.sequence();
        return copiesBeyondBudget <= MAX_COPIES_BEYOND_BUDGET;
    }

    private int selectSessions(final Draft draft) {
        return draft.accountKey == Accounts.NONE ? 0
            : Math.min(state.sessions().selectOfAccount(draft.accountKey), BalancePublisher.MAX_SESSIONS);
    }

    private void encode(final Draft draft, final int copy) {
        final int offset = frame.claim(ExtensionEventEncoder.BLOCK_LENGTH);
        encoder.wrapAndApplyHeader(frame.buffer(), offset, messageHeader)
            .extension(draft.extension)
            .eventType(draft.type)
            .instrument(draft.instrument)
            .account(state.accounts().idOf(draft.accountKey))
            .participant(draft.accountKey == Accounts.NONE ? 0 : state.accounts().participant(draft.accountKey))
            .audience(draft.audience)
            .duplicate((short) Math.min(copy, 1))
            .pad1(0)
            .pad2(0);
        for (int i = 0; i < draft.values.length; i++) {
            encoder.values(i, i < draft.length ? draft.values[i] : 0);
        }
    }

    private final class Draft implements EventWriter {
        private final long[] values = new long[ExtensionEventEncoder.valuesLength()];
        private Audience audience;
        private int extension;
        private int type;
        private int accountKey;
        private int instrument;
        private int length;

        @Override
        public EventWriter add(final long value) {
            if (count == 0 || drafts[count - 1] != this || state.extensions().log().writer() == null) {
                throw new IllegalStateException("values can be added only to the newest event of the current call");
            }
            if (length == values.length) {
                throw new IllegalStateException("an event can have at most " + length + " values");
            }
            values[length++] = value;
            return this;
        }
    }
}
