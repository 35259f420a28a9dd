package io.everbook.engine.reference;

import io.everbook.protocol.Contingency;
import io.everbook.protocol.EndReason;
import io.everbook.protocol.Liquidity;
import io.everbook.protocol.SelfTradePrevention;
import io.everbook.protocol.StateReason;

/**
 * What the reference tells of orders and of instruments' states, field by field.
 */
final class ReferenceEvents {
    private final ReferenceState state;

    ReferenceEvents(final ReferenceState state) {
        this.state = state;
    }

    private Event of(final String name, final ReferenceOrder order) {
        return state.event(name, order.session).with("orderId", order.id);
    }

    private Event named(final String name, final ReferenceOrder order) {
        return of(name, order).with("clientOrderId", order.clientId).with("instrument", order.instrument.id);
    }

    void accepted(final ReferenceOrder order, final boolean terminal) {
        named("OrderAccepted", order).with("terminal", terminal).with("commandNumber", state.decidingNumber)
            .with("price", order.price).with("quantity", order.quantity).with("side", order.side)
            .with("orderType", order.type).with("timeInForce", order.timeInForce).with("execInst", order.execInst)
            .with("account", order.account);
        instructions(order, order.list == null ? Contingency.NULL_VAL : order.list.contingency());
    }

    private void instructions(final ReferenceOrder order, final Contingency contingency) {
        if (order.isSpecial()) {
            of("OrderInstructions", order).with("stopPrice", order.stopPrice)
                .with("displayQuantity", order.displayQuantity).with("minQuantity", order.minQuantity)
                .with("expireTimeNs", order.expireTimeNs).with("quoteAmount", order.quoteAmount)
                .with("protection", order.protection)
                .with("linkedOrderId", order.list == null ? 0 : order.list.after(order))
                .with("trailing", order.trailing)
                .with("contingency", contingency).with("tie", order.tie)
                .with("selfTradePrevention", order.selfTradePrevention);
        }
    }

    void amended(final ReferenceOrder order, final boolean kept, final boolean terminal) {
        amended(order, kept, terminal, state.decidingNumber);
    }

    /** The engine has changed it unasked. */
    void restated(final ReferenceOrder order, final boolean kept) {
        amended(order, kept, false, 0);
    }

    private void amended(final ReferenceOrder order, final boolean kept, final boolean terminal, final long number) {
        named("OrderAmended", order).with("terminal", terminal).with("commandNumber", number)
            .with("price", order.price).with("quantity", order.quantity).with("leavesQuantity", order.leaves())
            .with("side", order.side).with("priorityKept", kept);
        instructions(order, Contingency.NULL_VAL);
    }

    void executed(
        final ReferenceOrder order, final long price, final long quantity, final Liquidity liquidity) {
        named("OrderExecuted", order).with("tradeId", order.instrument.lastTradeId)
            .with("price", price).with("quantity", quantity)
            .with("leavesQuantity", order.leaves()).with("executedQuantity", order.executed)
            .with("side", order.side).with("liquidity", liquidity);
    }

    void settled(final ReferenceOrder order, final long fee, final long baseFee) {
        if (order.makerRate != 0 || order.takerRate != 0 || fee != 0) {
            charged(order, order.instrument.rules.quoteAsset(), fee);
        }
        if (order.baseMakerRate != 0 || order.baseTakerRate != 0) {
            charged(order, order.instrument.rules.baseAsset(), baseFee);
        }
    }

    private void charged(final ReferenceOrder order, final int asset, final long fee) {
        of("FillSettled", order).with("tradeId", order.instrument.lastTradeId).with("fee", fee)
            .with("account", order.account).with("asset", asset);
    }

    Event cancelled(final ReferenceOrder order, final EndReason reason) {
        return ended("OrderCancelled", order, reason).with("commandNumber", state.numberFor(order.session));
    }

    Event expired(final ReferenceOrder order, final EndReason reason) {
        return ended("OrderExpired", order, reason);
    }

    private Event ended(final String name, final ReferenceOrder order, final EndReason reason) {
        order.endReason = reason;
        return named(name, order).with("price", order.price).with("quantity", order.leaves())
            .with("executedQuantity", order.executed).with("side", order.side).with("reason", reason);
    }

    void displayed(final ReferenceOrder order, final long displayId) {
        of("OrderDisplayed", order).with("displayId", displayId).with("price", order.price)
            .with("quantity", order.tip).with("instrument", order.instrument.id).with("side", order.side);
    }

    void triggered(final ReferenceOrder order, final long price) {
        named("OrderTriggered", order).with("price", price);
    }

    void prevented(
        final ReferenceOrder order, final ReferenceOrder other, final long price, final long quantity,
        final Liquidity liquidity, final SelfTradePrevention mode) {
        named("MatchPrevented", order).with("preventedMatchId", order.instrument.lastPreventedMatchId)
            .with("price", price).with("quantity", quantity).with("leavesQuantity", order.leaves())
            .with("otherOrderId", other.id).with("side", order.side).with("liquidity", liquidity).with("mode", mode);
    }

    /** Answers the operator who asked for a state: OPERATOR, or BAND where the call goes on. */
    void stateAnswered(final ReferenceInstrument instrument, final StateReason reason) {
        stateOf(state.answer("InstrumentStateChanged"), instrument, reason);
    }

    /** Tells the operator of a state that nobody asked for. */
    void stateChanged(final ReferenceInstrument instrument, final StateReason reason) {
        stateOf(state.event("InstrumentStateChanged", state.operator()).with("commandNumber", 0), instrument, reason);
    }

    private static void stateOf(final Event event, final ReferenceInstrument instrument, final StateReason reason) {
        event.with("instrument", instrument.id).with("state", instrument.state).with("reason", reason);
    }

    /** Tells the operator of a call's price, final or indicative. */
    void call(final String name, final ReferenceInstrument instrument, final ReferenceUncross call) {
        state.event(name, state.operator()).with("price", call.price()).with("quantity", call.quantity())
            .with("imbalance", call.imbalance()).with("instrument", instrument.id);
    }
}
