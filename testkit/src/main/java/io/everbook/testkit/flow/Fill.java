package io.everbook.testkit.flow;

import io.everbook.protocol.OrderExecutedDecoder;

/**
 * One side of a trade, as reported to its session.
 *
 * @param sequence the sequence of the command that caused the trade.
 * @param eventNumber the event number within the session.
 * @param executionId the execution id within the partition.
 * @param tradeId the trade id within the instrument.
 * @param tag the low half of the client order id.
 * @param side 1 for buy, 2 for sell.
 * @param passive whether the order was resting.
 * @param leaves the open quantity after the trade.
 */
public record Fill(
    long sequence, long eventNumber, long executionId, long tradeId, int instrument, long orderId, long tag, int side,
    boolean passive, long price, long quantity, long leaves) {

    static Fill of(final OrderExecutedDecoder event) {
        return new Fill(
            event.header().sequence(), event.header().eventNumber(), event.header().executionId(), event.tradeId(),
            event.instrument(), event.orderId(), event.clientOrderId().low(), event.side().value(),
            event.liquidity() == io.everbook.protocol.Liquidity.MAKER, event.price(), event.quantity(),
            event.leavesQuantity());
    }
}
