package io.everbook.history.write;

import io.everbook.api.PositionTie;
import io.everbook.gateway.json.OrderDescriptions;
import io.everbook.gateway.state.Instructions;
import io.everbook.gateway.state.Order;
import io.everbook.gateway.state.OrderTerms;
import io.everbook.history.sql.RowBuffer;
import io.everbook.history.sql.Word;

/** Encodes the groups of columns that the rows of executions and of open orders have in common. */
record OrderEncoder(RowBuffer out, boolean abbreviates) {
    static final String OWNER = "participant, session, account, instrument, side";
    static final String INSTRUCTIONS =
        "quote_order_quantity, self_trade_prevention, attributes, is_reduce_only, stop_trigger";

    /** Whether an order needs no other columns. */
    static boolean canEncode(final Order order) {
        final Instructions instructions = order.terms().instructions();
        return order.terms().listId() == 0 && instructions.trailingDelta() == 0 && instructions.peg() == null
            && instructions.tie() == PositionTie.NONE && !order.isRequested();
    }

    /** Adds {@link Table#ORDER_STATE}. */
    void state(final Order order, final String status) {
        final OrderTerms terms = order.terms();
        final int price = order.symbol().price().places();
        final int quantity = order.symbol().quantity().places();
        names(terms.name(), OrderDescriptions.type(order), OrderColumns.text(terms.timeInForce()))
            .decimal(terms.price(), price).decimal(terms.stopPrice(), price).decimal(terms.displayQuantity(), quantity)
            .decimal(terms.quantity(), quantity).decimal(order.executed(), quantity).decimal(order.notional());
        status(status, OrderColumns.text(order.ended()), order.isWorking());
    }

    void state(final OrderColumns state) {
        final OrderColumns.Pricing pricing = state.pricing();
        names(state.name(), pricing.type(), pricing.timeInForce())
            .decimal(pricing.price()).decimal(pricing.stopPrice()).decimal(pricing.display())
            .decimal(state.quantity()).decimal(state.executed()).decimal(state.notional());
        status(state.status(), state.endReason(), state.isWorking());
    }

    private RowBuffer names(final String name, final String type, final String timeInForce) {
        return out.text(name).text(word(Word.TYPE, type)).text(word(Word.TIME_IN_FORCE, timeInForce));
    }

    private void status(final String status, final String endReason, final boolean isWorking) {
        out.text(word(Word.STATUS, status)).text(word(Word.END_REASON, endReason)).flag(isWorking);
    }

    /** Adds {@link #OWNER}. */
    void owner(final OrderRow row, final Order order) {
        out.int32(row.participant).int32(row.session).int32(row.account).int32(order.symbol().id())
            .text(word(Word.SIDE, order.terms().side().name()));
    }

    /** Adds the sequence, ordinal and time of the entry, and {@link #INSTRUCTIONS}. */
    void entry(final OrderRow row) {
        final Instructions instructions = row.entered.terms().instructions();
        out.int64(row.sequence).int32(row.ordinal).int64(row.entered.enteredNs())
            .decimal(instructions.quoteAmount(), row.entered.symbol().quoteUnits().places())
            .text(OrderColumns.text(instructions.selfTradePrevention())).text(row.attributes())
            .flag(instructions.isReduceOnly()).text(row.stopTrigger());
    }

    private String word(final Word column, final String value) {
        return abbreviates ? column.of(value) : value;
    }
}
