package io.everbook.engine.event;

import io.everbook.engine.book.Instrument;
import io.everbook.engine.book.OrderSlab;
import io.everbook.engine.command.IncomingCommand;
import io.everbook.engine.command.OrderTerms;
import io.everbook.engine.session.Session;
import io.everbook.engine.state.EngineState;
import io.everbook.engine.state.GenerationHistory;
import io.everbook.engine.table.LittleEndian;
import io.everbook.protocol.AlreadyDecidedEncoder;
import io.everbook.protocol.CommandRefusedEncoder;
import io.everbook.protocol.CommandRejectedEncoder;
import io.everbook.protocol.EndReason;
import io.everbook.protocol.Liquidity;
import io.everbook.protocol.LogonAcceptedEncoder;
import io.everbook.protocol.MessageHeaderEncoder;
import io.everbook.protocol.OrderAcceptedEncoder;
import io.everbook.protocol.OrderAmendedEncoder;
import io.everbook.protocol.OrderCancelledEncoder;
import io.everbook.protocol.OrderExecutedEncoder;
import io.everbook.protocol.OrderExpiredEncoder;
import io.everbook.protocol.Reason;
import io.everbook.protocol.SessionRestatedEncoder;
import io.everbook.protocol.TestResponseEncoder;
import org.agrona.MutableDirectBuffer;

import static io.everbook.engine.table.LittleEndian.putByte;
import static io.everbook.engine.table.LittleEndian.putInt;
import static io.everbook.engine.table.LittleEndian.putLong;
import static io.everbook.engine.table.LittleEndian.putShort;

/**
 * Encodes signals, rejects and order events; {@link DefinitionPublisher} encodes definitions. Every byte is written,
 * including padding, because the journals of all sites must be identical. The most frequent events are written directly
 * to memory at the generated codecs' offsets ({@link LittleEndian}).
 */
public final class EventPublisher {
    private final EventFrame frame;
    private final EngineState state;
    private final OrderSlab slab;
    private final MessageHeaderEncoder messageHeader = new MessageHeaderEncoder();
    private final SessionRestatedEncoder restated = new SessionRestatedEncoder();
    private final LogonAcceptedEncoder logonAccepted = new LogonAcceptedEncoder();
    private final TestResponseEncoder testResponse = new TestResponseEncoder();
    private final CommandRefusedEncoder refused = new CommandRefusedEncoder();
    private final AlreadyDecidedEncoder alreadyDecided = new AlreadyDecidedEncoder();

    /** Creates the publisher, which reads each order's current values from the state. */
    public EventPublisher(final EngineState state, final EventFrame frame) {
        this.state = state;
        this.slab = state.slab();
        this.frame = frame;
    }

    /** Publishes the signal LogonAccepted, with the session's latest numbers. */
    public void logonAccepted(final IncomingCommand command) {
        final Session session = command.session();
        logonAccepted.wrapAndApplyHeader(buffer(), frame.claim(LogonAcceptedEncoder.BLOCK_LENGTH), messageHeader)
            .connection(command.connection())
            .epoch(state.epoch())
            .lastCommandNumber(session.lastCommandNumber())
            .lastEventNumber(session.lastEventNumber())
            .lastEventSequence(session.lastEventSequence())
            .participant(session.participant())
            .window(session.window().size());
        frame.signal(logonAccepted.header(), command.sessionId());
    }

    /** SessionRestated, a signal: what was kept of an earlier generation. */
    public void restated(final IncomingCommand command, final int generation) {
        final GenerationHistory.End end = state.succession().endOf(generation);
        final int offset = frame.claim(SessionRestatedEncoder.BLOCK_LENGTH);
        restated.wrapAndApplyHeader(buffer(), offset, messageHeader)
            .lastSequence(end == null ? -1 : end.sequence())
            .lastCommandNumber(end == null ? 0 : end.lastCommand(command.session()))
            .lastEventNumber(end == null ? 0 : end.lastEvent(command.session()))
            .generation(generation)
            .pad1(0);
        frame.signal(restated.header(), command.sessionId());
    }

