package io.everbook.client;

import io.everbook.api.internal.NamedFields;
import io.everbook.client.link.InquiryLink;
import io.everbook.protocol.MessageHeaderDecoder;
import io.everbook.protocol.MessageHeaderEncoder;
import io.everbook.protocol.OrderAnswerDecoder;
import io.everbook.protocol.OrderQueryEncoder;
import io.everbook.protocol.OutcomeAnswerDecoder;
import io.everbook.protocol.OutcomeQueryEncoder;
import io.everbook.protocol.QueryResult;
import io.everbook.protocol.ReturnAddressEncoder;
import io.everbook.protocol.TradeAnswerDecoder;
import io.everbook.protocol.TradeQueryEncoder;
import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;
import org.agrona.ExpandableArrayBuffer;
import org.agrona.MutableDirectBuffer;

import java.util.function.Supplier;

/**
 * Sends queries about commands, orders and trades to the sites in turn, until a site that has reached the required
 * sequence responds or the query times out. The link to the sites is opened by the first query. It is used only by the
 * client's thread.
 */
final class OutcomeInquiries implements AutoCloseable {
    /** The maximum number of queries in flight. */
    static final int QUERIES_MAX = 64;

    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final OutcomeAnswerDecoder outcomeAnswer = new OutcomeAnswerDecoder();
    private final OrderAnswerDecoder orderAnswer = new OrderAnswerDecoder();
    private final TradeAnswerDecoder tradeAnswer = new TradeAnswerDecoder();
    private final MessageHeaderEncoder messageHeader = new MessageHeaderEncoder();
    private final OutcomeQueryEncoder outcomeQuery = new OutcomeQueryEncoder();
    private final OrderQueryEncoder orderQuery = new OrderQueryEncoder();
    private final TradeQueryEncoder tradeQuery = new TradeQueryEncoder();
    private final ReturnAddressEncoder address = new ReturnAddressEncoder();
    private final ExpandableArrayBuffer buffer = new ExpandableArrayBuffer();
    private final InquiryLink.Listener onResponse = this::onResponse;
    private final PendingQuery[] queries = new PendingQuery[QUERIES_MAX];
    private final ClientConfig config;
    private final Credentials credentials;
    private final Supplier<InquiryLink> links;
    private final OutcomeListener listener;
    private final long retryNs;
    private final long timeoutNs;
    private InquiryLink link;
    private int count;
    private int lastSite;
    private int generation;
    private long correlationId;
    private long nowNs;

    OutcomeInquiries(final ClientConfig config, final Supplier<InquiryLink> links) {
        this.config = config;
        this.links = links;
        credentials = config.credentials();
        listener = config.outcomeListener();
        retryNs = config.timeouts().replayTimeoutNs();
        timeoutNs = config.timeouts().outcomeTimeoutNs();
        correlationId = config.epochClock().nanoTime();
        for (int i = 0; i < QUERIES_MAX; i++) {
            queries[i] = new PendingQuery();
        }
    }

    boolean isFull() {
        return count == QUERIES_MAX;
    }

    long askOutcome(
        final long commandNumber, final long logonSequence, final long requiredSequence, final long now) {
        outcomeQuery.wrapAndApplyHeader(next(), 0, messageHeader)
            .correlationId(++correlationId)
            .commandNumber(commandNumber)
            .logonSequence(logonSequence)
            .requiredSequence(requiredSequence)
            .timeoutNs(retryNs / 2)
            .session(config.session())
            .pad1(0);
        return begin(OutcomeQueryEncoder.BLOCK_LENGTH, now);
    }

    long askOrder(
        final long orderId, final long high, final long low, final long requiredSequence, final long now) {
        orderQuery.wrapAndApplyHeader(next(), 0, messageHeader)
            .correlationId(++correlationId)
            .orderId(orderId)
            .requiredSequence(requiredSequence)
            .timeoutNs(retryNs / 2)
            .session(config.session())
            .pad1(0);
        orderQuery.clientOrderId().high(high).low(low);
        return begin(OrderQueryEncoder.BLOCK_LENGTH, now);
    }

    long askTrade(final int instrument, final long tradeId, final long requiredSequence, final long now) {
        tradeQuery.wrapAndApplyHeader(next(), 0, messageHeader)
            .correlationId(++correlationId)
            .tradeId(tradeId)
            .requiredSequence(requiredSequence)
            .timeoutNs(retryNs / 2)
            .instrument(instrument)
            .pad1(0);
        return begin(TradeQueryEncoder.BLOCK_LENGTH, now);
    }

