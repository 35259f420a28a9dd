package io.everbook.engine.event;

import io.everbook.api.internal.NamedFields;
import io.everbook.engine.book.Instrument;
import io.everbook.engine.book.OrderSlab;
import io.everbook.engine.book.SpecialTerms;
import io.everbook.engine.command.IncomingCommand;
import io.everbook.engine.command.OrderTerms;
import io.everbook.engine.state.EngineState;
import io.everbook.protocol.CancelFailedEncoder;
import io.everbook.protocol.CancelReplaceDecoder;
import io.everbook.protocol.ClientOrderIdEncoder;
import io.everbook.protocol.Contingency;
import io.everbook.protocol.EndReason;
import io.everbook.protocol.Liquidity;
import io.everbook.protocol.MatchPreventedEncoder;
import io.everbook.protocol.MessageHeaderEncoder;
import io.everbook.protocol.OrderDisplayedEncoder;
import io.everbook.protocol.OrderInstructionsEncoder;
import io.everbook.protocol.OrderRepeatedEncoder;
import io.everbook.protocol.OrderTriggeredEncoder;
import io.everbook.protocol.Reason;
import io.everbook.protocol.SelfTradePrevention;
import io.everbook.protocol.Side;

/** Encodes the events that only special orders have, and those of prevented matches, repeats and replacements. */
public final class SpecialPublisher {
    private static final long NONE = SpecialTerms.NONE;

    private final EngineState state;
    private final OrderSlab slab;
    private final SpecialTerms specials;
    private final EventFrame frame;
    private final EventPublisher orderEvents;
    private final MessageHeaderEncoder messageHeader = new MessageHeaderEncoder();
    private final OrderInstructionsEncoder instructions = new OrderInstructionsEncoder();
    private final OrderDisplayedEncoder displayed = new OrderDisplayedEncoder();
    private final OrderTriggeredEncoder triggered = new OrderTriggeredEncoder();
    private final MatchPreventedEncoder prevented = new MatchPreventedEncoder();
    private final OrderRepeatedEncoder repeated = new OrderRepeatedEncoder();
    private final CancelFailedEncoder cancelFailed = new CancelFailedEncoder();

    /** Creates the publisher, which reads each order's current special terms from the state. */
    public SpecialPublisher(final EngineState state, final EventFrame frame, final EventPublisher orderEvents) {
        this.state = state;
        this.slab = state.slab();
        this.specials = state.orders().specials();
        this.frame = frame;
        this.orderEvents = orderEvents;
    }

    /** OrderInstructions: the terms that the event before it has no room for. */
    public void instructions(final int order, final Contingency contingency) {
        final long next = specials.get(order, SpecialTerms.NEXT_OF_LIST);
        final long mode = specials.get(order, SpecialTerms.SELF_TRADE);
        final int offset = frame.claim(OrderInstructionsEncoder.BLOCK_LENGTH);
        instructions.wrapAndApplyHeader(frame.buffer(), offset, messageHeader)
            .orderId(state.orderId(order))
            .stopPrice(specials.get(order, SpecialTerms.STOP_PRICE))
            .displayQuantity(specials.get(order, SpecialTerms.DISPLAY))
            .minQuantity(specials.get(order, SpecialTerms.MIN_QUANTITY))
            .expireTimeNs(specials.get(order, SpecialTerms.EXPIRE_TIME))
            .quoteAmount(specials.get(order, SpecialTerms.QUOTE_AMOUNT))
            .protection(specials.get(order, SpecialTerms.PROTECTION))
            .linkedOrderId(next == NONE ? 0 : state.orderId((int) next))
            .trailing((int) specials.get(order, SpecialTerms.TRAILING))
            .contingency(contingency)
            .selfTradePrevention(mode == NONE ? SelfTradePrevention.NULL_VAL : SelfTradePrevention.get((short) mode));
        NamedFields.tie(instructions, specials.tie(order).value());
        frame.event(instructions.header(), state.ownerOf(order));
    }

    /** OrderAmended and OrderInstructions of an order that the engine has given another price or quantity. */
    public void restated(final int order, final boolean priorityKept) {
        orderEvents.restated(order, priorityKept);
        instructions(order, Contingency.NULL_VAL);
    }

