package io.everbook.gateway.fix;

import io.everbook.api.Command;
import io.everbook.api.MassCancel;
import io.everbook.api.Remark;
import io.everbook.gateway.state.ClientIds;
import io.everbook.gateway.state.CommandResult;
import io.everbook.gateway.state.Decision;
import io.everbook.gateway.state.ExchangeView;
import io.everbook.gateway.state.Memo;
import io.everbook.gateway.state.Order;
import io.everbook.gateway.state.SessionOrderCache;
import io.everbook.gateway.transport.RequestMetrics;
import io.everbook.gateway.upstream.RequestCallback;
import io.everbook.protocol.Reason;
import io.everbook.protocol.Side;
import quickfix.FieldException;
import quickfix.FieldNotFound;
import quickfix.Message;
import quickfix.UnsupportedMessageType;
import quickfix.field.SessionRejectReason;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.IntStream;

import static io.everbook.gateway.fix.OrderTags.LAST_RPT_REQUESTED;
import static io.everbook.gateway.fix.OrderTags.MASS_STATUS_REQ_ID;
import static io.everbook.gateway.fix.OrderTags.MASS_STATUS_REQ_TYPE;
import static io.everbook.gateway.fix.OrderTags.QUOTE_CANCEL_TYPE;
import static io.everbook.gateway.fix.OrderTags.QUOTE_ID;
import static io.everbook.gateway.fix.OrderTags.QUOTE_RESPONSE_LEVEL;
import static io.everbook.gateway.fix.OrderTags.TOT_NUM_REPORTS;
import static io.everbook.gateway.fix.ProtectionMessages.QUOTE_STATUS_REQ_ID;
import static io.everbook.gateway.fix.RequestRefusal.UNSUPPORTED;
import static io.everbook.gateway.fix.RequestRefusal.require;

/**
 * One application message of a trading session, as a step of its {@link RequestQueue}. Only its last command carries
 * the message's sequence number. If the gateway dies before that command is decided, the next gateway asks the customer
 * for the message again, so a mass cancel is never left half done.
 */
final class OrderRequest implements BooleanSupplier, RequestCallback {
    private static final char MASS_STATUS = 'A' << 8 | 'F';
    private static final int STATUS_WINDOW = 256;
    /** The room for a memo in a Remark, less the ticket and the tag of one field. */
    private static final int REMARK_ROOM = 420;
    private static final int ECHO_MAX = 64;

    private final ExchangeView exchange;
    private final SessionOrderCache orderCache;
    private final RequestQueue queue;
    private final char type;
    private final Message message;
    private final RequestFields fields;
    private final Memo memo;
    private final FixRequestMetrics metrics;
    private final long receivedNs = System.nanoTime();
    private RequestRefusal refusal;
    private Deque<Command<?>> cancels;
    private boolean isCancelling;
    private long[] statusIds;
    private int statusesSent;

    /** The memo has the message's sequence number and its {@link #memoType}. */
    OrderRequest(
        final ExchangeView exchange, final int session, final RequestQueue queue, final char type,
        final Message message, final Memo memo, final FixRequestMetrics metrics)
        throws FieldNotFound, UnsupportedMessageType {
        this.metrics = metrics;
        this.exchange = exchange;
        this.queue = queue;
        this.type = type;
        this.message = message;
        this.memo = memo;
        orderCache = exchange.orderCache(session);
        fields = new RequestFields(exchange.symbols(), message);
        switch (type) {
            case 'D' -> memo.add(Memo.CL_ORD_ID, name(Tags.CL_ORD_ID)).add(Tags.POSS_RESEND, isResent() ? "Y" : null);
            case 'F', 'G' ->
                memo.add(Memo.CL_ORD_ID, name(Tags.CL_ORD_ID)).add(Memo.ORIG_CL_ORD_ID, name(Tags.ORIG_CL_ORD_ID));
            case 'H' -> copy(memo, Tags.ORD_STATUS_REQ_ID).add(Memo.CL_ORD_ID,
                fields.has(Tags.ORDER_ID) && !fields.has(Tags.CL_ORD_ID) ? null : name(Tags.CL_ORD_ID));
            case 'q' -> copy(memo, Tags.MASS_CANCEL_REQUEST_TYPE).add(Memo.CL_ORD_ID, name(Tags.CL_ORD_ID));
            case 'i', 'Z' -> copy(copy(memo, QUOTE_CANCEL_TYPE), QUOTE_RESPONSE_LEVEL)
                .add(Memo.QUOTE_ID, name(QUOTE_ID));
            case MASS_STATUS -> copy(memo, MASS_STATUS_REQ_ID);
            case ProtectionMessages.REQUEST -> {
                if (!ProtectionMessages.areAvailable(exchange)) {
                    throw new UnsupportedMessageType();
                }
                memo.add(QUOTE_STATUS_REQ_ID, fields.has(QUOTE_STATUS_REQ_ID) ? name(QUOTE_STATUS_REQ_ID) : null);
            }
            default -> throw new UnsupportedMessageType();
        }
        memo.add(Memo.ROUTING, Parties.packRouting(message));
        refusal = isTrading() ? RequestTerms.refusal(exchange, message, type == 'i') : null;
    }

