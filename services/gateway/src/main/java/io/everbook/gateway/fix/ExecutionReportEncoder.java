package io.everbook.gateway.fix;

import io.everbook.gateway.state.ClientIds;
import io.everbook.gateway.state.CommandResult;
import io.everbook.gateway.state.ExchangeView;
import io.everbook.gateway.state.Execution;
import io.everbook.gateway.state.Fill;
import io.everbook.gateway.state.Memo;
import io.everbook.gateway.state.Order;
import io.everbook.gateway.state.PendingCancel;
import io.everbook.gateway.state.SessionOrderCache;
import io.everbook.gateway.state.Symbol;
import io.everbook.protocol.AmendOrderDecoder;
import io.everbook.protocol.AmendSpecialOrderDecoder;
import io.everbook.protocol.CancelOrderDecoder;
import io.everbook.protocol.CancelReplaceDecoder;
import io.everbook.protocol.EndReason;
import io.everbook.protocol.Liquidity;
import io.everbook.protocol.MassCancelDecoder;
import io.everbook.protocol.MassQuoteDecoder;
import io.everbook.protocol.NewOrderDecoder;
import io.everbook.protocol.NewOrderListDecoder;
import io.everbook.protocol.NewSpecialOrderDecoder;
import io.everbook.protocol.ProtectMarketMakerDecoder;
import io.everbook.protocol.Reason;
import io.everbook.protocol.RemarkDecoder;

import java.util.Objects;
import java.util.stream.Stream;

import static io.everbook.gateway.fix.OrderTags.BUSINESS_REJECT_REF_ID;
import static io.everbook.gateway.fix.OrderTags.MASS_STATUS_REQ_ID;
import static io.everbook.gateway.fix.RequestRefusal.DUPLICATE;
import static io.everbook.gateway.fix.RequestRefusal.OTHER;
import static io.everbook.gateway.fix.RequestRefusal.UNKNOWN_ACCOUNT;
import static io.everbook.gateway.fix.RequestRefusal.UNKNOWN_ORDER;
import static io.everbook.gateway.fix.RequestRefusal.UNKNOWN_SYMBOL;

/**
 * Builds the FIX messages for what has happened to orders and requests, using only fields and values of FIX 4.4.
 * Whether a record gives a message, and whether drop copies show it, depends on that record alone.
 */
final class ExecutionReportEncoder {
    private static final String NO_ORDER = "NONE";
    private static final String FORGOTTEN =
        "NOT_RETAINED: no live order has this id, and older closed orders are no longer kept";
    private static final int ALREADY_PENDING = 3;
    private static final int MARKET_OPTION = 8;
    private static final int PARTIAL_DECLINE = 5;

    private final ExchangeView exchange;

    /** A message, and whether drop copies show it. */
    record Report(char type, boolean isCopied, Body body) {
    }

    ExecutionReportEncoder(final ExchangeView exchange) {
        this.exchange = exchange;
    }

    /** The request is the memo of the command that the execution responds to; null if it is unsolicited. */
    Body execution(final Execution execution, final Memo request, final long timeNs) {
        final Order order = execution.order();
        final boolean isChange = request != null && execution.kind() != Execution.Kind.ACCEPTED;
        final String asked = isChange ? request.get(Memo.CL_ORD_ID) : null;
        final char execType = execType(execution);
        final Body body = order(order, request, asked, Long.toString(execution.id()), execType, timeNs);
        if (isChange) {
            body.add(Tags.ORIG_CL_ORD_ID, original(order, execution.before(), request));
        }
        final String origin = order.isRequested() ? order.origin().name() : null;
        if (execution.fill() != null) {
            return fill(body, execution.fill(), execution.kind(), order.symbol()).add(Tags.TEXT,
                execType != 'F' && isForgotten(order)
                    ? "NOT_RETAINED: 39, 14 and 6 describe this trade alone" : origin);
        }
        if (execType == 'D') {
            body.add(Tags.EXEC_RESTATEMENT_REASON,
                execution.kind() == Execution.Kind.DECREMENTED ? PARTIAL_DECLINE : MARKET_OPTION);
        }
        return body.add(Tags.TEXT,
            order.ended() != null ? order.ended().name() : origin != null ? origin : warning(request));
    }

