package io.everbook.feed;

import io.everbook.api.EventCursor;
import io.everbook.api.EventDispatcher;
import io.everbook.api.EverbookException;
import io.everbook.api.JournalReader;
import io.everbook.api.JournalRecord;
import io.everbook.api.internal.NamedFields;
import io.everbook.protocol.Audience;
import io.everbook.protocol.BalanceChangedDecoder;
import io.everbook.protocol.CancelReplaceDecoder;
import io.everbook.protocol.CommandHeaderDecoder;
import io.everbook.protocol.CommandRejectedDecoder;
import io.everbook.protocol.DropCopyBeginningEncoder;
import io.everbook.protocol.DropCopyHeartbeatEncoder;
import io.everbook.protocol.DropCopyRefusedEncoder;
import io.everbook.protocol.DropCopyRequestDecoder;
import io.everbook.protocol.EventHeaderDecoder;
import io.everbook.protocol.ExtensionEventDecoder;
import io.everbook.protocol.MessageHeaderDecoder;
import io.everbook.protocol.MessageHeaderEncoder;
import io.everbook.protocol.NewOrderDecoder;
import io.everbook.protocol.NewSpecialOrderDecoder;
import io.everbook.protocol.QueryResult;
import io.everbook.protocol.Reason;
import io.everbook.protocol.Side;
import org.agrona.BufferUtil;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import java.nio.file.Path;

/**
 * Serves one drop copy subscription (DRP-1). It reads the journal from a requested execution id and reports every order
 * event and reject of a participant, a session, an account or the whole exchange. A new request repositions it. Reports
 * come only from the journal, so they are always committed.
 *
 * <p>A request can also ask for balance changes and the events of extensions. They are optional because a receiver that
 * does not know them would take each for a lost report. Such an event follows a heartbeat in the same message, which
 * links it to the previous report.
 *
 * <p>A participant receives only the reports of its own sessions, and of the orders that extensions request for its
 * accounts. A request that cannot be served is refused with a reason. If the start of the journal was deleted, session
 * owners and order states are read from the exchange's snapshots. The publisher is not thread-safe and does not
 * allocate in steady state.
 */
public final class DropCopyPublisher {
    /** The bit of a request's {@code pad1} that asks for balance changes. */
    static final int WITH_BALANCES = 1;

    /** The bit that asks for the events of extensions. */
    static final int WITH_EXTENSIONS = 2;

    /** The bit that shows that the receiver decodes the enumerated values of logic version 7. */
    static final int WITH_NEWER_VALUES = 4;

    private static final int HEARTBEAT_LENGTH =
        MessageHeaderEncoder.ENCODED_LENGTH + DropCopyHeartbeatEncoder.BLOCK_LENGTH;
    private static final int MAX_EVENT_LENGTH = MessageHeaderEncoder.ENCODED_LENGTH
        + Math.max(BalanceChangedDecoder.BLOCK_LENGTH, ExtensionEventDecoder.BLOCK_LENGTH);
    private static final int BEGINNING =
        MessageHeaderEncoder.ENCODED_LENGTH + DropCopyRefusedEncoder.BLOCK_LENGTH;
    private static final int REFUSED_LENGTH =
        BEGINNING + MessageHeaderEncoder.ENCODED_LENGTH + DropCopyBeginningEncoder.BLOCK_LENGTH;
    private static final int REQUEST_LENGTH_1 = DropCopyRequestDecoder.accountEncodingOffset();
    private static final int COMMAND_HEADER_END =
        MessageHeaderDecoder.ENCODED_LENGTH + CommandHeaderDecoder.ENCODED_LENGTH;