    /** TestResponse, a signal with the same numbers. */
    public void testResponse(final IncomingCommand command) {
        final Session session = command.session();
        testResponse.wrapAndApplyHeader(buffer(), frame.claim(TestResponseEncoder.BLOCK_LENGTH), messageHeader)
            .epoch(state.epoch())
            .lastCommandNumber(session.lastCommandNumber())
            .lastEventNumber(session.lastEventNumber())
            .lastEventSequence(session.lastEventSequence());
        frame.signal(testResponse.header(), command.sessionId());
    }

    /** Publishes the signal CommandRefused. The command was not decided, and its number is unused. */
    public void refused(final IncomingCommand command, final Reason reason) {
        final Session session = command.session();
        refused.wrapAndApplyHeader(buffer(), frame.claim(CommandRefusedEncoder.BLOCK_LENGTH), messageHeader)
            .commandNumber(command.number())
            .expectedCommandNumber(session == null ? 0 : session.lastCommandNumber() + 1)
            .commandTemplate(command.templateId())
            .reason(reason)
            .pad1((short) 0)
            .pad2(0);
        frame.signal(refused.header(), command.sessionId());
    }

    /** Publishes the signal AlreadyDecided, with the command's original result. */
    public void alreadyDecided(final IncomingCommand command) {
        final long number = command.number();
        alreadyDecided.wrapAndApplyHeader(buffer(), frame.claim(AlreadyDecidedEncoder.BLOCK_LENGTH), messageHeader)
            .commandNumber(number)
            .decidedSequence(command.session().window().sequence(number))
            .orderId(command.session().window().orderId(number))
            .result(command.session().window().result(number))
            .pad1((short) 0)
            .pad2(0)
            .pad3(0);
        frame.signal(alreadyDecided.header(), command.sessionId());
    }

    /** CommandRejected: its number is used, and nothing else has changed. */
    public void rejected(final IncomingCommand command, final Reason reason) {
        final long event = frame.event(
            CommandRejectedEncoder.TEMPLATE_ID, CommandRejectedEncoder.BLOCK_LENGTH, command.session(), true);
        putLong(event + CommandRejectedEncoder.commandNumberEncodingOffset(), command.number());
        putLong(event + CommandRejectedEncoder.orderIdEncodingOffset(), command.orderId());
        clientId(event + CommandRejectedEncoder.clientOrderIdEncodingOffset(),
            command.namedClientIdHigh(), command.namedClientIdLow());
        putShort(event + CommandRejectedEncoder.commandTemplateEncodingOffset(), command.templateId());
        putByte(event + CommandRejectedEncoder.reasonEncodingOffset(), reason.value());
        putByte(event + CommandRejectedEncoder.pad1EncodingOffset(), 0);
        putInt(event + CommandRejectedEncoder.instrumentEncodingOffset(), command.instrument());
    }

    /** OrderAccepted, with the terms as checked: prices that follow from the book are filled in. */
    public void accepted(
        final IncomingCommand command,
        final Instrument instrument,
        final int order,
        final OrderTerms terms,
        final boolean terminal) {
        final long event = frame.event(
            OrderAcceptedEncoder.TEMPLATE_ID, OrderAcceptedEncoder.BLOCK_LENGTH, command.session(), terminal);
        putLong(event + OrderAcceptedEncoder.commandNumberEncodingOffset(), command.number());
        putInt(event + OrderAcceptedEncoder.pad1EncodingOffset(), 0);
        acceptedTerms(event, instrument, order, terms);
    }

    /** OrderAccepted of an order that an extension has requested. It names the participant, for drop copy. */
    public void requested(final Instrument instrument, final int order, final OrderTerms terms) {
        final long event = frame.event(
            OrderAcceptedEncoder.TEMPLATE_ID, OrderAcceptedEncoder.BLOCK_LENGTH, state.ownerOf(order), false);
        putLong(event + OrderAcceptedEncoder.commandNumberEncodingOffset(), 0);
        putInt(event + OrderAcceptedEncoder.pad1EncodingOffset(), state.accounts().participant(terms.accountKey));
        acceptedTerms(event, instrument, order, terms);
    }

