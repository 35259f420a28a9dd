package io.everbook.feed;

import io.everbook.api.EventCursor;
import io.everbook.api.EventDispatcher;
import io.everbook.api.EverbookException;
import io.everbook.api.JournalReader;
import io.everbook.api.JournalRecord;
import io.everbook.protocol.CancelReplaceDecoder;
import io.everbook.protocol.CommandHeaderDecoder;
import io.everbook.protocol.DropCopyBeginningEncoder;
import io.everbook.protocol.DropCopyHeartbeatEncoder;
import io.everbook.protocol.DropCopyRefusedEncoder;
import io.everbook.protocol.DropCopyRequestDecoder;
import io.everbook.protocol.EventHeaderDecoder;
import io.everbook.protocol.MessageHeaderDecoder;
import io.everbook.protocol.MessageHeaderEncoder;
import io.everbook.protocol.NewOrderDecoder;
import io.everbook.protocol.NewSpecialOrderDecoder;
import io.everbook.protocol.QueryResult;
import io.everbook.protocol.Side;
import org.agrona.BufferUtil;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import java.nio.file.Path;

/**
 * One subscription to execution reports (DRP-1): follows a journal with a reader of its own, from any execution id on,
 * and reports every order event and reject of a firm, of a session, of an account, or of all. Asked again, it goes back
 * to wherever it is asked to begin. Only what the journal holds is told, so it is committed.
 *
 * <p>A firm is told of its own sessions alone. What it can't be told is refused in so many words. Where the journal's
 * beginning was deleted, the exchange's snapshots tell whose the sessions are and how orders stood. One thread;
 * allocates nothing in steady state.
 */
public final class DropCopyPublisher {
    private static final int HEARTBEAT_LENGTH =
        MessageHeaderEncoder.ENCODED_LENGTH + DropCopyHeartbeatEncoder.BLOCK_LENGTH;
    private static final int BEGINNING =
        MessageHeaderEncoder.ENCODED_LENGTH + DropCopyRefusedEncoder.BLOCK_LENGTH;
    private static final int REFUSED_LENGTH =
        BEGINNING + MessageHeaderEncoder.ENCODED_LENGTH + DropCopyBeginningEncoder.BLOCK_LENGTH;
    private static final int REQUEST_LENGTH_1 = DropCopyRequestDecoder.accountEncodingOffset();
    private static final int COMMAND_HEADER_END =
        MessageHeaderDecoder.ENCODED_LENGTH + CommandHeaderDecoder.ENCODED_LENGTH;

    private final UnsafeBuffer heartbeatBuffer =
        new UnsafeBuffer(BufferUtil.allocateDirectAligned(HEARTBEAT_LENGTH, 64));
    private final MessageHeaderEncoder heartbeatHeader = new MessageHeaderEncoder();
    private final DropCopyHeartbeatEncoder heartbeat = new DropCopyHeartbeatEncoder();
    private final UnsafeBuffer refusedBuffer = new UnsafeBuffer(BufferUtil.allocateDirectAligned(REFUSED_LENGTH, 64));
    private final DropCopyRefusedEncoder refused = new DropCopyRefusedEncoder();
    private final DropCopyBeginningEncoder beginning = new DropCopyBeginningEncoder();
    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final DropCopyRequestDecoder request = new DropCopyRequestDecoder();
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
     * Creates it before a subscription begins, with the snapshots that lie beside the journal.
     *
     * @param reader of the journal, still the caller's to close.
     * @param sink   takes the reports.
     */
    public DropCopyPublisher(final JournalReader reader, final MessageSink sink) {
        this(reader, reader.directory() == null ? null : reader.directory().resolveSibling("snapshots"), sink);
    }

    /**
     * Creates it before a subscription begins.
     *
     * @param reader    of the journal, still the caller's to close.
     * @param snapshots directory of the exchange's snapshots, which is beside its journal's; null: none.
     * @param sink      takes the reports.
     */
    public DropCopyPublisher(final JournalReader reader, final Path snapshots, final MessageSink sink) {
        this.reader = reader;
        this.snapshots = snapshots;
        this.sink = sink;
    }

