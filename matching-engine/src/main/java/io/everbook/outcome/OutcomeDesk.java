package io.everbook.outcome;

import io.everbook.protocol.MessageHeaderDecoder;
import io.everbook.protocol.OrderAnswerDecoder;
import io.everbook.protocol.OrderQueryDecoder;
import io.everbook.protocol.OutcomeAnswerDecoder;
import io.everbook.protocol.OutcomeQueryDecoder;
import io.everbook.protocol.QueryResult;
import io.everbook.protocol.TradeAnswerDecoder;
import io.everbook.protocol.TradeQueryDecoder;
import org.agrona.DirectBuffer;

import java.util.concurrent.TimeUnit;

/**
 * Serves encoded outcome, order and trade queries, independently of the transport. If the store has not reached a
 * query's required sequence, the query waits for up to its own timeout, at most one minute, and then receives LAGGING.
 * It receives LAGGING immediately if too many queries are waiting. A participant sees only its own data.
 *
 * <p>This class is not thread-safe and does not allocate per query.
 */
public final class OutcomeDesk {
    /** The maximum number of waiting queries. */
    public static final int WAITING_MAX = 1_024;

    private static final long TIMEOUT_MAX_NS = TimeUnit.MINUTES.toNanos(1);

    private final OutcomeReader reader;
    private final Sink sink;
    private final WaitingQuery[] waiting = new WaitingQuery[WAITING_MAX];
    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final OutcomeQueryDecoder outcomeQuery = new OutcomeQueryDecoder();
    private final OrderQueryDecoder orderQuery = new OrderQueryDecoder();
    private final TradeQueryDecoder tradeQuery = new TradeQueryDecoder();
    private int count;

    /**
     * Creates a query handler.
     *
     * @param reader the store's reader, which the caller must close.
     * @param sink receives the responses.
     */
    public OutcomeDesk(final OutcomeReader reader, final Sink sink) {
        this.reader = reader;
        this.sink = sink;
        for (int i = 0; i < WAITING_MAX; i++) {
            waiting[i] = new WaitingQuery();
        }
    }

    /** Receives encoded responses on the thread that serves the queries. */
    @FunctionalInterface
    public interface Sink {
        /**
         * Receives one response.
         *
         * @param connection the connection on which the query arrived.
         * @param buffer the buffer that holds the message, which is valid only during the call.
         * @param offset the offset of the message header.
         * @param length the message length in bytes, including the header.
         */
        void answer(long connection, DirectBuffer buffer, int offset, int length);
    }

    /**
     * Responds to a query immediately, or queues it until the store reaches its required sequence.
     *
     * @param query the buffer that holds the query.
     * @param offset the offset of the message header.
     * @param length the message length in bytes, including the header.
     * @param participant the authenticated participant, or 0 for access to all data.
     * @param connection the connection id, which is passed to the sink with the response.
     * @param nowNs the time of the clock used for {@link #poll}, in nanoseconds.
     * @return false if the message is not a valid query, in which case there is no response.
     */
    public boolean take(
        final DirectBuffer query,
        final int offset,
        final int length,
        final int participant,
        final long connection,
        final long nowNs) {
        final long timeoutNs = timeoutNs(query, offset, length);
        if (timeoutNs < 0) {
            return false;
        }
        final boolean isLast = timeoutNs == 0 || count == WAITING_MAX;
        if (!answer(query, offset, participant, connection, isLast)) {
            waiting[count++].keep(
                query, offset, length, participant, connection, nowNs + Math.min(timeoutNs, TIMEOUT_MAX_NS));
        }
        return true;
    }

    /**
     * Responds to the waiting queries whose sequence has been reached or whose timeout has expired.
     *
     * @param nowNs the current time in nanoseconds.
     * @return the number of responses.
     */
    public int poll(final long nowNs) {
        final int before = count;
        int place = 0;
        while (place < count) {
            final WaitingQuery query = waiting[place];
            final boolean isLast = query.deadlineNs() - nowNs <= 0;
            if (answer(query.buffer(), 0, query.participant(), query.connection(), isLast)) {
                waiting[place] = waiting[--count];
                waiting[count] = query;
            } else {
                place++;
            }
        }
        return before - count;
    }