    private void acceptedTerms(final long event, final Instrument instrument, final int order, final OrderTerms terms) {
        putLong(event + OrderAcceptedEncoder.orderIdEncodingOffset(), state.orderId(order));
        clientId(event + OrderAcceptedEncoder.clientOrderIdEncodingOffset(), terms.clientIdHigh, terms.clientIdLow);
        putLong(event + OrderAcceptedEncoder.priceEncodingOffset(), terms.price);
        putLong(event + OrderAcceptedEncoder.quantityEncodingOffset(), terms.quantity);
        putInt(event + OrderAcceptedEncoder.instrumentEncodingOffset(), instrument.id());
        putByte(event + OrderAcceptedEncoder.sideEncodingOffset(), terms.side);
        putByte(event + OrderAcceptedEncoder.orderTypeEncodingOffset(), terms.type);
        putByte(event + OrderAcceptedEncoder.timeInForceEncodingOffset(), terms.timeInForce);
        putByte(event + OrderAcceptedEncoder.execInstEncodingOffset(), terms.execInst & OrderTerms.INSTRUCTIONS);
        putInt(event + OrderAcceptedEncoder.accountEncodingOffset(), state.accounts().idOf(terms.accountKey));
    }

    /** One side of a trade. */
    public void executed(
        final Instrument instrument,
        final long tradeId,
        final int order,
        final long price,
        final long quantity,
        final Liquidity liquidity) {
        final long event = frame.event(
            OrderExecutedEncoder.TEMPLATE_ID, OrderExecutedEncoder.BLOCK_LENGTH, state.ownerOf(order), false);
        putLong(event + OrderExecutedEncoder.tradeIdEncodingOffset(), tradeId);
        putLong(event + OrderExecutedEncoder.orderIdEncodingOffset(), state.orderId(order));
        clientId(event + OrderExecutedEncoder.clientOrderIdEncodingOffset(), order);
        putLong(event + OrderExecutedEncoder.priceEncodingOffset(), price);
        putLong(event + OrderExecutedEncoder.quantityEncodingOffset(), quantity);
        putLong(event + OrderExecutedEncoder.leavesQuantityEncodingOffset(), slab.leaves(order));
        putLong(event + OrderExecutedEncoder.executedQuantityEncodingOffset(), slab.executed(order));
        putInt(event + OrderExecutedEncoder.instrumentEncodingOffset(), instrument.id());
        putByte(event + OrderExecutedEncoder.sideEncodingOffset(), slab.side(order));
        putByte(event + OrderExecutedEncoder.liquidityEncodingOffset(), liquidity.value());
        putShort(event + OrderExecutedEncoder.pad1EncodingOffset(), 0);
    }

    /** OrderCancelled, to the owner; with the command's number if the owner sent it. */
    public void cancelled(final IncomingCommand command, final int order, final EndReason reason) {
        final Session owner = state.ownerOf(order);
        cancelled(owner, owner == command.session() ? command.number() : 0, order, reason, false);
    }

    /** Publishes OrderCancelled as the command's terminal response. */
    public void cancelledInResponse(final IncomingCommand command, final int order, final EndReason reason) {
        cancelled(command.session(), command.number(), order, reason, true);
    }

