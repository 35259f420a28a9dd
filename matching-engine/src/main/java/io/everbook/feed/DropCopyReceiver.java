package io.everbook.feed;

import io.everbook.protocol.DropCopyBeginningDecoder;
import io.everbook.protocol.DropCopyHeartbeatDecoder;
import io.everbook.protocol.DropCopyRefusedDecoder;
import io.everbook.protocol.DropCopyRequestEncoder;
import io.everbook.protocol.ExecutionReportDecoder;
import io.everbook.protocol.MessageHeaderDecoder;
import io.everbook.protocol.MessageHeaderEncoder;
import io.everbook.protocol.ReportedOrderDecoder;
import org.agrona.BufferUtil;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Subscribes to execution reports over a transport that may lose, repeat and reorder: sees by their links what is
 * missing, and has the publisher begin again there; it keeps nothing that comes before its turn, so that a transport
 * which reorders much makes it slow. Who keeps the last execution id together with what it made of the
 * reports, and begins behind it, processes each exactly once over restarts too. Once refused, it asks no more.
 *
 * <p>One thread, which hands in what arrives and calls {@link #poll} in its duty cycle; no clock is read but the one
 * handed in, and nothing blocks. Allocates nothing after construction.
 */
public final class DropCopyReceiver {
    private static final int REQUEST_LENGTH =
        MessageHeaderEncoder.ENCODED_LENGTH + DropCopyRequestEncoder.BLOCK_LENGTH;

    private static final int REPORT_LENGTH_1 = ExecutionReportDecoder.feeEncodingOffset();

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
    private final int participant;
    private final int session;
    private final int account;
    private final long retryNs;
    private final SourceWatch source;
    private final DropCopyListener listener;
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
     * Creates it; {@link #poll} subscribes.
     *
     * @param fromExecutionId the first wanted, from 1.
     * @param participant     the firm; 0: every firm.
     * @param session         0: every session of the firm.
     * @param account         0: every account, and what is of none.
     * @param retryNs         how long an answer may be late before it is asked for again.
     * @param silenceNs       how long nothing may come before the source is taken for silent, and the subscription for
     *                        forgotten; several of the publisher's heartbeats.
     * @param listener        told the reports.
     * @param requests        takes the requests, to be sent to the publisher.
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
        this.requests = requests;
        lastExecutionId = fromExecutionId - 1;
        throughExecutionId = lastExecutionId;
    }

    /**
     * Takes what arrived.
     *
     * @param buffer holding it.
     * @param offset of its message header.
     * @param length in bytes.
     * @param nowNs  of any clock that doesn't go back.
     * @return false: it was passed over, as no message of a drop copy.
     */
    public boolean onMessage(final DirectBuffer buffer, final int offset, final int length, final long nowNs) {
        if (!FeedInput.isMessage(header, buffer, offset, length)) {
            return false;
        }
        if (FeedInput.is(header, ExecutionReportDecoder.TEMPLATE_ID, REPORT_LENGTH_1)) {
            hear(nowNs);
            report.wrapAndApplyHeader(buffer, offset, header);
            onReport(report, orderBehind(buffer, offset, length));
            settle();
            return true;
        }
        if (FeedInput.is(header, DropCopyHeartbeatDecoder.TEMPLATE_ID, DropCopyHeartbeatDecoder.BLOCK_LENGTH)) {
            hear(nowNs);
            onHeartbeat(heartbeat.wrapAndApplyHeader(buffer, offset, header));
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

    private long beginningBehind(final DirectBuffer buffer, final int offset, final int length) {
        final int end = MessageHeaderDecoder.ENCODED_LENGTH + header.blockLength();
        return FeedInput.isMessage(behind, buffer, offset + end, length - end)
            && FeedInput.is(behind, DropCopyBeginningDecoder.TEMPLATE_ID, DropCopyBeginningDecoder.BLOCK_LENGTH)
            ? beginning.wrapAndApplyHeader(buffer, offset + end, behind).firstExecutionId() : 0;
    }

    private void hear(final long nowNs) {
        if (source.hear(nowNs)) {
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
        if (message.executionId() > lastExecutionId) {
            missing = message.previousExecutionId() > lastExecutionId;
            if (!missing) {
                lastExecutionId = message.executionId();
                throughExecutionId = lastExecutionId;
                listener.onExecutionReport(message, itsOrder);
            }
        }
    }

    private void onHeartbeat(final DropCopyHeartbeatDecoder message) {
        missing = message.lastExecutionId() > lastExecutionId;
        if (message.lastExecutionId() == lastExecutionId) {
            throughExecutionId = Math.max(throughExecutionId, message.throughExecutionId());
        }
    }

    /**
     * Asks for what is missing, where it is time to.
     *
     * @param nowNs of the clock that {@link #onMessage} is given.
     * @return how many requests were sent.
     */
    public int poll(final long nowNs) {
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
            .account(account)
            .pad1(0);
        requests.message(requestBuffer, 0, REQUEST_LENGTH);
        return 1;
    }

    /**
     * What it is doing; once refused, what it did before.
     *
     * @return the state.
     */
    public ReceiverState state() {
        return source.isSilent() ? ReceiverState.STALE : state;
    }

    /**
     * When a report or a heartbeat last came.
     *
     * @return of the clock that {@link #onMessage} is given; {@link Long#MIN_VALUE} if none has come yet.
     */
    public long lastHeardNs() {
        return source.heardNs();
    }

    /**
     * The newest report told.
     *
     * @return its execution id; before the first, the one asked to begin from, minus one.
     */
    public long lastExecutionId() {
        return lastExecutionId;
    }

    /**
     * Up to which execution id everything wanted was told.
     *
     * @return the execution id.
     */
    public long throughExecutionId() {
        return throughExecutionId;
    }

    /**
     * Whether the publisher refused the subscription.
     *
     * @return true from then on; create another receiver to ask for something else.
     */
    public boolean isRefused() {
        return refused;
    }

    /**
     * How often it asked.
     *
     * @return the count.
     */
    public long requestCount() {
        return requestCount;
    }
}