    private final UnsafeBuffer heartbeatBuffer =
        new UnsafeBuffer(BufferUtil.allocateDirectAligned(HEARTBEAT_LENGTH + MAX_EVENT_LENGTH, 64));
    private final MessageHeaderEncoder heartbeatHeader = new MessageHeaderEncoder();
    private final DropCopyHeartbeatEncoder heartbeat = new DropCopyHeartbeatEncoder();
    private final UnsafeBuffer refusedBuffer = new UnsafeBuffer(BufferUtil.allocateDirectAligned(REFUSED_LENGTH, 64));
    private final DropCopyRefusedEncoder refused = new DropCopyRefusedEncoder();
    private final DropCopyBeginningEncoder beginning = new DropCopyBeginningEncoder();
    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final DropCopyRequestDecoder request = new DropCopyRequestDecoder();
    private final BalanceChangedDecoder change = new BalanceChangedDecoder();
    private final ExtensionEventDecoder extensionEvent = new ExtensionEventDecoder();
    private final CommandRejectedDecoder rejected = new CommandRejectedDecoder();
    private final EventCursor events = new EventCursor();
    private final CommandHeaderDecoder command = new CommandHeaderDecoder();
    private final EventDispatcher dispatcher = new EventDispatcher();
    private final OwnerDirectory owners = new OwnerDirectory();
    private final ExecutionReports reports = new ExecutionReports(owners);
    private final JournalReader reader;
    private final MessageSink sink;
    private final Path snapshots;
    private int participant;
    private int session;
    private int account;
    private int options;
    private boolean begun;
    private boolean hasLearnt;
    private long fromExecutionId;
    private long lastExecutionId;
    private long throughExecutionId;
    private long learntSequence;
    private long sequence;
    private long timeNs;
    private long epoch;

    /**
     * Creates an idle publisher that uses the snapshot directory next to the journal directory.
     *
     * @param reader the journal reader, which the caller must close.
     * @param sink receives the reports.
     */
    public DropCopyPublisher(final JournalReader reader, final MessageSink sink) {
        this(reader, reader.directory() == null ? null : reader.directory().resolveSibling("snapshots"), sink);
    }

    /**
     * Creates an idle publisher.
     *
     * @param reader the journal reader, which the caller must close.
     * @param snapshots the exchange's snapshot directory, or null if there is none.
     * @param sink receives the reports.
     */
    public DropCopyPublisher(final JournalReader reader, final Path snapshots, final MessageSink sink) {
        this.reader = reader;
        this.snapshots = snapshots;
        this.sink = sink;
    }

    /**
     * Handles a request by starting or repositioning the subscription. If the request is refused, the sink receives a
     * refusal and the current subscription ends.
     *
     * @param buffer the buffer that holds the message.
     * @param offset the offset of the message header.
     * @param length the message length in bytes, including the header.
     * @param asker the authenticated participant; 0 grants access to all reports, and -1 to none.
     * @return false if the message is not a drop copy request, or was refused.
     */
    public boolean onRequest(final DirectBuffer buffer, final int offset, final int length, final int asker) {
        if (!FeedInput.isMessage(header, buffer, offset, length)
            || !FeedInput.is(header, DropCopyRequestDecoder.TEMPLATE_ID, REQUEST_LENGTH_1)) {
            return false;
        }
        request.wrapAndApplyHeader(buffer, offset, header);
        ask(request.fromExecutionId(), request.participant(), request.session(), Math.max(0, request.account()));
        options = header.blockLength() >= DropCopyRequestDecoder.BLOCK_LENGTH ? NamedFields.options(request) : 0;
        return asker == 0 || asker > 0 && participant == asker ? beginOrRefuse() : refuse(QueryResult.NOT_AUTHORISED);
    }

    private boolean beginOrRefuse() {
        try {
            start();
            return true;
        } catch (final EverbookException e) {
            return refuse(QueryResult.FORGOTTEN);
        }
    }

    /** Ends the subscription because the journal no longer holds the records that the next report needs. */
    public void end() {
        refuse(QueryResult.FORGOTTEN);
    }

    private boolean refuse(final QueryResult result) {
        begun = false;
        refused.wrapAndApplyHeader(refusedBuffer, 0, heartbeatHeader)
            .fromExecutionId(fromExecutionId)
            .firstSequence(reader.firstSequence())
            .participant(participant)
            .session(session)
            .result(result)
            .pad1((short) 0)
            .pad2(0)
            .account(account);
        beginning.wrapAndApplyHeader(refusedBuffer, BEGINNING, heartbeatHeader)
            .firstExecutionId(result == QueryResult.FORGOTTEN ? firstExecutionId() : 0);
        sink.message(refusedBuffer, 0, REFUSED_LENGTH);
        return false;
    }

    /** Returns the oldest execution id at which a subscription can start. */
    private long firstExecutionId() {
        try {
            reader.seek(Math.max(1, reader.firstSequence()));
            final JournalRecord record = reader.next();
            return record == null ? 0 : record.firstExecutionId();
        } catch (final EverbookException e) {
            return 0;
        }
    }

