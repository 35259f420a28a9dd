package io.everbook.gateway.fix;

import io.everbook.gateway.venue.Answer;
import io.everbook.gateway.venue.Execution;
import io.everbook.gateway.venue.Fill;
import io.everbook.gateway.venue.Memo;
import io.everbook.gateway.venue.Order;
import io.everbook.gateway.venue.OrderTerms;
import io.everbook.gateway.venue.Seat;
import io.everbook.gateway.venue.Symbol;
import io.everbook.gateway.venue.Venue;
import io.everbook.protocol.AmendOrderDecoder;
import io.everbook.protocol.AmendSpecialOrderDecoder;
import io.everbook.protocol.CancelOrderDecoder;
import io.everbook.protocol.CancelReplaceDecoder;
import io.everbook.protocol.EndReason;
import io.everbook.protocol.Liquidity;
import io.everbook.protocol.MassCancelDecoder;
import io.everbook.protocol.NewOrderDecoder;
import io.everbook.protocol.NewOrderListDecoder;
import io.everbook.protocol.NewSpecialOrderDecoder;
import io.everbook.protocol.OrderType;
import io.everbook.protocol.Reason;
import io.everbook.protocol.RemarkDecoder;
import io.everbook.protocol.Side;

import java.util.Objects;
import java.util.concurrent.TimeUnit;

/**
 * Says in FIX what has happened to orders and requests, with no field or value that FIX 4.4 lacks.
 */
final class Reports {
    static final int UNKNOWN_SYMBOL = 1;
    static final int UNKNOWN_ORDER = 5;
    static final int UNSUPPORTED = 11;
    static final int INCORRECT_QUANTITY = 13;
    static final int UNKNOWN_ACCOUNT = 15;
    static final int OTHER = 99;

    private static final String NO_ORDER = "NONE";
    private static final int MARKET_OPTION = 8;
    private static final int PARTIAL_DECLINE = 5;

    private final Venue venue;

    /** A message, and whether drop copies show it. */
    record Report(char type, boolean isCopied, Body body) {
    }

    Reports(final Venue venue) {
        this.venue = venue;
    }

    /** With the memo of the command that it answers, if it does. */
    Body execution(final Execution execution, final Memo request, final long timeMs) {
        final Order order = execution.order();
        final boolean isChange = request != null && execution.kind() != Execution.Kind.ACCEPTED;
        final String asked = isChange ? request.get(Memo.CL_ORD_ID) : null;
        final Body body = order(order, asked == null ? order.terms().name() : asked, Long.toString(execution.id()),
            execType(execution), timeMs).add(Tags.ORIG_CL_ORD_ID, isChange ? execution.before() : null);
        if (execution.fill() != null) {
            return fill(body, execution.fill(), execution.kind(), order.symbol());
        }
        if (execType(execution) == 'D') {
            body.add(Tags.EXEC_RESTATEMENT_REASON,
                execution.kind() == Execution.Kind.DECREMENTED ? PARTIAL_DECLINE : MARKET_OPTION);
        }
        return body.add(Tags.TEXT, order.ended() == null ? null : order.ended().name());
    }

    /** Reports an order's current state although nothing has happened to it (ExecType D). */
    Body restatement(final Order order, final String executionId, final String text, final long timeNs) {
        return order(order, order.terms().name(), executionId, 'D', TimeUnit.NANOSECONDS.toMillis(timeNs))
            .add(Tags.EXEC_RESTATEMENT_REASON, MARKET_OPTION).add(Tags.TEXT, text);
    }

    private static Body fill(final Body body, final Fill fill, final Execution.Kind kind, final Symbol symbol) {
        body.add(Tags.LAST_PX, symbol.price(), fill.price()).add(Tags.LAST_QTY, symbol.quantity(), fill.quantity())
            .add(Tags.SECONDARY_EXEC_ID, fill.tradeId());
        if (kind != Execution.Kind.TRADED) {
            return body.add(Tags.EXEC_REF_ID, fill.executionId());
        }
        if (fill.liquidity() != Liquidity.AUCTION) {
            body.add(Tags.LAST_LIQUIDITY_IND, fill.liquidity() == Liquidity.MAKER ? 1 : 2);
        }
        return fill.fee() == 0 ? body
            : body.add(Tags.COMMISSION, symbol.quoteUnits(), fill.fee()).add(Tags.COMM_TYPE, '3');
    }

    private static char execType(final Execution execution) {
        return switch (execution.kind()) {
            case ACCEPTED -> '0';
            case TRADED -> 'F';
            case AMENDED -> execution.isAnswer() ? '5' : 'D';
            case TRIGGERED -> 'D';
            case DECREMENTED -> execution.order().isLive() ? 'D' : '4';
            case ENDED -> status(execution.order());
            case BUSTED -> 'H';
            case CORRECTED -> 'G';
        };
    }