    private void cancelled(
        final Session owner, final long number, final int order, final EndReason reason, final boolean terminal) {
        final long event =
            frame.event(OrderCancelledEncoder.TEMPLATE_ID, OrderCancelledEncoder.BLOCK_LENGTH, owner, terminal);
        putLong(event + OrderCancelledEncoder.commandNumberEncodingOffset(), number);
        putLong(event + OrderCancelledEncoder.orderIdEncodingOffset(), state.orderId(order));
        clientId(event + OrderCancelledEncoder.clientOrderIdEncodingOffset(), order);
        putLong(event + OrderCancelledEncoder.priceEncodingOffset(), slab.price(order));
        putLong(event + OrderCancelledEncoder.quantityEncodingOffset(), slab.leaves(order));
        putLong(event + OrderCancelledEncoder.executedQuantityEncodingOffset(), slab.executed(order));
        putInt(event + OrderCancelledEncoder.instrumentEncodingOffset(), instrumentId(order));
        putByte(event + OrderCancelledEncoder.sideEncodingOffset(), slab.side(order));
        putByte(event + OrderCancelledEncoder.reasonEncodingOffset(), reason.value());
        putShort(event + OrderCancelledEncoder.pad1EncodingOffset(), 0);
    }

    /** OrderExpired, to the owner: the order's own terms or the market's rules end it. */
    public void expired(final int order, final EndReason reason) {
        final long event = frame.event(
            OrderExpiredEncoder.TEMPLATE_ID, OrderExpiredEncoder.BLOCK_LENGTH, state.ownerOf(order), false);
        putLong(event + OrderExpiredEncoder.orderIdEncodingOffset(), state.orderId(order));
        clientId(event + OrderExpiredEncoder.clientOrderIdEncodingOffset(), order);
        putLong(event + OrderExpiredEncoder.priceEncodingOffset(), slab.price(order));
        putLong(event + OrderExpiredEncoder.quantityEncodingOffset(), slab.leaves(order));
        putLong(event + OrderExpiredEncoder.executedQuantityEncodingOffset(), slab.executed(order));
        putInt(event + OrderExpiredEncoder.instrumentEncodingOffset(), instrumentId(order));
        putByte(event + OrderExpiredEncoder.sideEncodingOffset(), slab.side(order));
        putByte(event + OrderExpiredEncoder.reasonEncodingOffset(), reason.value());
        putShort(event + OrderExpiredEncoder.pad1EncodingOffset(), 0);
    }

    /** OrderAmended, with the terms that the order has now. */
    public void amended(
        final IncomingCommand command, final int order, final boolean priorityKept, final boolean terminal) {
        amended(command.number(), order, priorityKept, terminal);
    }

    /** OrderAmended, where the engine has changed an order by its terms and no command asked for it. */
    public void restated(final int order, final boolean priorityKept) {
        amended(0, order, priorityKept, false);
    }

    private void amended(final long number, final int order, final boolean priorityKept, final boolean terminal) {
        final long event = frame.event(
            OrderAmendedEncoder.TEMPLATE_ID, OrderAmendedEncoder.BLOCK_LENGTH, state.ownerOf(order), terminal);
        putLong(event + OrderAmendedEncoder.commandNumberEncodingOffset(), number);
        putLong(event + OrderAmendedEncoder.orderIdEncodingOffset(), state.orderId(order));
        clientId(event + OrderAmendedEncoder.clientOrderIdEncodingOffset(), order);
        putLong(event + OrderAmendedEncoder.priceEncodingOffset(), slab.price(order));
        putLong(event + OrderAmendedEncoder.quantityEncodingOffset(), slab.quantity(order));
        putLong(event + OrderAmendedEncoder.leavesQuantityEncodingOffset(), slab.leaves(order));
        putInt(event + OrderAmendedEncoder.instrumentEncodingOffset(), instrumentId(order));
        putByte(event + OrderAmendedEncoder.sideEncodingOffset(), slab.side(order));
        putByte(event + OrderAmendedEncoder.priorityKeptEncodingOffset(), priorityKept ? 1 : 0);
        putShort(event + OrderAmendedEncoder.pad1EncodingOffset(), 0);
    }

    private void clientId(final long address, final int order) {
        clientId(address, slab.clientIdHigh(order), slab.clientIdLow(order));
    }

    private static void clientId(final long address, final long high, final long low) {
        putLong(address, high);
        putLong(address + Long.BYTES, low);
    }

    private int instrumentId(final int order) {
        return state.instruments().at(slab.instrument(order)).id();
    }

    private MutableDirectBuffer buffer() {
        return frame.buffer();
    }
}
