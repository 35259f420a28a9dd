package io.everbook.gateway.fix;

import io.everbook.api.AmendOrder;
import io.everbook.api.AmendSpecialOrder;
import io.everbook.api.CancelOrder;
import io.everbook.api.Command;
import io.everbook.gateway.state.Instructions;
import io.everbook.gateway.state.Memo;
import io.everbook.gateway.state.Order;
import io.everbook.gateway.state.OrderTerms;
import io.everbook.gateway.state.SessionOrderCache;
import io.everbook.gateway.state.Symbols;
import io.everbook.protocol.PegPrice;
import io.everbook.protocol.Reason;
import io.everbook.protocol.TimeInForce;
import quickfix.Message;

import java.util.function.IntToLongFunction;

import static io.everbook.gateway.fix.RequestRefusal.DUPLICATE;
import static io.everbook.gateway.fix.RequestRefusal.INCORRECT_QUANTITY;
import static io.everbook.gateway.fix.RequestRefusal.OTHER;
import static io.everbook.gateway.fix.RequestRefusal.UNKNOWN_ORDER;
import static io.everbook.gateway.fix.RequestRefusal.require;

/**
 * Translates an OrderCancelRequest or an OrderCancelReplaceRequest into a command. Each field of a replace is compared
 * with the order: an unchanged field is accepted, and a changed one is either sent to the engine or refused.
 */
final class ChangeRequest extends RequestFields {
    private static final long NONE = OrderTerms.NONE;

    private final SessionOrderCache orderCache;
    private final Order order;

    /** The session's earlier commands for the order must have been decided. */
    ChangeRequest(final Symbols symbols, final SessionOrderCache orderCache, final Message message) {
        super(symbols, message);
        this.orderCache = orderCache;
        order = orderCache.named(orderId(), text(Tags.ORIG_CL_ORD_ID));
    }

    /** An unknown order is left to the engine, because another gateway may just have entered it. */
    Command<?> cancel() {
        final CancelOrder cancel = new CancelOrder().instrument(symbol().id());
        if (order == null) {
            return orderId() == 0 ? cancel.clientOrderId(id(Tags.ORIG_CL_ORD_ID)) : cancel.orderId(orderId());
        }
        checkIdentity();
        return cancel.orderId(order.id());
    }

    Command<?> replace() {
        final int instrument = symbol().id();
        require(order != null, UNKNOWN_ORDER, Reason.UNKNOWN_ORDER.name());
        checkIdentity();
        require(order.isLive(), UNKNOWN_ORDER, Reason.UNKNOWN_ORDER.name());
        final OrderTerms terms = order.terms();
        require(terms.attribute(Memo.QUOTE_ID) == null, OTHER, "a quote can only be changed by a MassQuote");
        checkFixedTerms(terms, terms.instructions());
        checkPeg(terms.instructions());
        final long stopPrice = changed(Tags.STOP_PX, this::price, terms.stopPrice());
        final long display = changed(Tags.MAX_FLOOR, this::quantity, terms.displayQuantity());
        final long expiry = changed(Tags.EXPIRE_TIME, this::timeNs, terms.expireTimeNs());
        if (stopPrice == NONE && display == NONE && expiry == NONE) {
            return new AmendOrder().instrument(instrument).orderId(order.id()).newClientOrderId(id(Tags.CL_ORD_ID))
                .price(newPrice(terms)).quantity(newQuantity());
        }
        final AmendSpecialOrder amend = new AmendSpecialOrder().instrument(instrument).orderId(order.id())
            .newClientOrderId(id(Tags.CL_ORD_ID)).price(newPrice(terms)).quantity(newQuantity()).stopPrice(stopPrice)
            .displayQuantity(display);
        return expiry == NONE ? amend : amend.goodTill(expiry);
    }

    private void checkIdentity() {
        require(!orderCache.contradicts(orderId(), text(Tags.ORIG_CL_ORD_ID)), OTHER,
            "OrderID (37) and OrigClOrdID (41) name different orders");
        require(symbol().id() == order.symbol().id(), OTHER, "Symbol (55) differs from the order's");
        require(side() == order.terms().side(), OTHER, "Side (54) differs from the order's");
        final Order sameName = orderCache.order(text(Tags.CL_ORD_ID));
        require(sameName == null || sameName.id() == order.id(), DUPLICATE, Reason.DUPLICATE_CLIENT_ORDER_ID.name());
        require(orderId() != 0 || !order.isLive() || order.terms().hasName(text(Tags.ORIG_CL_ORD_ID)),
            sameName == null ? OTHER : DUPLICATE, "OrigClOrdID (41) is not the order's last accepted ClOrdID");
    }

