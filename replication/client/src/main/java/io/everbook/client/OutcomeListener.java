package io.everbook.client;

import io.everbook.protocol.OrderAnswerDecoder;
import io.everbook.protocol.OutcomeAnswerDecoder;
import io.everbook.protocol.TradeAnswerDecoder;

/**
 * Receives the responses to an {@link ExchangeClient}'s queries about commands, orders and trades. The methods are
 * called on the thread that polls, and do nothing by default. Decoders are valid only during the call.
 *
 * <p>Each response is definitive as of the sequence that it states. Its result is LAGGING if no site had reached the
 * last sequence that the client has seen.
 */
public interface OutcomeListener {
    /** A listener that ignores all responses. */
    OutcomeListener NONE = new OutcomeListener() {
    };

    /**
     * Called with the outcome of a command.
     *
     * @param answer the response, with the correlation id that {@link ExchangeClient#askOutcome(long)} returned.
     */
    default void onOutcome(final OutcomeAnswerDecoder answer) {
    }

    /**
     * Called with the status of an order.
     *
     * @param answer the response, with the correlation id that {@link ExchangeClient#askOrder(long)} returned.
     */
    default void onOrder(final OrderAnswerDecoder answer) {
    }

    /**
     * Called with the details of a trade.
     *
     * @param answer the response, with the correlation id that {@link ExchangeClient#askTrade(int, long)} returned.
     */
    default void onTrade(final TradeAnswerDecoder answer) {
    }

    /**
     * Called when no site has responded within {@link ClientTimeouts#outcomeTimeoutNs(long)}.
     *
     * @param correlationId the query's correlation id.
     */
    default void onUnanswered(final long correlationId) {
    }
}