    private static String original(final Order order, final String name, final Memo request) {
        return Objects.requireNonNullElse(order.terms().attribute(Memo.QUOTE_ID),
            spelled(name, request.get(Memo.ORIG_CL_ORD_ID)));
    }

    private static String warning(final Memo request) {
        return request != null
            && (Parties.OMITTED.equals(request.get(Memo.PARTIES)) || Parties.OMITTED.equals(request.get(Memo.ROUTING)))
            ? "reports omit the parties or sub-ids, which are too long or have unsupported characters" : null;
    }

    /** Reports an order's current state although nothing has happened to it (ExecType D). */
    Body restatement(final Order order, final String executionId, final String text, final long timeNs) {
        return order(order, null, null, executionId, 'D', timeNs).add(Tags.EXEC_RESTATEMENT_REASON, MARKET_OPTION)
            .add(Tags.TEXT, text);
    }

    private static Body fill(final Body body, final Fill fill, final Execution.Kind kind, final Symbol symbol) {
        body.add(Tags.LAST_PX, symbol.price(), fill.price()).add(Tags.LAST_QTY, symbol.quantity(), fill.quantity())
            .add(Tags.SECONDARY_EXEC_ID, fill.tradeId());
        if (kind != Execution.Kind.TRADED) {
            return body.add(Tags.EXEC_REF_ID, fill.executionId());
        }
        if (fill.liquidity() == Liquidity.MAKER || fill.liquidity() == Liquidity.TAKER) {
            body.add(Tags.LAST_LIQUIDITY_IND, fill.liquidity() == Liquidity.MAKER ? 1 : 2);
        }
        if (fill.fee() == 0) {
            return body;
        }
        body.add(Tags.COMMISSION, fill.isFeeInBase() ? symbol.baseUnits() : symbol.quoteUnits(), fill.fee())
            .add(Tags.COMM_TYPE, '3');
        return fill.isFeeInBase() ? body.add(Tags.COMM_CURRENCY, symbol.base()) : body;
    }

    private static char execType(final Execution execution) {
        return switch (execution.kind()) {
            case ACCEPTED -> '0';
            case TRADED -> 'F';
            case AMENDED -> execution.isAnswer() ? '5' : 'D';
            case TRIGGERED -> 'D';
            case DECREMENTED -> execution.order().isLive() ? 'D' : '4';
            case ENDED -> OrderReport.status(execution.order()) == '2' ? '5' : OrderReport.status(execution.order());
            case BUSTED -> 'H';
            case CORRECTED -> 'G';
        };
    }

    /** Without a request or a name, the order's own routing fields and name are used. */
    private Body order(
        final Order order, final Memo request, final String name, final String executionId, final char execType,
        final long timeNs) {
        final Body body = OrderReport.addState(routed(request, order).add(Tags.ORDER_ID, order.id())
            .add(Tags.CL_ORD_ID, name == null ? OrderReport.name(order) : name).add(Tags.EXEC_ID, executionId)
            .add(Tags.EXEC_TYPE, execType), order).timeNs(Tags.TRANSACT_TIME, timeNs);
        return "68IGH".indexOf(execType) >= 0 && isForgotten(order) ? body : OrderReport.addTerms(body, order);
    }

    /** Whether the order was pieced together from one event, so that its terms are unknown. */
    private boolean isForgotten(final Order order) {
        return order.enteredNs() == 0 && exchange.orderCache(order.session()).order(order.id()) == null;
    }

    private static Body routed(final Memo request, final Order order) {
        final String routing = request == null ? null : request.get(Memo.ROUTING);
        return Parties.routed(routing == null && order != null ? order.terms().attribute(Memo.ROUTING) : routing);
    }