    private void checkFixedTerms(final OrderTerms terms, final Instructions entered) {
        // A snapshot holds neither the first type of a triggered stop nor the MinQty of a resting order.
        final boolean isRestored = order.enteredNs() == 0 && order.isWorking();
        final String firstTypes = entered.trailingDelta() != 0 ? "P" : terms.stopPrice() != NONE ? "4J" : "";
        unchanged(letter(Tags.ORD_TYPE) == OrderReport.ordType(terms.type())
            || isRestored && firstTypes.indexOf(letter(Tags.ORD_TYPE)) >= 0, "OrdType (40)");
        unchanged(isRestored || changed(Tags.MIN_QTY, this::quantity, entered.minQuantity()) == NONE, "MinQty (110)");
        unchanged((!has(Tags.TIME_IN_FORCE) || timeInForce() == terms.timeInForce())
            && (!has(Tags.EXPIRE_TIME) || terms.timeInForce() == TimeInForce.GTD), "TimeInForce (59)");
        unchanged(account() == 0 || account() == entered.account(), "Account (1)");
        unchanged(!has(Tags.CASH_ORDER_QTY) || quoteAmount() == entered.quoteAmount(), "CashOrderQty (152)");
        unchanged(!has(SELF_TRADE_PREVENTION) || selfTradePrevention() == entered.selfTradePrevention(),
            "SelfTradePreventionMode (25001)");
        unchanged(!has(STOP_TRIGGER) || isRestored || stopTrigger() == entered.trigger(), "StopTrigger (9090)");
    }

    private void checkPeg(final Instructions entered) {
        final Instructions.Peg peg = entered.peg();
        require(peg == null || peg.kind() != PegPrice.NULL_VAL
            || !has(Tags.PEG_OFFSET_VALUE) && instructions().matches("[^MPR]*"), OTHER,
            "the terms of this fixed peg are no longer kept; omit 44, 211 and the peg in ExecInst (18)");
        final String present = OrderReport.execInst(order.terms()) + ' ';
        unchanged(instructions().chars().allMatch(each -> present.indexOf(each) >= 0)
            && instructions().contains("6") == order.terms().isPostOnly()
            && instructions().contains("E") == entered.isReduceOnly(), "ExecInst (18)");
        final boolean trails = entered.trailingDelta() != 0;
        unchanged(!has(Tags.PEG_OFFSET_VALUE) || trails && trailingDelta() == entered.trailingDelta()
            || peg != null && price(Tags.PEG_OFFSET_VALUE) == peg.offset(), "PegOffsetValue (211)");
        if (trails || peg != null) {
            unchanged(repeats(Tags.PEG_OFFSET_TYPE, trails), "PegOffsetType (836)");
            unchanged(repeats(Tags.PEG_MOVE_TYPE, peg != null && peg.isFixed()), "PegMoveType (835)");
        }
    }

    private boolean repeats(final int tag, final boolean isOne) {
        return !has(tag) || text(tag).equals(isOne ? "1" : "0");
    }

    /** The Price of a pegged order is its limit, which the engine would take for a new place in the book. */
    private long newPrice(final OrderTerms terms) {
        final long price = has(Tags.PRICE) ? price(Tags.PRICE) : NONE;
        final Instructions.Peg peg = terms.instructions().peg();
        if (peg == null) {
            return price == 0 && "13".indexOf(letter(Tags.ORD_TYPE)) >= 0 ? NONE : price;
        }
        unchanged(price == NONE || price == peg.limit() || peg.isFixed() && price == terms.price(),
            "Price (44) of a pegged order");
        return NONE;
    }

    /** The engine's quantity includes busted trades, and OrderQty does not. */
    private long newQuantity() {
        if (has(Tags.CASH_ORDER_QTY) && !has(Tags.ORDER_QTY)) {
            return NONE;
        }
        final long quantity = quantity(Tags.ORDER_QTY);
        require(quantity > 0, INCORRECT_QUANTITY, "OrderQty (38) must be above 0");
        require(quantity <= Long.MAX_VALUE - order.busts().quantity(), INCORRECT_QUANTITY, "tag 38 is too large");
        return quantity + order.busts().quantity();
    }

    /** NONE if the field is absent or repeats the current value. */
    private long changed(final int tag, final IntToLongFunction reader, final long current) {
        final long value = has(tag) ? reader.applyAsLong(tag) : current;
        return value == current ? NONE : value;
    }

    private static void unchanged(final boolean isSo, final String field) {
        if (!isSo) {
            throw new RequestRefusal(OTHER, field + " cannot be changed; cancel the order and enter a new one");
        }
    }
}