    /** A mass status is journaled as single status requests, so that each record gives exactly one message. */
    static char memoType(final char type) {
        return type == MASS_STATUS ? 'H' : type;
    }

    /** Rejects an order, a replace or a quote as stale, with this Text. Other requests add no risk and proceed. */
    void refuseIfTrading(final String text) {
        if (refusal == null && isTrading()) {
            refusal = new RequestRefusal(RequestRefusal.STALE, text);
        }
    }

    private boolean isTrading() {
        return "DGi".indexOf(type) >= 0;
    }

    @Override
    public boolean getAsBoolean() {
        try {
            return refusal == null ? proceed() : refuse(refusal);
        } catch (final RequestRefusal ex) {
            return refuse(ex);
        }
    }

    @Override
    public void onDecided(final Decision decision) {
        final Reason reason = decision.result().reason();
        metrics.record(type, receivedNs, refusal != null ? refusal.label() : reason == Reason.NONE ? null : reason);
    }

    @Override
    public void onFailed(final String reason, final boolean isInDoubt) {
        metrics.record(
            type, receivedNs, isInDoubt ? RequestMetrics.Failure.IN_DOUBT : RequestMetrics.Failure.UNAVAILABLE);
    }

    private boolean proceed() {
        return switch (type) {
            case 'D' -> enter();
            case 'F', 'G' -> !queue.isAnyUndecided(keys()) && change();
            case 'q' -> cancelAll(this::massCancel)
                && remark(memo.add(Memo.CANCELLED, orderCache.massCancelled()).add(Memo.TEXT, "completed"));
            case 'i' -> quote();
            case ProtectionMessages.REQUEST -> protect();
            case 'Z' -> queue.undecided() == 0
                && cancelAll(() -> new QuoteRequest(exchange.symbols(), message).cancels(orderCache)) && remark(memo);
            case MASS_STATUS -> (statusIds != null || queue.undecided() == 0) && massStatus();
            default -> remark(memo);
        };
    }

    private boolean enter() {
        require(!isResent() || orderCache.order(fields.text(Tags.CL_ORD_ID)) != null
            || !orderCache.mayHaveForgotten(fields.timeNs(Tags.TRANSACT_TIME)), RequestRefusal.STALE,
            "this resent order is too old to be checked for a duplicate; the original may have traded");
        return submit(new NewOrderRequest(exchange.symbols(), message).command());
    }

    private boolean change() {
        final ChangeRequest request = new ChangeRequest(exchange.symbols(), orderCache, message);
        return submit(type == 'F' ? request.cancel() : request.replace());
    }

    private boolean submit(final Command<?> command) {
        queue.finish(command, memo.add(Memo.PARTIES, type == 'F' ? null : Parties.packParties(fields)), keys(), this);
        return true;
    }

    /** A MassQuote leaves room for only the shortest memo. */
    private boolean quote() {
        final Memo brief = new Memo();
        IntStream.of(Memo.MSG_TYPE, Outboxes.NEXT_INCOMING, Memo.QUOTE_ID, QUOTE_RESPONSE_LEVEL)
            .forEach(tag -> brief.add(tag, memo.get(tag)));
        queue.finish(new QuoteRequest(exchange.symbols(), message).quotes(), brief, List.of(), this);
        return true;
    }

    private boolean protect() {
        queue.finish(ProtectionMessages.command(fields, memo), memo, List.of(), this);
        return true;
    }

    private List<Command<?>> massCancel() {
        return List.of(new MassCancel().instrument(scope(Tags.MASS_CANCEL_REQUEST_TYPE, "MassCancelRequestType"))
            .side(fields.has(Tags.SIDE) ? fields.side() : null));
    }

    /** The instrument of a mass request; 0 for all. */
    private int scope(final int tag, final String name) {
        require(fields.text(tag).matches("[17]"), UNSUPPORTED, name + " (" + tag + ") must be 1 or 7");
        return fields.letter(tag) == '1' ? fields.symbol().id() : 0;
    }