    private static char status(final Order order) {
        if (order.ended() != null) {
            return order.ended() == EndReason.DAY_END || order.ended() == EndReason.GOOD_TILL_DATE ? 'C' : '4';
        }
        return order.executed() == 0 ? '0' : order.isLive() ? '1' : '2';
    }

    private static Body order(
        final Order order, final String name, final String executionId, final char execType, final long timeMs) {
        final OrderTerms terms = order.terms();
        final Symbol symbol = order.symbol();
        return new Body().add(Tags.ORDER_ID, order.id()).add(Tags.CL_ORD_ID, name).add(Tags.EXEC_ID, executionId)
            .add(Tags.EXEC_TYPE, execType).add(Tags.ORD_STATUS, status(order)).add(Tags.SYMBOL, symbol.name())
            .add(Tags.SIDE, side(terms.side())).add(Tags.ORDER_QTY, symbol.quantity(), terms.quantity())
            .add(Tags.ORD_TYPE, ordType(terms.type())).add(Tags.PRICE, symbol.price(), terms.price())
            .add(Tags.STOP_PX, symbol.price(), terms.stopPrice())
            .add(Tags.TIME_IN_FORCE, terms.timeInForce().value())
            .add(Tags.WORKING_INDICATOR, order.isWorking() ? terms.stopPrice() == OrderTerms.NONE ? null : "Y" : "N")
            .add(Tags.LEAVES_QTY, symbol.quantity(), order.leaves())
            .add(Tags.CUM_QTY, symbol.quantity(), order.executed())
            .add(Tags.AVG_PX, order.averagePrice().toPlainString()).time(Tags.TRANSACT_TIME, timeMs);
    }

