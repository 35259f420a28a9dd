package io.everbook.jmh.engine;

import io.everbook.engine.session.Session;
import io.everbook.engine.session.Sessions;
import io.everbook.protocol.AmendOrderDecoder;
import io.everbook.protocol.CancelOrderDecoder;
import io.everbook.protocol.CommandRejectedEncoder;
import io.everbook.protocol.EndReason;
import io.everbook.protocol.EventHeaderEncoder;
import io.everbook.protocol.Liquidity;
import io.everbook.protocol.MessageHeaderEncoder;
import io.everbook.protocol.OrderAcceptedEncoder;
import io.everbook.protocol.OrderAmendedEncoder;
import io.everbook.protocol.OrderCancelledEncoder;
import io.everbook.protocol.OrderExecutedEncoder;
import io.everbook.protocol.Reason;
import io.everbook.protocol.Side;
import io.everbook.protocol.TimeInForce;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import java.nio.ByteBuffer;

/**
 * Encodes another engine's events in Everbook's format, with sessions and event numbers, using the generated SBE
 * flyweights.
 */
final class EncodedEvents implements Events {
    private final UnsafeBuffer buffer = new UnsafeBuffer(ByteBuffer.allocateDirect(1 << 20));
    private final MessageHeaderEncoder messageHeader = new MessageHeaderEncoder();
    private final OrderAcceptedEncoder orderAccepted = new OrderAcceptedEncoder();
    private final OrderExecutedEncoder orderExecuted = new OrderExecutedEncoder();
    private final OrderCancelledEncoder orderCancelled = new OrderCancelledEncoder();
    private final OrderAmendedEncoder orderAmended = new OrderAmendedEncoder();
    private final CommandRejectedEncoder commandRejected = new CommandRejectedEncoder();
    private final Flow flow;
    private final int[] senders;
    private Sessions sessions;
    private Session session;
    private int instrument;
    private long sequence;
    private long executionId;
    private long tradeId;
    private int length;

    EncodedEvents(final Flow flow) {
        this.flow = flow;
        senders = new int[flow.idBound()];
    }

    /** Records the session that owns an order. */
    void sender(final long order, final int sender) {
        senders[(int) order] = sender;
    }

    void begin(final int message, final long of, final Session from, final Sessions all) {
        instrument = CommandPathEngine.instrument(flow, message);
        sequence = of;
        session = from;
        sessions = all;
        length = 0;
    }

    DirectBuffer buffer() {
        return buffer;
    }

    int length() {
        return length;
    }

    private int claim(final int blockLength) {
        final int offset = length;
        length += MessageHeaderEncoder.ENCODED_LENGTH + blockLength;
        return offset;
    }

    private void fill(final EventHeaderEncoder header, final Session to) {
        header.sequence(sequence).timeNs(sequence).executionId(++executionId)
            .previousSequence(to.lastEventSequence()).eventNumber(to.nextEvent(sequence))
            .session(to.id()).partition(1).reserved((short) 0);
        header.flags().clear();
    }

    @Override
    public void accepted(final int message) {
        orderAccepted.wrapAndApplyHeader(buffer, claim(OrderAcceptedEncoder.BLOCK_LENGTH), messageHeader);
        fill(orderAccepted.header(), session);
        orderAccepted.commandNumber(session.lastCommandNumber() + 1).orderId(flow.ids[message])
            .price(flow.prices[message]).quantity(flow.quantities[message]).instrument(instrument)
            .side(side(flow.buys[message])).timeInForce(flow.immediate[message] ? TimeInForce.IOC : TimeInForce.GTC)
            .account(0).pad1(0);
        orderAccepted.clientOrderId().high(1).low(flow.ids[message]);
        orderAccepted.execInst().clear();
    }

    @Override
    public void traded(final int message, final long price, final long quantity, final long maker) {
        tradeId++;
        executed(session, flow.ids[message], flow.buys[message], price, quantity, Liquidity.TAKER);
        executed(sessions.find(senders[(int) maker]), maker, !flow.buys[message], price, quantity, Liquidity.MAKER);
    }

    private void executed(
        final Session to, final long order, final boolean buys, final long price, final long quantity,
        final Liquidity liquidity) {
        orderExecuted.wrapAndApplyHeader(buffer, claim(OrderExecutedEncoder.BLOCK_LENGTH), messageHeader);
        fill(orderExecuted.header(), to);
        orderExecuted.tradeId(tradeId).orderId(order).price(price).quantity(quantity).leavesQuantity(0)
            .executedQuantity(quantity).instrument(instrument).side(side(buys)).liquidity(liquidity).pad1(0);
        orderExecuted.clientOrderId().high(1).low(order);
    }

    @Override
    public void cancelled(final int message, final boolean buys, final long price) {
        orderCancelled.wrapAndApplyHeader(buffer, claim(OrderCancelledEncoder.BLOCK_LENGTH), messageHeader);
        fill(orderCancelled.header(), session);
        orderCancelled.commandNumber(session.lastCommandNumber() + 1).orderId(flow.ids[message]).price(price)
            .quantity(flow.quantities[message]).executedQuantity(0).instrument(instrument).side(side(buys))
            .reason(EndReason.REQUESTED).pad1(0);
        orderCancelled.clientOrderId().high(1).low(flow.ids[message]);
    }

    @Override
    public void modified(final int message) {
        orderAmended.wrapAndApplyHeader(buffer, claim(OrderAmendedEncoder.BLOCK_LENGTH), messageHeader);
        fill(orderAmended.header(), session);
        orderAmended.commandNumber(session.lastCommandNumber() + 1).orderId(flow.ids[message])
            .price(flow.prices[message]).quantity(flow.quantities[message]).leavesQuantity(flow.quantities[message])
            .instrument(instrument).side(side(flow.buys[message])).priorityKept((short) 0).pad1(0);
        orderAmended.clientOrderId().high(1).low(flow.ids[message]);
    }

    @Override
    public void rejected(final int message) {
        commandRejected.wrapAndApplyHeader(buffer, claim(CommandRejectedEncoder.BLOCK_LENGTH), messageHeader);
        fill(commandRejected.header(), session);
        commandRejected.commandNumber(session.lastCommandNumber() + 1).orderId(0)
            .commandTemplate(flow.types[message] == Flow.CANCEL
                ? CancelOrderDecoder.TEMPLATE_ID : AmendOrderDecoder.TEMPLATE_ID)
            .reason(Reason.UNKNOWN_ORDER).pad1((short) 0).instrument(instrument);
        commandRejected.clientOrderId().high(1).low(flow.ids[message]);
    }

    private static Side side(final boolean buys) {
        return buys ? Side.BUY : Side.SELL;
    }
}