    /**
     * Starts or repositions the subscription, without balance changes and the events of extensions.
     *
     * @param newFromExecutionId the first execution id to report, at least 1.
     * @param newParticipant the participant, or 0 for all.
     * @param newSession the session, or 0 for all sessions of the participant.
     * @param newAccount the account, or 0 for all reports, including those without an account.
     * @throws EverbookException if the journal no longer holds that event.
     */
    public void begin(
        final long newFromExecutionId, final int newParticipant, final int newSession, final int newAccount) {
        ask(newFromExecutionId, newParticipant, newSession, newAccount);
        options = WITH_NEWER_VALUES;
        start();
    }

    private void start() {
        final long first = reader.seekExecution(fromExecutionId);
        learnBefore(first);
        reader.seek(learntSequence + 1);
        lastExecutionId = fromExecutionId - 1;
        throughExecutionId = lastExecutionId;
        begun = true;
    }

    /** Restores the order states before a record, or before an earlier record from which reading then catches up. */
    private void learnBefore(final long first) {
        final long next = Math.min(first, learntSequence + 1);
        if (hasLearnt && next >= reader.firstSequence() && owners.goBackBefore(next)) {
            learntSequence = next - 1;
        } else {
            rebuildOwners();
        }
    }

    private void rebuildOwners() {
        owners.forgetOrders();
        learntSequence = Math.max(0, reader.firstSequence() - 1);
        if (learntSequence > 0 && snapshots != null) {
            OwnerSnapshot.teach(owners, snapshots, reader);
        }
        hasLearnt = true;
    }

    private void ask(
        final long newFromExecutionId, final int newParticipant, final int newSession, final int newAccount) {
        begun = false;
        fromExecutionId = newFromExecutionId;
        participant = newParticipant;
        session = newSession;
        account = newAccount;
    }

    /**
     * Reads the available records and sends their reports.
     *
     * @param limit the maximum number of records to read.
     * @return the number of records read, which is 0 without a subscription.
     */
    public int poll(final int limit) {
        int taken = 0;
        while (begun && taken < limit) {
            final JournalRecord record = reader.next();
            if (record == null) {
                break;
            }
            take(record);
            taken++;
        }
        return taken;
    }

    private void take(final JournalRecord record) {
        sequence = record.sequence();
        timeNs = record.timeNs();
        epoch = record.epoch();
        beginRecord(record);
        events.wrap(record);
        while (events.next()) {
            dispatcher.dispatch(record.buffer(), events.offset(), owners);
            take(record.buffer(), events.offset(), events.header());
        }
        learntSequence = sequence;
    }

    private void take(final DirectBuffer buffer, final int offset, final EventHeaderDecoder event) {
        final long executionId = event.executionId();
        throughExecutionId = Math.max(throughExecutionId, executionId);
        if (events.templateId() == BalanceChangedDecoder.TEMPLATE_ID) {
            change.wrapAndApplyHeader(buffer, offset, header);
            if (has(WITH_BALANCES) && isWanted(event, change.participant(), change.account(), change.duplicate())) {
                forward(buffer, offset, executionId, BalanceChangedDecoder.BLOCK_LENGTH);
            }
        } else if (events.templateId() == ExtensionEventDecoder.TEMPLATE_ID) {
            final ExtensionEventDecoder its = extensionEvent.wrapAndApplyHeader(buffer, offset, header);
            if (has(WITH_EXTENSIONS) && its.audience() == Audience.ACCOUNT
                && isWanted(event, its.participant(), its.account(), its.duplicate())) {
                forward(buffer, offset, executionId, ExtensionEventDecoder.BLOCK_LENGTH);
            }
        } else if (executionId >= fromExecutionId - 1 && executionId > 0) {
            report(buffer, offset, executionId, event.session());
        }
    }

    private boolean has(final int option) {
        return (options & option) != 0;
    }

    private void report(final DirectBuffer buffer, final int offset, final long executionId, final int ofSession) {
        final boolean isOwn = isWanted(ofSession);
        final boolean mayBeRequested = ofSession == OwnerDirectory.OPERATOR_SESSION && session == 0;
        if (!isOwn && !mayBeRequested || !has(WITH_BALANCES) && hasNewerReason(buffer, offset)) {
            return;
        }
        reports.begin(lastExecutionId);
        dispatcher.dispatch(buffer, offset, reports);
        if (executionId >= fromExecutionId && reports.isPresent() && isWantedAccount(reports.account())
            && (isOwn || reports.holder() == participant)) {
            if (!has(WITH_NEWER_VALUES)) {
                reports.useOlderValues();
            }
            lastExecutionId = executionId;
            sink.message(reports.buffer(), 0, ExecutionReports.LENGTH);
        }
    }