    /** Returns the response that follows the executions of a record; null if there is none. */
    Report response(final CommandResult result, final long timeNs) {
        final RequestRefusal refusal = result.reason() == Reason.NONE ? null : new RequestRefusal(result.reason());
        return switch (result.template()) {
            case RemarkDecoder.TEMPLATE_ID -> remark(result, timeNs);
            case MassCancelDecoder.TEMPLATE_ID -> MassReports.massCancel(result, result.cancelled(), refusal, timeNs);
            case ProtectMarketMakerDecoder.TEMPLATE_ID -> ProtectionMessages.response(exchange, result, refusal);
            case MassQuoteDecoder.TEMPLATE_ID -> MassReports.quoteAcknowledgement(result, refusal);
            case NewOrderDecoder.TEMPLATE_ID, NewSpecialOrderDecoder.TEMPLATE_ID, NewOrderListDecoder.TEMPLATE_ID,
                CancelReplaceDecoder.TEMPLATE_ID -> refusal == null ? null : rejectedByEngine(result, refusal, timeNs);
            case CancelOrderDecoder.TEMPLATE_ID, AmendOrderDecoder.TEMPLATE_ID, AmendSpecialOrderDecoder.TEMPLATE_ID ->
                refusal == null ? pendingCancel(result, timeNs)
                    : cancelReject(result, result.template() == CancelOrderDecoder.TEMPLATE_ID, refusal, timeNs);
            default -> null;
        };
    }

    /** Returns null unless the command is a pending cancel. Only an order's first cancel gets Pending Cancel. */
    private Report pendingCancel(final CommandResult result, final long timeNs) {
        final Memo memo = result.memo();
        final Order order = result.order();
        return switch (result.pending()) {
            case NO -> null;
            case FIRST -> new Report('8', true,
                order(order, memo, memo.get(Memo.CL_ORD_ID), Long.toString(result.id()), '6', timeNs)
                    .add(Tags.ORIG_CL_ORD_ID, original(order, order.terms().name(), memo)));
            case AGAIN -> new Report('9', true, cancelReject(memo, order, OrderReport.name(order), true, timeNs)
                .add(Tags.CXL_REJ_REASON, ALREADY_PENDING).add(Tags.TEXT, "an earlier cancel is pending"));
        };
    }

    /** Rejects the pending cancel of an order that has closed for another reason. */
    Report failedCancel(final Order order, final long timeNs) {
        return new Report('9', true,
            cancelReject(PendingCancel.request(order), order, OrderReport.name(order), true, timeNs)
                .add(Tags.CXL_REJ_REASON, 0).add(Tags.TEXT, Reason.UNKNOWN_ORDER.name()));
    }

    /** A Remark stands for a status request, a request that the gateway refused, or the end of a mass request. */
    private Report remark(final CommandResult result, final long timeNs) {
        final Memo memo = result.memo();
        final String type = String.valueOf(memo.get(Memo.MSG_TYPE));
        final long code = memo.number(Tags.ORD_REJ_REASON);
        final RequestRefusal refusal = new RequestRefusal(code > 0 && code <= UNKNOWN_ACCOUNT ? (int) code : OTHER,
            Objects.requireNonNullElse(memo.get(Memo.TEXT), "refused"));
        return switch (type) {
            case "D" ->
                rejected(result, memo, exchange.orderCache(result.session()).order(memo.get(Memo.CL_ORD_ID)), refusal,
                    timeNs);
            case "F", "G" -> cancelReject(result, "F".equals(type), refusal, timeNs);
            case "q" -> MassReports.massCancel(
                result, memo.number(Memo.CANCELLED), memo.get(Memo.CANCELLED) == null ? refusal : null, timeNs);
            case "i", "Z" -> MassReports.quoteAcknowledgement(result, code == 0 ? null : refusal);
            case "a" -> ProtectionMessages.response(exchange, result, code == 0 ? null : refusal);
            case "H" -> code == 0 ? status(exchange.orderCache(result.session()), memo, timeNs)
                : statusReject(memo, code == UNKNOWN_SYMBOL ? 2 : 0, refusal.getMessage());
            default -> null;
        };
    }