    /** Repeats each command until no matching order remains. Returns true when all are done. */
    private boolean cancelAll(final Supplier<List<Command<?>>> commands) {
        if (cancels == null) {
            cancels = new ArrayDeque<>(commands.get());
        }
        if (!isCancelling && !cancels.isEmpty()) {
            // An earlier part must not wait, because the orders of the later parts could trade meanwhile.
            final Predicate<Order> awaited = cancels.size() > 1 ? null
                : type == 'Z' ? new QuoteRequest(exchange.symbols(), message).cancelled() : this::isOnSide;
            isCancelling = true;
            final String request = memo.get(Outboxes.NEXT_INCOMING) + ' ' + fields.text(Tags.CL_ORD_ID);
            queue.submit(cancels.getFirst(), new Memo().add(Memo.PART_OF, request), List.of(), awaited,
                decision -> onCancelled(decision.result()));
        }
        return cancels.isEmpty();
    }

    private boolean isOnSide(final Order order) {
        return !fields.has(Tags.SIDE) || order.terms().side() == fields.side();
    }

    private void onCancelled(final CommandResult result) {
        isCancelling = false;
        if (result.reason() == Reason.NONE && result.remaining() == 0) {
            cancels.removeFirst();
        } else if (result.reason() != Reason.NONE && result.reason() != Reason.BUSY) {
            refusal = new RequestRefusal(result.reason());
        }
    }

    private boolean massStatus() {
        if (statusIds == null) {
            final int instrument = scope(MASS_STATUS_REQ_TYPE, "MassStatusReqType");
            final int account = fields.account();
            final Side side = fields.has(Tags.SIDE) ? fields.side() : null;
            statusIds = orderCache.liveOrders().stream()
                .filter(order -> instrument == 0 || order.symbol().id() == instrument)
                .filter(order -> account == 0 || order.terms().instructions().account() == account)
                .filter(order -> side == null || order.terms().side() == side).mapToLong(Order::id).toArray();
        }
        while (statusesSent < statusIds.length - 1) {
            if (queue.undecided() >= STATUS_WINDOW) {
                return false;
            }
            queue.submit(new Remark(), nextStatus(copy(new Memo().add(Memo.MSG_TYPE, "H"), MASS_STATUS_REQ_ID)
                .add(Memo.ROUTING, memo.get(Memo.ROUTING))), List.of(), decision -> { });
        }
        return remark(nextStatus(memo).add(LAST_RPT_REQUESTED, 1));
    }

    private Memo nextStatus(final Memo to) {
        return to.add(TOT_NUM_REPORTS, statusIds.length)
            .add(Memo.ORDER_ID, statusIds.length == 0 ? 0 : statusIds[statusesSent++]);
    }

    private boolean refuse(final RequestRefusal reason) {
        refusal = reason;
        return remark(memo.add(Tags.ORD_REJ_REASON, reason.code()).add(Memo.TEXT, reason.getMessage()));
    }

    /** Ends the request with a record that changes nothing, and that holds the fields which the response repeats. */
    private boolean remark(final Memo last) {
        if (fields.orderId() != 0) {
            last.add(Memo.ORDER_ID, fields.orderId());
        }
        for (final int tag : new int[] {Tags.SIDE, Tags.SYMBOL, Tags.ORDER_QTY, Tags.ACCOUNT}) {
            addIfRoom(last, tag, fields.text(tag).substring(0, Math.min(fields.text(tag).length(), ECHO_MAX)));
        }
        addIfRoom(last, Memo.PARTIES, Parties.packParties(fields));
        queue.finish(new Remark(), last, keys(), this);
        return true;
    }

    private static void addIfRoom(final Memo to, final int tag, final String value) {
        if (value != null && to.bytes().length + value.length() <= REMARK_ROOM) {
            to.add(tag, value);
        }
    }

    /** The names and the id by which a later cancel or replace could depend on this request. */
    private List<?> keys() {
        if (type != 'F' && type != 'G') {
            return type == 'D' ? List.of(fields.text(Tags.CL_ORD_ID)) : List.of();
        }
        final String original = fields.text(Tags.ORIG_CL_ORD_ID);
        final Order order = orderCache.named(fields.orderId(), original);
        return List.of(fields.text(Tags.CL_ORD_ID), original, order == null ? original : order.id());
    }

    private boolean isResent() {
        return "Y".equals(message.getHeader().getOptionalString(Tags.POSS_RESEND).orElse(""));
    }

    private Memo copy(final Memo to, final int tag) {
        return to.add(tag, fields.text(tag));
    }

    private String name(final int tag) throws FieldNotFound {
        final String name = message.getString(tag);
        if (!ClientIds.isName(name)) {
            throw new FieldException(SessionRejectReason.VALUE_IS_INCORRECT, "an id must have " + ClientIds.FORM, tag);
        }
        return name;
    }
}