    private void forward(final DirectBuffer buffer, final int offset, final long executionId, final int blockLength) {
        final int length = MessageHeaderEncoder.ENCODED_LENGTH + blockLength;
        encodeHeartbeat(executionId - 1);
        heartbeatBuffer.putBytes(HEARTBEAT_LENGTH, buffer, offset, length);
        heartbeatHeader.wrap(heartbeatBuffer, HEARTBEAT_LENGTH).blockLength(blockLength);
        lastExecutionId = executionId;
        sink.message(heartbeatBuffer, 0, HEARTBEAT_LENGTH + length);
    }

    /** The decoder of an older subscriber throws on these reasons, which never concern an order. */
    private boolean hasNewerReason(final DirectBuffer buffer, final int offset) {
        if (events.templateId() != CommandRejectedDecoder.TEMPLATE_ID) {
            return false;
        }
        final int reason = rejected.wrapAndApplyHeader(buffer, offset, header).reasonRaw();
        return reason >= Reason.UNKNOWN_CHANNEL.value() && reason <= Reason.UNKNOWN_CALENDAR.value();
    }

    /** An account's event belongs to its holder, even if the engine addressed it to the operator's session. */
    private boolean isWanted(
        final EventHeaderDecoder event, final int holder, final int ofAccount, final int duplicate) {
        return event.executionId() >= fromExecutionId && (participant == 0 || holder == participant)
            && (account == 0 || ofAccount == account) && (session == 0 ? duplicate == 0 : event.session() == session);
    }

    private boolean isWanted(final int ofSession) {
        final int ofParticipant = owners.participant(ofSession);
        if (participant != 0 && ofParticipant == OwnerDirectory.UNKNOWN) {
            throw new EverbookException("drop copy ends before sequence " + sequence + ": session " + ofSession
                + " was defined before the journal's first record, and " + (snapshots == null
                ? "no directory of snapshots was given" : "no snapshot in " + snapshots + " contains it")
                + ", so its participant is unknown; subscribe by session");
        }
        return (participant == 0 || ofParticipant == participant) && (session == 0 || ofSession == session);
    }

    private boolean isWantedAccount(final int ofAccount) {
        return account == 0 || ofAccount == account || ofAccount == KnownOrders.NO_ACCOUNT;
    }

    private void beginRecord(final JournalRecord record) {
        if (record.connection() == 0 || record.commandLength() < COMMAND_HEADER_END) {
            reports.beginRecord(0, 0, Side.NULL_VAL);
        } else {
            header.wrap(record.buffer(), record.commandOffset());
            command.wrap(record.buffer(), record.commandOffset() + MessageHeaderDecoder.ENCODED_LENGTH);
            reports.beginRecord(command.session(), header.templateId(), side(record));
        }
    }

    /** Returns the side in a new order's command, which has not been validated. */
    private Side side(final JournalRecord record) {
        final int field = MessageHeaderDecoder.ENCODED_LENGTH + switch (header.templateId()) {
            case NewOrderDecoder.TEMPLATE_ID -> NewOrderDecoder.sideEncodingOffset();
            case NewSpecialOrderDecoder.TEMPLATE_ID, CancelReplaceDecoder.TEMPLATE_ID ->
                NewSpecialOrderDecoder.sideEncodingOffset();
            default -> record.commandLength();
        };
        return field < record.commandLength()
            ? OwnerDirectory.side(record.buffer().getByte(record.commandOffset() + field)) : Side.NULL_VAL;
    }

    /** Sends a heartbeat if there is a subscription. Call it at a fixed interval, regardless of other traffic. */
    public void heartbeat() {
        if (begun) {
            encodeHeartbeat(throughExecutionId);
            sink.message(heartbeatBuffer, 0, HEARTBEAT_LENGTH);
        }
    }

    private void encodeHeartbeat(final long through) {
        heartbeat.wrapAndApplyHeader(heartbeatBuffer, 0, heartbeatHeader)
            .lastExecutionId(lastExecutionId)
            .throughExecutionId(through)
            .sequence(sequence)
            .timeNs(timeNs)
            .epoch(epoch);
    }
}