    /** Returns the query's timeout, at least 0, or -1 if the message is not a query. */
    private long timeoutNs(final DirectBuffer query, final int offset, final int length) {
        if (!isWhole(query, offset, length)) {
            return -1;
        }
        return Math.max(0, switch (header.templateId()) {
            case OutcomeQueryDecoder.TEMPLATE_ID ->
                outcomeQuery.wrapAndApplyHeader(query, offset, header).timeoutNs();
            case OrderQueryDecoder.TEMPLATE_ID ->
                orderQuery.wrapAndApplyHeader(query, offset, header).timeoutNs();
            default -> tradeQuery.wrapAndApplyHeader(query, offset, header).timeoutNs();
        });
    }

    private boolean isWhole(final DirectBuffer query, final int offset, final int length) {
        if (length < MessageHeaderDecoder.ENCODED_LENGTH) {
            return false;
        }
        header.wrap(query, offset);
        return header.schemaId() == MessageHeaderDecoder.SCHEMA_ID
            && length == MessageHeaderDecoder.ENCODED_LENGTH + header.blockLength()
            && header.blockLength() == blockLength(header.templateId());
    }

    private static int blockLength(final int template) {
        return switch (template) {
            case OutcomeQueryDecoder.TEMPLATE_ID -> OutcomeQueryDecoder.BLOCK_LENGTH;
            case OrderQueryDecoder.TEMPLATE_ID -> OrderQueryDecoder.BLOCK_LENGTH;
            case TradeQueryDecoder.TEMPLATE_ID -> TradeQueryDecoder.BLOCK_LENGTH;
            default -> -1;
        };
    }

    private boolean answer(
        final DirectBuffer query,
        final int offset,
        final int participant,
        final long connection,
        final boolean isLast) {
        return switch (header.wrap(query, offset).templateId()) {
            case OutcomeQueryDecoder.TEMPLATE_ID -> answerOutcome(query, offset, participant, connection, isLast);
            case OrderQueryDecoder.TEMPLATE_ID -> answerOrder(query, offset, participant, connection, isLast);
            default -> answerTrade(query, offset, participant, connection, isLast);
        };
    }

    private boolean answerOutcome(
        final DirectBuffer query,
        final int offset,
        final int participant,
        final long connection,
        final boolean isLast) {
        outcomeQuery.wrapAndApplyHeader(query, offset, header);
        final OutcomeAnswerDecoder answer = reader.outcome(participant, outcomeQuery.correlationId(),
            outcomeQuery.session(), outcomeQuery.commandNumber(), outcomeQuery.logonSequence(),
            outcomeQuery.requiredSequence());
        return send(answer.buffer(), OutcomeAnswerDecoder.BLOCK_LENGTH, answer.result(), connection, isLast);
    }

    private boolean answerOrder(
        final DirectBuffer query,
        final int offset,
        final int participant,
        final long connection,
        final boolean isLast) {
        orderQuery.wrapAndApplyHeader(query, offset, header);
        final long high = orderQuery.clientOrderId().high();
        final long low = orderQuery.clientOrderId().low();
        final OrderAnswerDecoder answer = reader.order(participant, orderQuery.correlationId(),
            orderQuery.orderId(), orderQuery.session(), high, low, orderQuery.requiredSequence());
        return send(answer.buffer(), OrderAnswerDecoder.BLOCK_LENGTH, answer.result(), connection, isLast);
    }

    private boolean answerTrade(
        final DirectBuffer query,
        final int offset,
        final int participant,
        final long connection,
        final boolean isLast) {
        tradeQuery.wrapAndApplyHeader(query, offset, header);
        final TradeAnswerDecoder answer = reader.trade(participant, tradeQuery.correlationId(),
            tradeQuery.instrument(), tradeQuery.tradeId(), tradeQuery.requiredSequence());
        return send(answer.buffer(), TradeAnswerDecoder.BLOCK_LENGTH, answer.result(), connection, isLast);
    }

    private boolean send(
        final DirectBuffer answer,
        final int blockLength,
        final QueryResult result,
        final long connection,
        final boolean isLast) {
        if (result == QueryResult.LAGGING && !isLast) {
            return false;
        }
        sink.answer(connection, answer, 0, MessageHeaderDecoder.ENCODED_LENGTH + blockLength);
        return true;
    }
}