    private MutableDirectBuffer next() {
        return queries[count].query;
    }

    private long begin(final int blockLength, final long now) {
        final int length = MessageHeaderEncoder.ENCODED_LENGTH + blockLength;
        queries[count++].begin(correlationId, length, lastSite, now, timeoutNs);
        return correlationId;
    }

    int poll(final long now, final int newest) {
        generation = newest;
        nowNs = now;
        if (link == null && count > 0) {
            link = links.get();
        }
        int work = link == null ? 0 : link.poll(onResponse);
        for (int i = count - 1; i >= 0; i--) {
            work += poll(queries[i], i);
        }
        return work;
    }

    private int poll(final PendingQuery pending, final int place) {
        if (nowNs - pending.deadlineNs >= 0) {
            remove(place);
            listener.onUnanswered(pending.correlationId);
            return 1;
        }
        return nowNs - pending.nextAskNs >= 0 ? ask(pending) : 0;
    }

    private int ask(final PendingQuery pending) {
        final byte[] channel = link.responseChannel();
        if (channel == null || !send(pending, channel)) {
            return 0;
        }
        lastSite = pending.site;
        pending.site = (pending.site + 1) % link.sites();
        pending.nextAskNs = nowNs + retryNs;
        return 1;
    }

    /** Sends the query to its current site, or to the next site that can be reached. */
    private boolean send(final PendingQuery pending, final byte[] channel) {
        final byte[] proof = credentials.forRequest(channel);
        NamedFields.generation(address.wrapAndApplyHeader(buffer, 0, messageHeader), generation)
            .responseStream(link.responseStream())
            .putResponseChannel(channel, 0, channel.length)
            .putCredentials(proof, 0, proof.length);
        final int length = MessageHeaderEncoder.ENCODED_LENGTH + address.encodedLength();
        buffer.putBytes(length, pending.query, 0, pending.length);
        for (int i = 0; i < link.sites(); i++) {
            if (link.send(pending.site, buffer, 0, length + pending.length)) {
                return true;
            }
            pending.site = (pending.site + 1) % link.sites();
        }
        return false;
    }

    private void onResponse(final DirectBuffer message, final int offset, final int length) {
        if (length < MessageHeaderDecoder.ENCODED_LENGTH) {
            return;
        }
        header.wrap(message, offset);
        if (header.schemaId() == MessageHeaderDecoder.SCHEMA_ID
            && length >= MessageHeaderDecoder.ENCODED_LENGTH + header.blockLength()) {
            onResponse(header.templateId(), message, offset);
        }
    }

    private void onResponse(final int template, final DirectBuffer message, final int offset) {
        switch (template) {
            case OutcomeAnswerDecoder.TEMPLATE_ID -> {
                outcomeAnswer.wrapAndApplyHeader(message, offset, header);
                if (isLast(outcomeAnswer.correlationId(), outcomeAnswer.result())) {
                    listener.onOutcome(outcomeAnswer);
                }
            }
            case OrderAnswerDecoder.TEMPLATE_ID -> {
                orderAnswer.wrapAndApplyHeader(message, offset, header);
                if (isLast(orderAnswer.correlationId(), orderAnswer.result())) {
                    listener.onOrder(orderAnswer);
                }
            }
            case TradeAnswerDecoder.TEMPLATE_ID -> {
                tradeAnswer.wrapAndApplyHeader(message, offset, header);
                if (isLast(tradeAnswer.correlationId(), tradeAnswer.result())) {
                    listener.onTrade(tradeAnswer);
                }
            }
            default -> { }
        }
    }

    /** Returns whether a response completes its query. LAGGING does not while there is time to try another site. */
    private boolean isLast(final long id, final QueryResult result) {
        for (int i = 0; i < count; i++) {
            if (queries[i].correlationId == id) {
                final boolean lags = result == QueryResult.LAGGING && nowNs - queries[i].deadlineNs + retryNs < 0;
                if (!lags) {
                    remove(i);
                }
                return !lags;
            }
        }
        return false;
    }

    private void remove(final int place) {
        final PendingQuery removed = queries[place];
        queries[place] = queries[--count];
        queries[count] = removed;
    }

    @Override
    public void close() {
        CloseHelper.close(link);
    }
}