    private Report status(final SessionOrderCache orderCache, final Memo memo, final long timeNs) {
        final long id = memo.number(Memo.ORDER_ID);
        final String name = memo.get(Memo.CL_ORD_ID);
        final Order order = orderCache.named(id, name);
        final Body body;
        if (orderCache.contradicts(id, name)) {
            return statusReject(memo, 0, "OrderID (37) and ClOrdID (11) name different orders");
        } else if (order != null) {
            body = status(orderCache, order, memo, timeNs);
        } else if (id == 0 && memo.get(MASS_STATUS_REQ_ID) != null) {
            body = noOrder(memo, 0, 'I', timeNs).add(Tags.TEXT, "no live order matches");
        } else if (orderCache.hasForgotten()) {
            return statusReject(memo, 0, FORGOTTEN);
        } else {
            body = noOrder(memo, 0, 'I', timeNs).add(Tags.ORD_REJ_REASON, UNKNOWN_ORDER)
                .add(Tags.TEXT, Reason.UNKNOWN_ORDER.name());
        }
        return new Report('8', false,
            MassReports.addStatusFields(body, memo).add(Tags.ORD_STATUS_REQ_ID, memo.get(Tags.ORD_STATUS_REQ_ID)));
    }

    /** ClOrdID is the newer and OrigClOrdID the older of the order's name and the one in the request. */
    private Body status(final SessionOrderCache orderCache, final Order order, final Memo memo, final long timeNs) {
        final String asked = memo.get(Memo.CL_ORD_ID);
        final String own = spelled(OrderReport.name(order), asked);
        final String other = order.equals(orderCache.named(0, asked)) && !own.equals(asked) ? asked : null;
        final boolean isOfCancel = other != null && orderCache.order(other) == null
            && (order.ended() == EndReason.REQUESTED || OrderReport.status(order) == '6');
        return order(order, memo, isOfCancel ? other : own, "0", 'I', timeNs)
            .add(Tags.ORIG_CL_ORD_ID, isOfCancel ? own : other);
    }

    /** An order from a snapshot has only the digest of a long name, for which a request supplies the text. */
    private static String spelled(final String name, final String asked) {
        return asked != null && (asked.equals(name) || ClientIds.of(asked).equals(ClientIds.of(name))) ? asked : name;
    }

    /** An ExecutionReport would have to state an OrdStatus, which is not known. */
    private static Report statusReject(final Memo memo, final int code, final String text) {
        final String id = Stream.of(MASS_STATUS_REQ_ID, Memo.CL_ORD_ID, Memo.ORDER_ID).map(memo::get)
            .filter(Objects::nonNull).findFirst().orElse(null);
        return new Report('j', false, routed(memo, null)
            .add(Tags.REF_MSG_TYPE, memo.get(MASS_STATUS_REQ_ID) == null ? "H" : "AF")
            .add(BUSINESS_REJECT_REF_ID, id).add(Tags.BUSINESS_REJECT_REASON, code).add(Tags.TEXT, text));
    }

    private Report rejectedByEngine(final CommandResult result, final RequestRefusal refusal, final long timeNs) {
        final Memo memo = result.memo();
        final SessionOrderCache orderCache = exchange.orderCache(result.session());
        final boolean isDuplicate = refusal.code() == DUPLICATE;
        if (isDuplicate && memo.get(Tags.POSS_RESEND) != null) {
            return result.order() == null || orderCache.order(result.name()) != null ? status(orderCache, memo, timeNs)
                : new Report('8', false, order(result.order(), memo, null, "0", 'I', timeNs));
        }
        final Symbol symbol = exchange.symbols().of(result.instrument());
        final CommandResult.Entry entry = result.entry();
        final Memo request = new Memo().add(Memo.CL_ORD_ID, result.name()).add(Memo.SYMBOL, symbol.name())
            .add(Memo.SIDE, String.valueOf(OrderReport.side(entry.side())))
            .add(Tags.ORDER_QTY, symbol.quantity().format(entry.quantity()))
            .add(Tags.ACCOUNT, OrderReport.account(entry.account())).add(Memo.ROUTING, memo.get(Memo.ROUTING))
            .add(Memo.PARTIES, memo.get(Memo.PARTIES));
        final Order named = orderCache.order(result.name());
        final boolean isSingle = result.template() != NewOrderListDecoder.TEMPLATE_ID;
        final Order existing = named == null ? isDuplicate && isSingle ? result.order() : null
            : isDuplicate || named.isLive() ? named : null;
        return rejected(result, request, existing, refusal, timeNs);
    }

