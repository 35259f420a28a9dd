package io.everbook.feed;

import io.everbook.api.internal.CallGuard;
import io.everbook.api.internal.NamedFields;
import io.everbook.protocol.BalanceChangedDecoder;
import io.everbook.protocol.DropCopyBeginningDecoder;
import io.everbook.protocol.DropCopyHeartbeatDecoder;
import io.everbook.protocol.DropCopyRefusedDecoder;
import io.everbook.protocol.DropCopyRequestEncoder;
import io.everbook.protocol.ExecutionReportDecoder;
import io.everbook.protocol.ExtensionEventDecoder;
import io.everbook.protocol.MessageHeaderDecoder;
import io.everbook.protocol.MessageHeaderEncoder;
import io.everbook.protocol.ReportedOrderDecoder;
import org.agrona.BufferUtil;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Receives execution reports over a transport that may lose, duplicate or reorder messages. Each report links to the
 * previous one, so the receiver detects a gap and asks the publisher to resume there. It does not buffer reports that
 * arrive early, so heavy reordering makes it slow. After a refusal it sends no more requests.
 *
 * <p>To process each report exactly once across restarts, store the last execution id atomically with your own results,
 * and subscribe from the next id.
 *
 * <p>One thread passes in the received messages and calls {@link #poll} in its duty cycle. The receiver reads no clock,
 * never blocks, and does not allocate in steady state. A call that would change it while another thread does so throws,
 * and has no effect.
 */
public final class DropCopyReceiver {
    private static final int REQUEST_LENGTH =
        MessageHeaderEncoder.ENCODED_LENGTH + DropCopyRequestEncoder.BLOCK_LENGTH;

    private static final int REPORT_LENGTH_1 = ExecutionReportDecoder.feeEncodingOffset();

    private final CallGuard guard = CallGuard.of("the drop copy receiver");
    private final UnsafeBuffer requestBuffer = new UnsafeBuffer(BufferUtil.allocateDirectAligned(REQUEST_LENGTH, 64));
    private final MessageHeaderEncoder requestHeader = new MessageHeaderEncoder();
    private final DropCopyRequestEncoder request = new DropCopyRequestEncoder();
    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final ExecutionReportDecoder report = new ExecutionReportDecoder();
    private final DropCopyBeginningDecoder beginning = new DropCopyBeginningDecoder();
    private final MessageHeaderDecoder behind = new MessageHeaderDecoder();
    private final ReportedOrderDecoder order = new ReportedOrderDecoder();
    private final DropCopyHeartbeatDecoder heartbeat = new DropCopyHeartbeatDecoder();
    private final DropCopyRefusedDecoder refusal = new DropCopyRefusedDecoder();
    private final BalanceChangedDecoder change = new BalanceChangedDecoder();
    private final ExtensionEventDecoder extensionEvent = new ExtensionEventDecoder();
    private final int participant;
    private final int session;
    private final int account;
    private final long retryNs;
    private final SourceWatch source;
    private final DropCopyListener listener;
    private final DropCopyBalanceListener balances;
    private final DropCopyExtensionListener extensions;
    private final MessageSink requests;
    private ReceiverState state = ReceiverState.JOINING;
    private boolean missing = true;
    private boolean asked;
    private boolean refused;
    private long askedAtNs;
    private long lastExecutionId;
    private long throughExecutionId;
    private long requestCount;

    /**
     * Creates a receiver, which subscribes on the first {@link #poll}.
     *
     * @param fromExecutionId the first execution id to receive, at least 1.
     * @param participant the participant, or 0 for all.
     * @param session the session, or 0 for all sessions of the participant.
     * @param account the account, or 0 for all reports, including those without an account.
     * @param retryNs the time to wait for a response before repeating a request, in nanoseconds.
     * @param silenceNs the time without messages after which the receiver is STALE and subscribes again, in
     *     nanoseconds; use several heartbeat intervals.
     * @param listener receives the reports, and balance changes too if it is a {@link DropCopyBalanceListener}.
     * @param requests sends requests to the publisher.
     */
    public DropCopyReceiver(
        final long fromExecutionId,
        final int participant,
        final int session,
        final int account,
        final long retryNs,
        final long silenceNs,
        final DropCopyListener listener,
        final MessageSink requests) {
        this.participant = participant;
        this.session = session;
        this.account = account;
        this.retryNs = retryNs;
        source = new SourceWatch(silenceNs);
        this.listener = listener;
        balances = listener instanceof DropCopyBalanceListener both ? both : null;
        extensions = listener instanceof DropCopyExtensionListener both ? both : null;
        this.requests = requests;
        lastExecutionId = fromExecutionId - 1;
        throughExecutionId = lastExecutionId;
    }

    /**
     * Handles a received message.
     *
     * @param buffer the buffer that holds the message.
     * @param offset the offset of the message header.
     * @param length the message length in bytes, including the header.
     * @param nowNs the time of a monotonic clock, in nanoseconds.
     * @return false if the message was ignored because it is not a drop copy message.
     */
    public boolean onMessage(final DirectBuffer buffer, final int offset, final int length, final long nowNs) {
        guard.enter();
        try {
            return receive(buffer, offset, length, nowNs);
        } finally {
            guard.leave();
        }
    }

    private boolean receive(final DirectBuffer buffer, final int offset, final int length, final long nowNs) {
        if (!FeedInput.isMessage(header, buffer, offset, length)) {
            return false;
        }
        if (FeedInput.is(header, ExecutionReportDecoder.TEMPLATE_ID, REPORT_LENGTH_1)) {
            onSourceActive(nowNs);
            report.wrapAndApplyHeader(buffer, offset, header);
            onReport(report, orderBehind(buffer, offset, length));
            settle();
            return true;
        }
        if (FeedInput.is(header, DropCopyHeartbeatDecoder.TEMPLATE_ID, DropCopyHeartbeatDecoder.BLOCK_LENGTH)) {
            onSourceActive(nowNs);
            heartbeat.wrapAndApplyHeader(buffer, offset, header);
            final int end = MessageHeaderDecoder.ENCODED_LENGTH + header.blockLength();
            if (!FeedInput.isMessage(behind, buffer, offset + end, length - end) || !onEvent(buffer, offset + end)) {
                onHeartbeat(heartbeat);
            }
            settle();
            return true;
        }
        if (FeedInput.is(header, DropCopyRefusedDecoder.TEMPLATE_ID, DropCopyRefusedDecoder.BLOCK_LENGTH)) {
            refusal.wrapAndApplyHeader(buffer, offset, header);
            onRefused(refusal, beginningBehind(buffer, offset, length));
            return true;
        }
        return false;
    }

    private ReportedOrderDecoder orderBehind(final DirectBuffer buffer, final int offset, final int length) {
        final int end = MessageHeaderDecoder.ENCODED_LENGTH + header.blockLength();
        return FeedInput.isMessage(behind, buffer, offset + end, length - end)
            && FeedInput.is(behind, ReportedOrderDecoder.TEMPLATE_ID, ReportedOrderDecoder.BLOCK_LENGTH)
            ? order.wrapAndApplyHeader(buffer, offset + end, behind) : null;
    }

    /** Handles the message behind a heartbeat. Returns false if it is not an event that the listener takes. */
    private boolean onEvent(final DirectBuffer buffer, final int offset) {
        if (balances != null
            && FeedInput.is(behind, BalanceChangedDecoder.TEMPLATE_ID, BalanceChangedDecoder.BLOCK_LENGTH)) {
            change.wrapAndApplyHeader(buffer, offset, behind);
            if (advance(change.header().executionId(), heartbeat.lastExecutionId())) {
                balances.onBalanceChanged(change);
            }
            return true;
        }
        if (extensions != null
            && FeedInput.is(behind, ExtensionEventDecoder.TEMPLATE_ID, ExtensionEventDecoder.BLOCK_LENGTH)) {
            extensionEvent.wrapAndApplyHeader(buffer, offset, behind);
            if (advance(extensionEvent.header().executionId(), heartbeat.lastExecutionId())) {
                extensions.onExtensionEvent(extensionEvent);
            }
            return true;
        }
        return false;
    }

    private long beginningBehind(final DirectBuffer buffer, final int offset, final int length) {
        final int end = MessageHeaderDecoder.ENCODED_LENGTH + header.blockLength();
        return FeedInput.isMessage(behind, buffer, offset + end, length - end)
            && FeedInput.is(behind, DropCopyBeginningDecoder.TEMPLATE_ID, DropCopyBeginningDecoder.BLOCK_LENGTH)
            ? beginning.wrapAndApplyHeader(buffer, offset + end, behind).firstExecutionId() : 0;
    }

    private void onSourceActive(final long nowNs) {
        if (source.onMessage(nowNs)) {
            listener.onReceiverState(ReceiverState.STALE, state, "its source is sending again");
        }
    }

    private void settle() {
        final ReceiverState before = state;
        state = missing ? ReceiverState.RECOVERING : ReceiverState.FOLLOWING;
        if (state != before) {
            listener.onReceiverState(before, state, missing ? "a report is missing" : "nothing is missing");
        }
    }

    private void onRefused(final DropCopyRefusedDecoder message, final long firstExecutionId) {
        if (!refused && message.participant() == participant && message.session() == session
            && message.account() == account) {
            refused = true;
            listener.onRefused(message, firstExecutionId);
        }
    }

    private void onReport(final ExecutionReportDecoder message, final ReportedOrderDecoder itsOrder) {
        if (advance(message.executionId(), message.previousExecutionId())) {
            listener.onExecutionReport(message, itsOrder);
        }
    }

    /** Moves on to a message if it is the next one. Returns false for a duplicate, and after a gap. */
    private boolean advance(final long executionId, final long previousExecutionId) {
        if (executionId <= lastExecutionId) {
            return false;
        }
        missing = previousExecutionId > lastExecutionId;
        if (!missing) {
            lastExecutionId = executionId;
            throughExecutionId = executionId;
        }
        return !missing;
    }

    private void onHeartbeat(final DropCopyHeartbeatDecoder message) {
        missing = message.lastExecutionId() > lastExecutionId;
        if (message.lastExecutionId() == lastExecutionId) {
            throughExecutionId = Math.max(throughExecutionId, message.throughExecutionId());
        }
    }

    /**
     * Sends a subscription or recovery request if one is due.
     *
     * @param nowNs the time of the clock used for {@link #onMessage}.
     * @return the number of requests sent.
     */
    public int poll(final long nowNs) {
        guard.enter();
        try {
            return requestIfDue(nowNs);
        } finally {
            guard.leave();
        }
    }

    private int requestIfDue(final long nowNs) {
        if (!refused && source.isFoundSilent(nowNs)) {
            listener.onReceiverState(state, ReceiverState.STALE, source.inWords(nowNs));
        }
        if (refused || asked && (!missing && !source.isSilent() || nowNs - askedAtNs < retryNs)) {
            return 0;
        }
        asked = true;
        askedAtNs = nowNs;
        requestCount++;
        request.wrapAndApplyHeader(requestBuffer, 0, requestHeader)
            .fromExecutionId(lastExecutionId + 1)
            .participant(participant)
            .session(session)
            .account(account);
        NamedFields.options(request,
            DropCopyPublisher.WITH_NEWER_VALUES | (balances == null ? 0 : DropCopyPublisher.WITH_BALANCES)
                | (extensions == null ? 0 : DropCopyPublisher.WITH_EXTENSIONS));
        requests.message(requestBuffer, 0, REQUEST_LENGTH);
        return 1;
    }

    /** {@return the receiver's state; after a refusal, its last state before that} */
    public ReceiverState state() {
        return source.isSilent() ? ReceiverState.STALE : state;
    }

    /**
     * Returns when the last report or heartbeat arrived.
     *
     * @return the time passed to {@link #onMessage}, or {@link Long#MIN_VALUE} if none has arrived.
     */
    public long lastHeardNs() {
        return source.receivedNs();
    }

    /** {@return the execution id of the last report or event; initially the requested first id minus 1} */
    public long lastExecutionId() {
        return lastExecutionId;
    }

    /** {@return the execution id up to which all matching reports have been delivered} */
    public long throughExecutionId() {
        return throughExecutionId;
    }

    /** {@return whether the publisher refused the subscription, in which case a new receiver is needed} */
    public boolean isRefused() {
        return refused;
    }

    /** {@return the number of requests sent} */
    public long requestCount() {
        return requestCount;
    }
}