    /** OrderRepeated, of the order that the command has been found to name. */
    public void repeated(
        final IncomingCommand command,
        final OrderTerms terms,
        final int instrument,
        final long executed,
        final long leaves,
        final EndReason reason) {
        final int offset = frame.claim(OrderRepeatedEncoder.BLOCK_LENGTH);
        repeated.wrapAndApplyHeader(frame.buffer(), offset, messageHeader)
            .commandNumber(command.number())
            .orderId(command.orderId())
            .executedQuantity(executed)
            .leavesQuantity(leaves)
            .instrument(instrument)
            .endReason(reason)
            .pad1((short) 0)
            .pad2(0);
        repeated.clientOrderId().high(terms.clientIdHigh).low(terms.clientIdLow);
        frame.event(repeated.header(), command.session());
    }

    /** CancelFailed, with the old order as the command names it. */
    public void cancelFailed(final IncomingCommand command, final CancelReplaceDecoder sent, final Reason reason) {
        final int offset = frame.claim(CancelFailedEncoder.BLOCK_LENGTH);
        cancelFailed.wrapAndApplyHeader(frame.buffer(), offset, messageHeader)
            .commandNumber(command.number())
            .orderId(sent.origOrderId())
            .instrument(command.instrument())
            .reason(reason)
            .pad1((short) 0)
            .pad2(0);
        cancelFailed.clientOrderId().high(sent.origClientOrderId().high()).low(sent.origClientOrderId().low());
        frame.event(cancelFailed.header(), command.session());
    }

    /** CancelFailed, for an order that has closed while its cancel was pending. */
    public void cancelFailed(final int order) {
        final int offset = frame.claimZeroed(CancelFailedEncoder.BLOCK_LENGTH);
        cancelFailed.wrapAndApplyHeader(frame.buffer(), offset, messageHeader)
            .orderId(state.orderId(order))
            .instrument(state.instrumentOf(order).id())
            .reason(Reason.UNKNOWN_ORDER);
        cancelFailed.clientOrderId().high(slab.clientIdHigh(order)).low(slab.clientIdLow(order));
        frame.event(cancelFailed.header(), state.ownerOf(order));
    }

    /** Publishes OrderDisplayed, with the order's displayed quantity and display id. */
    public void displayed(final int order, final long displayId) {
        final int offset = frame.claim(OrderDisplayedEncoder.BLOCK_LENGTH);
        displayed.wrapAndApplyHeader(frame.buffer(), offset, messageHeader)
            .orderId(state.orderId(order))
            .displayId(displayId)
            .price(slab.price(order))
            .quantity(state.orders().peak(order))
            .instrument(state.instruments().at(slab.instrument(order)).id())
            .side(side(order))
            .pad1((short) 0)
            .pad2(0);
        frame.event(displayed.header(), state.ownerOf(order));
    }

    /** OrderTriggered; a price of NONE: another order of its list has filled. */
    public void triggered(final int order, final long price) {
        final int offset = frame.claim(OrderTriggeredEncoder.BLOCK_LENGTH);
        triggered.wrapAndApplyHeader(frame.buffer(), offset, messageHeader)
            .orderId(state.orderId(order))
            .price(price)
            .instrument(state.instruments().at(slab.instrument(order)).id())
            .pad1(0);
        clientId(triggered.clientOrderId(), order);
        frame.event(triggered.header(), state.ownerOf(order));
    }

    /** MatchPrevented, to both owners under one id, the aggressor's first. */
    public void prevented(
        final Instrument instrument, final int aggressor, final int maker, final long quantity, final int mode) {
        instrument.lastPreventedId(instrument.lastPreventedId() + 1);
        prevented(instrument, aggressor, maker, slab.price(maker), quantity, mode, Liquidity.TAKER);
        prevented(instrument, maker, aggressor, slab.price(maker), quantity, mode, Liquidity.MAKER);
    }

    private void prevented(
        final Instrument instrument,
        final int order,
        final int other,
        final long price,
        final long quantity,
        final int mode,
        final Liquidity liquidity) {
        final int offset = frame.claim(MatchPreventedEncoder.BLOCK_LENGTH);
        prevented.wrapAndApplyHeader(frame.buffer(), offset, messageHeader)
            .preventedMatchId(instrument.lastPreventedId())
            .orderId(state.orderId(order))
            .price(price)
            .quantity(quantity)
            .leavesQuantity(slab.leaves(order))
            .otherOrderId(state.orderId(other))
            .instrument(instrument.id())
            .side(side(order))
            .liquidity(liquidity)
            .mode(SelfTradePrevention.get((short) mode))
            .pad1((short) 0);
        clientId(prevented.clientOrderId(), order);
        frame.event(prevented.header(), state.ownerOf(order));
    }

    private void clientId(final ClientOrderIdEncoder encoder, final int order) {
        encoder.high(slab.clientIdHigh(order)).low(slab.clientIdLow(order));
    }

    private Side side(final int order) {
        return Side.get((short) slab.side(order));
    }
}