    /** Of an order that is older than the journal, the side may not be known yet. */
    private static char side(final Side side) {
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

    /** What a command's answer adds to the executions of its record; null: nothing. */
    Report answer(final Answer answer, final long timeMs) {
        final boolean isRejected = answer.reason() != Reason.NONE;
        return switch (answer.template()) {
            case RemarkDecoder.TEMPLATE_ID -> remark(answer, timeMs);
            case MassCancelDecoder.TEMPLATE_ID ->
                massCancel(answer, isRejected ? answer.reason().name() : null, timeMs);
            case NewOrderDecoder.TEMPLATE_ID, NewSpecialOrderDecoder.TEMPLATE_ID, NewOrderListDecoder.TEMPLATE_ID,
                CancelReplaceDecoder.TEMPLATE_ID -> isRejected ? rejected(answer, timeMs) : null;
            case CancelOrderDecoder.TEMPLATE_ID, AmendOrderDecoder.TEMPLATE_ID, AmendSpecialOrderDecoder.TEMPLATE_ID ->
                isRejected ? cancelReject(answer, answer.template() == CancelOrderDecoder.TEMPLATE_ID, answer.order(),
                    answer.reason().name(), timeMs) : null;
            default -> null;
        };
    }

    /** A request that needs no command: for a status, or one that the gateway has refused. */
    private Report remark(final Answer answer, final long timeMs) {
        final Memo memo = answer.memo();
        final Seat seat = venue.seat(answer.session());
        final String text = Objects.requireNonNullElse(memo.get(Memo.TEXT), "refused");
        final long code = memo.number(Tags.ORD_REJ_REASON);
        return switch (String.valueOf(memo.get(Memo.MSG_TYPE))) {
            case "D" -> new Report('8', true, noOrder(memo, answer.id(), '8', timeMs)
                .add(Tags.ORD_REJ_REASON, code > 0 && code <= UNKNOWN_ACCOUNT ? code : OTHER).add(Tags.TEXT, text));
            case "F", "G" -> cancelReject(answer, "F".equals(memo.get(Memo.MSG_TYPE)),
                seat.order(memo.get(Memo.ORIG_CL_ORD_ID)), text, timeMs);
            case "q" -> massCancel(answer, text, timeMs);
            case "H" -> status(memo, memo.number(Tags.ORDER_ID) == 0
                ? seat.order(memo.get(Memo.CL_ORD_ID)) : seat.order(memo.number(Tags.ORDER_ID)), timeMs);
            default -> null;
        };
    }

    private static Report status(final Memo memo, final Order order, final long timeMs) {
        final Body body = order != null ? order(order, order.terms().name(), "0", 'I', timeMs)
            : noOrder(memo, 0, 'I', timeMs).add(Tags.ORD_REJ_REASON, UNKNOWN_ORDER).add(Tags.TEXT, "UNKNOWN_ORDER");
        return new Report('8', false, body.add(Tags.ORD_STATUS_REQ_ID, memo.get(Tags.ORD_STATUS_REQ_ID)));
    }

    private Report rejected(final Answer answer, final long timeMs) {
        if (answer.reason() == Reason.DUPLICATE_CLIENT_ORDER_ID && answer.memo().get(Tags.POSS_RESEND) != null) {
            return status(answer.memo(), answer.order(), timeMs);
        }
        final Memo request = new Memo().add(Memo.CL_ORD_ID, answer.name())
            .add(Memo.SYMBOL, venue.symbols().of(answer.instrument()).name())
            .add(Memo.SIDE, String.valueOf(side(answer.side())));
        return new Report('8', true, noOrder(request, answer.id(), '8', timeMs)
            .add(Tags.ORD_REJ_REASON, ordRejReason(answer.reason())).add(Tags.TEXT, answer.reason().name()));
    }

    private static int ordRejReason(final Reason reason) {
        return switch (reason) {
            case UNKNOWN_INSTRUMENT -> UNKNOWN_SYMBOL;
            case WRONG_STATE -> 2;
            case INSUFFICIENT_BALANCE, RISK_REFUSED, THROTTLED, TOO_MANY_OPEN_ORDERS, TOO_MANY, WORK_LIMIT -> 3;
            case DUPLICATE_CLIENT_ORDER_ID -> 6;
            case STALE -> 8;
            case INVALID_COMBINATION -> UNSUPPORTED;
            case QUANTITY_OFF_LOT, QUANTITY_BELOW_MINIMUM, QUANTITY_ABOVE_MAXIMUM -> INCORRECT_QUANTITY;
            case UNKNOWN_ACCOUNT, ACCOUNT_DISABLED -> UNKNOWN_ACCOUNT;
            default -> OTHER;
        };
    }

    private static Body noOrder(final Memo request, final long executionId, final char execType, final long timeMs) {
        final String side = String.valueOf(request.get(Memo.SIDE));
        return new Body().add(Tags.ORDER_ID, NO_ORDER).add(Tags.CL_ORD_ID, request.get(Memo.CL_ORD_ID))
            .add(Tags.EXEC_ID, executionId).add(Tags.EXEC_TYPE, execType).add(Tags.ORD_STATUS, '8')
            .add(Tags.SYMBOL, Objects.requireNonNullElse(request.get(Memo.SYMBOL), "[N/A]"))
            .add(Tags.SIDE, side.matches("[1-9A-G]") ? side : "7").add(Tags.LEAVES_QTY, 0).add(Tags.CUM_QTY, 0)
            .add(Tags.AVG_PX, 0).time(Tags.TRANSACT_TIME, timeMs);
    }

    private static Report cancelReject(
        final Answer answer, final boolean isCancel, final Order order, final String text, final long timeMs) {
        final String named = answer.name().isEmpty() ? NO_ORDER : answer.name();
        final boolean isUnknown = answer.reason() == Reason.UNKNOWN_ORDER || answer.reason() == Reason.NOT_OWNER;
        final int code = isUnknown ? order == null || order.isLive() ? 1 : 0
            : answer.reason() == Reason.DUPLICATE_CLIENT_ORDER_ID ? 6 : OTHER;
        return new Report('9', true, new Body().add(Tags.ORDER_ID, order == null ? NO_ORDER : Long.toString(order.id()))
            .add(Tags.CL_ORD_ID, Objects.requireNonNullElse(answer.memo().get(Memo.CL_ORD_ID), named))
            .add(Tags.ORIG_CL_ORD_ID, Objects.requireNonNullElse(answer.memo().get(Memo.ORIG_CL_ORD_ID), named))
            .add(Tags.ORD_STATUS, order == null ? '8' : status(order)).time(Tags.TRANSACT_TIME, timeMs)
            .add(Tags.CXL_REJ_RESPONSE_TO, isCancel ? '1' : '2').add(Tags.CXL_REJ_REASON, code).add(Tags.TEXT, text));
    }

    /** For requests over FIX alone: others know no such report. */
    private static Report massCancel(final Answer answer, final String refusal, final long timeMs) {
        final long type = answer.memo().number(Tags.MASS_CANCEL_REQUEST_TYPE);
        if (type < 1 || type > 7) {
            return null;
        }
        final Body body = new Body().add(Tags.CL_ORD_ID, answer.memo().get(Memo.CL_ORD_ID))
            .add(Tags.ORDER_ID, answer.id()).add(Tags.MASS_CANCEL_REQUEST_TYPE, type)
            .add(Tags.MASS_CANCEL_RESPONSE, refusal == null && answer.remaining() == 0 ? type : 0)
            .time(Tags.TRANSACT_TIME, timeMs);
        if (answer.remaining() > 0) {
            body.add(Tags.TEXT, answer.remainingText());
        }
        // No code fits BUSY: FIX 4.4 defines tag 532 as one character, so validating engines refuse 99 (other).
        if (answer.reason() == Reason.BUSY) {
            return new Report('r', false, body.add(Tags.TEXT, refusal));
        }
        return new Report('r', false, refusal == null ? body.add(Tags.TOTAL_AFFECTED_ORDERS, answer.cancelled())
            : body.add(Tags.MASS_CANCEL_REJECT_REASON, type == 1 ? 1 : 0).add(Tags.TEXT, refusal));
    }
}
