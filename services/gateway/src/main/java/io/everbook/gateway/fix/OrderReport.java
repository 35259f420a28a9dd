package io.everbook.gateway.fix;

import io.everbook.gateway.state.Instructions;
import io.everbook.gateway.state.Memo;
import io.everbook.gateway.state.Order;
import io.everbook.gateway.state.OrderTerms;
import io.everbook.gateway.state.PendingCancel;
import io.everbook.gateway.state.Symbol;
import io.everbook.protocol.EndReason;
import io.everbook.protocol.OrderType;
import io.everbook.protocol.PegPrice;
import io.everbook.protocol.Side;

import java.util.Objects;

/** Writes the state and the terms of an order as the fields of an ExecutionReport. */
final class OrderReport {
    private OrderReport() {
    }

    /** Both orders of a quote are reported under its QuoteID. */
    static String name(final Order order) {
        return Objects.requireNonNullElse(order.terms().attribute(Memo.QUOTE_ID), order.terms().name());
    }

    /** An order that filled and then lost a trade to a bust is not reopened, so it counts as cancelled. */
    static char status(final Order order) {
        final EndReason ended = order.ended();
        if (ended != null && ended != EndReason.AMENDED_BELOW_EXECUTED) {
            return ended == EndReason.DAY_END || ended == EndReason.GOOD_TILL_DATE ? 'C' : '4';
        }
        if (order.isLive() && PendingCancel.isMarked(order)) {
            return '6';
        }
        if (order.isLive() || order.executed() == 0) {
            return order.netExecuted() == 0 ? '0' : '1';
        }
        return order.netExecuted() > 0 && order.busts().quantity() == order.busts().whileLive() ? '2' : '4';
    }

    /** For a live order this is always CumQty plus LeavesQty. */
    private static long orderQty(final Order order) {
        return (order.ended() == EndReason.AMENDED_BELOW_EXECUTED ? order.executed() : order.terms().quantity())
            - order.busts().whileLive();
    }

    static Body addState(final Body body, final Order order) {
        final Symbol symbol = order.symbol();
        return body.add(Tags.ORD_STATUS, status(order)).add(Tags.SYMBOL, symbol.name())
            .add(Tags.SIDE, side(order.terms().side())).add(Tags.LEAVES_QTY, symbol.quantity(), order.leaves())
            .add(Tags.CUM_QTY, symbol.quantity(), order.netExecuted())
            .add(Tags.AVG_PX, order.netExecuted() == 0 ? "0" : order.averagePrice().toPlainString());
    }

    static Body addTerms(final Body body, final Order order) {
        final OrderTerms terms = order.terms();
        final Instructions entered = terms.instructions();
        final Symbol symbol = order.symbol();
        body.add(Tags.ORDER_QTY, symbol.quantity(), orderQty(order)).add(Tags.ORD_TYPE, ordType(terms.type()))
            .add(Tags.PRICE, symbol.price(), terms.price()).add(Tags.STOP_PX, symbol.price(), terms.stopPrice())
            .add(Tags.TIME_IN_FORCE, terms.timeInForce().value())
            .add(Tags.WORKING_INDICATOR, order.isWorking() ? isStop(terms) ? "Y" : null : "N")
            .add(Tags.ACCOUNT, account(entered.account())).add(Tags.EXEC_INST, execInst(terms))
            .add(Tags.CASH_ORDER_QTY, symbol.quoteUnits(), entered.quoteAmount())
            .add(Tags.MIN_QTY, symbol.quantity(), entered.minQuantity() == 0 ? OrderTerms.NONE : entered.minQuantity())
            .add(Tags.MAX_FLOOR, symbol.quantity(), terms.displayQuantity());
        if (terms.expireTimeNs() > 0) {
            body.timeNs(Tags.EXPIRE_TIME, terms.expireTimeNs());
        }
        if (entered.trailingDelta() != 0) {
            body.add(Tags.PEG_OFFSET_VALUE, entered.trailingDelta()).add(Tags.PEG_OFFSET_TYPE, 1);
        } else if (entered.peg() != null && entered.peg().kind() != PegPrice.NULL_VAL) {
            body.add(Tags.PEG_OFFSET_VALUE, symbol.price(), entered.peg().offset())
                .add(Tags.PEG_MOVE_TYPE, entered.peg().isFixed() ? 1 : 0);
        }
        return Parties.addTo(body, terms.attribute(Memo.PARTIES));
    }

    private static boolean isStop(final OrderTerms terms) {
        return terms.stopPrice() != OrderTerms.NONE || terms.instructions().trailingDelta() != 0;
    }

    static String account(final int account) {
        return account <= 0 ? null : Integer.toString(account);
    }

    static String execInst(final OrderTerms terms) {
        final Instructions entered = terms.instructions();
        final String peg = switch (entered.peg() == null ? PegPrice.NULL_VAL : entered.peg().kind()) {
            case MID -> "M";
            case MARKET -> "P";
            case PRIMARY -> "R";
            default -> entered.trailingDelta() == 0 ? "" : "a";
        };
        return !terms.isPostOnly() && !entered.isReduceOnly() ? peg
            : ((terms.isPostOnly() ? "6 " : "") + (entered.isReduceOnly() ? "E " : "") + peg).trim();
    }

    /** The side of an order that is older than the journal may not be known yet. */
    static char side(final Side side) {
        return side == Side.BUY ? '1' : side == Side.SELL ? '2' : '7';
    }

    static char ordType(final OrderType type) {
        return switch (type) {
            case MARKET -> '1';
            case STOP -> '3';
            case STOP_LIMIT -> '4';
            case MARKET_IF_TOUCHED, LIMIT_IF_TOUCHED -> 'J';
            case TRAILING_STOP, TRAILING_STOP_LIMIT, PEGGED -> 'P';
            default -> '2';
        };
    }
}