    /** If an existing order has the ClOrdID, the report shows that order's state, which the rejection leaves alone. */
    private Report rejected(
        final CommandResult result, final Memo request, final Order existing, final RequestRefusal refusal,
        final long timeNs) {
        final Body body = existing == null ? noOrder(request, result.id(), '8', timeNs)
            : order(existing, request, request.get(Memo.CL_ORD_ID), Long.toString(result.id()), '8', timeNs);
        return new Report(
            '8', true, body.add(Tags.ORD_REJ_REASON, refusal.code()).add(Tags.TEXT, refusal.getMessage()));
    }

    private static Body noOrder(final Memo request, final long executionId, final char execType, final long timeNs) {
        final String side = String.valueOf(request.get(Memo.SIDE));
        final String quantity = String.valueOf(request.get(Tags.ORDER_QTY));
        return Parties.addTo(routed(request, null).add(Tags.ORDER_ID, NO_ORDER)
            .add(Tags.CL_ORD_ID, request.get(Memo.CL_ORD_ID)).add(Tags.EXEC_ID, executionId)
            .add(Tags.EXEC_TYPE, execType).add(Tags.ORD_STATUS, '8')
            .add(Tags.SYMBOL, Objects.requireNonNullElse(request.get(Memo.SYMBOL), "[N/A]"))
            .add(Tags.SIDE, side.matches("[1-9A-G]") ? side : "7").add(Tags.LEAVES_QTY, 0).add(Tags.CUM_QTY, 0)
            .add(Tags.AVG_PX, 0).timeNs(Tags.TRANSACT_TIME, timeNs)
            .add(Tags.ORDER_QTY, quantity.matches("\\d{1,20}(\\.\\d{1,20})?") ? quantity : null)
            .add(Tags.ACCOUNT, request.get(Tags.ACCOUNT)), request.get(Memo.PARTIES));
    }

    /** OrigClOrdID is the order's last accepted ClOrdID, whichever the request used. */
    private static Body cancelReject(
        final Memo memo, final Order order, final String named, final boolean isCancel, final long timeNs) {
        return routed(memo, order).add(Tags.ORDER_ID, order == null ? NO_ORDER : Long.toString(order.id()))
            .add(Tags.CL_ORD_ID, Objects.requireNonNullElse(memo.get(Memo.CL_ORD_ID), named))
            .add(Tags.ORIG_CL_ORD_ID, order != null ? spelled(OrderReport.name(order), memo.get(Memo.ORIG_CL_ORD_ID))
                : Objects.requireNonNullElse(memo.get(Memo.ORIG_CL_ORD_ID), named))
            .add(Tags.ORD_STATUS, order == null ? '8' : OrderReport.status(order))
            .add(Tags.ACCOUNT, order == null ? null : OrderReport.account(order.terms().instructions().account()))
            .timeNs(Tags.TRANSACT_TIME, timeNs).add(Tags.CXL_REJ_RESPONSE_TO, isCancel ? '1' : '2');
    }

    private Report cancelReject(
        final CommandResult result, final boolean isCancel, final RequestRefusal refusal, final long timeNs) {
        final Order order = result.order();
        final Body body =
            cancelReject(result.memo(), order, result.name().isEmpty() ? NO_ORDER : result.name(), isCancel, timeNs);
        if (refusal.code() != UNKNOWN_ORDER) {
            body.add(Tags.CXL_REJ_REASON, refusal.code() == DUPLICATE ? DUPLICATE : OTHER)
                .add(Tags.TEXT, refusal.getMessage());
        } else if (order == null && exchange.orderCache(result.session()).hasForgotten()) {
            body.add(Tags.CXL_REJ_REASON, OTHER).add(Tags.TEXT, FORGOTTEN);
        } else {
            final boolean isTooLate = order != null && !order.isLive();
            body.add(Tags.CXL_REJ_REASON, isTooLate ? 0 : 1).add(Tags.TEXT, Reason.UNKNOWN_ORDER.name());
        }
        return new Report('9', true, body);
    }
}