    /**
     * Begins the subscription that a request asks for, or begins it again elsewhere; or refuses it, by a message to the
     * sink, and ends what there was.
     *
     * @param buffer holding it.
     * @param offset of its message header.
     * @param length in bytes.
     * @param asker  participant that asks, as its connection authenticated; 0 for one who may ask for everything, -1
     *               for one who may ask for nothing.
     * @return false: it is no such request, or refused.
     */
    public boolean onRequest(final DirectBuffer buffer, final int offset, final int length, final int asker) {
        if (!FeedInput.isMessage(header, buffer, offset, length)
            || !FeedInput.is(header, DropCopyRequestDecoder.TEMPLATE_ID, REQUEST_LENGTH_1)) {
            return false;
        }
        request.wrapAndApplyHeader(buffer, offset, header);
        ask(request.fromExecutionId(), request.participant(), request.session(), Math.max(0, request.account()));
        return asker == 0 || asker > 0 && participant == asker ? beginOrRefuse() : refuse(QueryResult.NOT_AUTHORISED);
    }

    private boolean beginOrRefuse() {
        try {
            begin(fromExecutionId, participant, session, account);
            return true;
        } catch (final EverbookException e) {
            return refuse(QueryResult.FORGOTTEN);
        }
    }

    /**
     * Ends the subscription, since the journal holds no more what it takes to tell what comes next.
     */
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

    /** What it could begin from instead. */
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
     * Begins the subscription, or begins it again elsewhere.
     *
     * @param newFromExecutionId the first wanted, from 1.
     * @param newParticipant     the firm; 0: every firm.
     * @param newSession         0: every session of the firm.
     * @param newAccount         0: every account, and what is of none.
     * @throws EverbookException if the journal doesn't hold that event any more.
     */
    public void begin(
        final long newFromExecutionId, final int newParticipant, final int newSession, final int newAccount) {
        ask(newFromExecutionId, newParticipant, newSession, newAccount);
        final long first = reader.seekExecution(newFromExecutionId);
        learnBefore(first);
        reader.seek(learntSequence + 1);
        lastExecutionId = newFromExecutionId - 1;
        throughExecutionId = lastExecutionId;
        begun = true;
    }

    /** Orders as they stood before a record, or before an earlier one, from which it then learns on its way. */
    private void learnBefore(final long first) {
        final long next = Math.min(first, learntSequence + 1);
        if (hasLearnt && next >= reader.firstSequence() && owners.goBackBefore(next)) {
            learntSequence = next - 1;
        } else {
            learnAnew();
        }
    }

    private void learnAnew() {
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
     * Takes records that are there, and reports.
     *
     * @param limit how many records at most.
     * @return how many there were; 0 while there is no subscription.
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
        if (executionId >= fromExecutionId - 1 && executionId > 0 && isWanted(event.session())) {
            reports.begin(lastExecutionId);
            dispatcher.dispatch(buffer, offset, reports);
            if (executionId >= fromExecutionId && reports.isPresent() && isWantedAccount(reports.account())) {
                lastExecutionId = executionId;
                sink.message(reports.buffer(), 0, ExecutionReports.LENGTH);
            }
        }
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

    /** Of a new order, as its command has it, which may be anything. */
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

    /**
     * Sends a heartbeat. To be called at an interval, whatever was sent meanwhile; sends none while there is no
     * subscription.
     */
    public void heartbeat() {
        if (begun) {
            heartbeat.wrapAndApplyHeader(heartbeatBuffer, 0, heartbeatHeader)
                .lastExecutionId(lastExecutionId)
                .throughExecutionId(throughExecutionId)
                .sequence(sequence)
                .timeNs(timeNs)
                .epoch(epoch);
            sink.message(heartbeatBuffer, 0, HEARTBEAT_LENGTH);
        }
    }
}
