package io.everbook.engine.event;

import io.everbook.engine.book.Instrument;
import io.everbook.engine.book.OrderRow;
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

import static io.everbook.engine.table.LittleEndian.inWord;
import static io.everbook.engine.table.LittleEndian.putLong;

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
        putLong(event + CommandRejectedEncoder.commandTemplateEncodingOffset(),
            inWord(CommandRejectedEncoder.commandTemplateEncodingOffset(), command.templateId())
                | inWord(CommandRejectedEncoder.reasonEncodingOffset(), reason.value())
                | inWord(CommandRejectedEncoder.instrumentEncodingOffset(), command.instrument()));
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
        acceptedTerms(event, instrument, order, terms, 0);
    }

    /** OrderAccepted of an order that an extension has requested. It names the participant, for drop copy. */
    public void requested(final Instrument instrument, final int order, final OrderTerms terms) {
        final long event = frame.event(
            OrderAcceptedEncoder.TEMPLATE_ID, OrderAcceptedEncoder.BLOCK_LENGTH, state.ownerOf(order), false);
        putLong(event + OrderAcceptedEncoder.commandNumberEncodingOffset(), 0);
        acceptedTerms(event, instrument, order, terms, state.accounts().participant(terms.accountKey));
    }

    private void acceptedTerms(
        final long event, final Instrument instrument, final int order, final OrderTerms terms, final int participant) {
        putLong(event + OrderAcceptedEncoder.orderIdEncodingOffset(), state.orderId(order));
        clientId(event + OrderAcceptedEncoder.clientOrderIdEncodingOffset(), terms.clientIdHigh, terms.clientIdLow);
        putLong(event + OrderAcceptedEncoder.priceEncodingOffset(), terms.price);
        putLong(event + OrderAcceptedEncoder.quantityEncodingOffset(), terms.quantity);
        putLong(event + OrderAcceptedEncoder.instrumentEncodingOffset(),
            inWord(OrderAcceptedEncoder.instrumentEncodingOffset(), instrument.id())
                | inWord(OrderAcceptedEncoder.sideEncodingOffset(), terms.side)
                | inWord(OrderAcceptedEncoder.orderTypeEncodingOffset(), terms.type)
                | inWord(OrderAcceptedEncoder.timeInForceEncodingOffset(), terms.timeInForce)
                | inWord(OrderAcceptedEncoder.execInstEncodingOffset(), terms.execInst & OrderTerms.INSTRUCTIONS));
        putLong(event + OrderAcceptedEncoder.accountEncodingOffset(),
            inWord(OrderAcceptedEncoder.accountEncodingOffset(), state.accounts().idOf(terms.accountKey))
                | inWord(OrderAcceptedEncoder.pad1EncodingOffset(), participant));
    }

    /** One side of a trade, for the order in a row. */
    public void executed(
        final Instrument instrument,
        final long tradeId,
        final Session owner,
        final long row,
        final long price,
        final long quantity,
        final Liquidity liquidity) {
        final long event =
            frame.event(OrderExecutedEncoder.TEMPLATE_ID, OrderExecutedEncoder.BLOCK_LENGTH, owner, false);
        putLong(event + OrderExecutedEncoder.tradeIdEncodingOffset(), tradeId);
        putLong(event + OrderExecutedEncoder.orderIdEncodingOffset(), state.orderIdOf(row));
        clientId(event + OrderExecutedEncoder.clientOrderIdEncodingOffset(), row);
        putLong(event + OrderExecutedEncoder.priceEncodingOffset(), price);
        putLong(event + OrderExecutedEncoder.quantityEncodingOffset(), quantity);
        putLong(event + OrderExecutedEncoder.leavesQuantityEncodingOffset(), OrderRow.leaves(row));
        putLong(event + OrderExecutedEncoder.executedQuantityEncodingOffset(), OrderRow.executed(row));
        putLong(event + OrderExecutedEncoder.instrumentEncodingOffset(),
            inWord(OrderExecutedEncoder.instrumentEncodingOffset(), instrument.id())
                | inWord(OrderExecutedEncoder.sideEncodingOffset(), OrderRow.side(row))
                | inWord(OrderExecutedEncoder.liquidityEncodingOffset(), liquidity.value()));
    }

    /** OrderCancelled, to the owner; with the command's number if the owner sent it. */
    public void cancelled(final IncomingCommand command, final int order, final EndReason reason) {
        final Session owner = state.ownerOf(order);
        cancelled(owner, owner == command.session() ? command.number() : 0, state.instrumentOf(order).id(), order,
            reason, false);
    }

    /** Publishes OrderCancelled as the terminal response of a command that names the order and its instrument. */
    public void cancelledInResponse(final IncomingCommand command, final int order, final EndReason reason) {
        cancelled(command.session(), command.number(), command.instrument(), order, reason, true);
    }

    private void cancelled(
        final Session owner, final long number, final int instrument, final int order, final EndReason reason,
        final boolean terminal) {
        final long row = slab.row(order);
        final long event =
            frame.event(OrderCancelledEncoder.TEMPLATE_ID, OrderCancelledEncoder.BLOCK_LENGTH, owner, terminal);
        putLong(event + OrderCancelledEncoder.commandNumberEncodingOffset(), number);
        putLong(event + OrderCancelledEncoder.orderIdEncodingOffset(), state.orderIdOf(row));
        clientId(event + OrderCancelledEncoder.clientOrderIdEncodingOffset(), row);
        putLong(event + OrderCancelledEncoder.priceEncodingOffset(), OrderRow.price(row));
        putLong(event + OrderCancelledEncoder.quantityEncodingOffset(), OrderRow.leaves(row));
        putLong(event + OrderCancelledEncoder.executedQuantityEncodingOffset(), OrderRow.executed(row));
        putLong(event + OrderCancelledEncoder.instrumentEncodingOffset(),
            inWord(OrderCancelledEncoder.instrumentEncodingOffset(), instrument)
                | inWord(OrderCancelledEncoder.sideEncodingOffset(), OrderRow.side(row))
                | inWord(OrderCancelledEncoder.reasonEncodingOffset(), reason.value()));
    }

    /** OrderExpired, to the owner: the order's own terms or the market's rules end it. */
    public void expired(final int order, final EndReason reason) {
        final long row = slab.row(order);
        final long event = frame.event(
            OrderExpiredEncoder.TEMPLATE_ID, OrderExpiredEncoder.BLOCK_LENGTH, state.ownerOfRow(row), false);
        putLong(event + OrderExpiredEncoder.orderIdEncodingOffset(), state.orderIdOf(row));
        clientId(event + OrderExpiredEncoder.clientOrderIdEncodingOffset(), row);
        putLong(event + OrderExpiredEncoder.priceEncodingOffset(), OrderRow.price(row));
        putLong(event + OrderExpiredEncoder.quantityEncodingOffset(), OrderRow.leaves(row));
        putLong(event + OrderExpiredEncoder.executedQuantityEncodingOffset(), OrderRow.executed(row));
        putLong(event + OrderExpiredEncoder.instrumentEncodingOffset(),
            inWord(OrderExpiredEncoder.instrumentEncodingOffset(), instrumentId(row))
                | inWord(OrderExpiredEncoder.sideEncodingOffset(), OrderRow.side(row))
                | inWord(OrderExpiredEncoder.reasonEncodingOffset(), reason.value()));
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
        final long row = slab.row(order);
        final long event = frame.event(
            OrderAmendedEncoder.TEMPLATE_ID, OrderAmendedEncoder.BLOCK_LENGTH, state.ownerOfRow(row), terminal);
        putLong(event + OrderAmendedEncoder.commandNumberEncodingOffset(), number);
        putLong(event + OrderAmendedEncoder.orderIdEncodingOffset(), state.orderIdOf(row));
        clientId(event + OrderAmendedEncoder.clientOrderIdEncodingOffset(), row);
        putLong(event + OrderAmendedEncoder.priceEncodingOffset(), OrderRow.price(row));
        putLong(event + OrderAmendedEncoder.quantityEncodingOffset(), OrderRow.quantity(row));
        putLong(event + OrderAmendedEncoder.leavesQuantityEncodingOffset(), OrderRow.leaves(row));
        putLong(event + OrderAmendedEncoder.instrumentEncodingOffset(),
            inWord(OrderAmendedEncoder.instrumentEncodingOffset(), instrumentId(row))
                | inWord(OrderAmendedEncoder.sideEncodingOffset(), OrderRow.side(row))
                | inWord(OrderAmendedEncoder.priorityKeptEncodingOffset(), priorityKept ? 1 : 0));
    }

    private static void clientId(final long address, final long row) {
        clientId(address, OrderRow.clientIdHigh(row), OrderRow.clientIdLow(row));
    }

    private static void clientId(final long address, final long high, final long low) {
        putLong(address, high);
        putLong(address + Long.BYTES, low);
    }

    private int instrumentId(final long row) {
        return state.instruments().at(OrderRow.instrument(row)).id();
    }

    private MutableDirectBuffer buffer() {
        return frame.buffer();
    }
}
