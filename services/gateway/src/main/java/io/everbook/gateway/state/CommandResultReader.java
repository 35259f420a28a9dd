package io.everbook.gateway.state;

import io.everbook.api.ClientOrderId;
import io.everbook.api.EventListener;
import io.everbook.api.JournalRecord;
import io.everbook.protocol.CancelFailedDecoder;
import io.everbook.protocol.CancelOrderDecoder;
import io.everbook.protocol.CancelReplaceDecoder;
import io.everbook.protocol.CommandAcceptedDecoder;
import io.everbook.protocol.CommandHeaderDecoder;
import io.everbook.protocol.CommandRejectedDecoder;
import io.everbook.protocol.EndReason;
import io.everbook.protocol.MassCancelDecoder;
import io.everbook.protocol.MassCancelledDecoder;
import io.everbook.protocol.MassQuoteAcceptedDecoder;
import io.everbook.protocol.MatchingResumedDecoder;
import io.everbook.protocol.MessageHeaderDecoder;
import io.everbook.protocol.NewOrderDecoder;
import io.everbook.protocol.NewOrderListDecoder;
import io.everbook.protocol.NewSpecialOrderDecoder;
import io.everbook.protocol.OrderCancelledDecoder;
import io.everbook.protocol.OrderLegDecoder;
import io.everbook.protocol.OrderRepeatedDecoder;
import io.everbook.protocol.Reason;
import io.everbook.protocol.Side;

import java.util.Objects;
import java.util.UUID;

import static java.nio.ByteOrder.LITTLE_ENDIAN;

/** Extracts the {@link CommandResult} from the events of a record. It is used only by the gateway's thread. */
final class CommandResultReader implements EventListener {
    private static final int BLOCK = MessageHeaderDecoder.ENCODED_LENGTH;

    private final MessageHeaderDecoder message = new MessageHeaderDecoder();
    private final CommandHeaderDecoder command = new CommandHeaderDecoder();
    private final ExchangeView exchange;
    private JournalRecord record;
    private Memo memo;
    private Reason reason;
    private Reason cancelFailure;
    private String name;
    private Order order;
    private int cancelled;
    private int remaining;
    private CommandResult.Pending pending;
    private boolean hasResumed;

    CommandResultReader(final ExchangeView exchange) {
        this.exchange = exchange;
    }

    void begin(final JournalRecord next, final Memo ofCommand) {
        record = next;
        memo = ofCommand;
        reason = Reason.NONE;
        cancelFailure = Reason.NONE;
        name = "";
        order = null;
        cancelled = 0;
        remaining = 0;
        pending = CommandResult.Pending.NO;
        hasResumed = false;
    }

    /** Builds the result. The record must have a terminal event, which implies that its command's headers are valid. */
    CommandResult end(final long executionId, final long eventsBefore) {
        command.wrap(record.buffer(), record.commandOffset() + BLOCK);
        followRequest(exchange.orderCache(command.session()));
        return new CommandResult(executionId, command.session(), template(), command.sendTimeNs(), memo, eventsBefore,
            reason, name, command.instrument(), entry(), order, cancelled, remaining, cancelFailure, pending);
    }

    /** Keeps what later FIX requests need to know of this one. */
    private void followRequest(final SessionOrderCache orderCache) {
        final String type = memo.get(Memo.MSG_TYPE);
        if ("F".equals(type) || "G".equals(type)) {
            if (order == null) {
                order = orderCache.named(memo.number(Memo.ORDER_ID), memo.get(Memo.ORIG_CL_ORD_ID));
            }
            orderCache.requested(memo.get(Memo.CL_ORD_ID), order);
        } else if ("q".equals(type)) {
            orderCache.massCancelled("", 0);
        } else if (template() == MassCancelDecoder.TEMPLATE_ID && memo.get(Memo.PART_OF) != null) {
            orderCache.massCancelled(memo.get(Memo.PART_OF), cancelled);
        }
    }

    @Override
    public void onOrderRepeated(final OrderRepeatedDecoder event) {
        final int session = event.header().session();
        order = exchange.orderCache(session).order(event.orderId());
        if (order == null) {
            order = Executions.unknown(event.orderId(), session, exchange.symbols().of(event.instrument()),
                memo.nameOf(ClientOrderId.uuid(event.clientOrderId())), side(), OrderTerms.NONE,
                event.leavesQuantity(), event.executedQuantity());
            order = event.endReason() == EndReason.NULL_VAL ? order : order.end(event.endReason(), 0);
        }
    }

    @Override
    public void onCommandRejected(final CommandRejectedDecoder event) {
        final SessionOrderCache orderCache = exchange.orderCache(event.header().session());
        final String named = memo.get(Memo.ORIG_CL_ORD_ID);
        reason = event.reason();
        name = memo.nameOf(ClientOrderId.uuid(event.clientOrderId()));
        if (order == null) {
            order = event.orderId() != 0 ? orderCache.order(event.orderId())
                : orderCache.order(named == null ? name : named);
        }
    }

    @Override
    public void onCancelFailed(final CancelFailedDecoder event) {
        cancelFailure = event.commandNumber() == 0 ? cancelFailure : event.reason();
    }

    @Override
    public void onCommandAccepted(final CommandAcceptedDecoder event) {
        if (event.commandTemplate() == CancelOrderDecoder.TEMPLATE_ID) {
            onPendingCancel(event.header().session(), new CancelOrderDecoder().wrap(record.buffer(),
                record.commandOffset() + BLOCK, CancelOrderDecoder.BLOCK_LENGTH, CancelOrderDecoder.SCHEMA_VERSION));
        }
    }

    private void onPendingCancel(final int session, final CancelOrderDecoder cancel) {
        final SessionOrderCache orderCache = exchange.orderCache(session);
        final UUID clientId = ClientOrderId.uuid(cancel.clientOrderId());
        order = cancel.orderId() == 0 ? orderCache.order(clientId) : orderCache.order(cancel.orderId());
        pending = CommandResult.Pending.FIRST;
        if (order == null) {
            order = Executions.unknown(cancel.orderId(), session, exchange.symbols().of(cancel.header().instrument()),
                Objects.requireNonNullElse(memo.get(Memo.ORIG_CL_ORD_ID), memo.nameOf(clientId)), Side.NULL_VAL,
                OrderTerms.NONE, 0, 0);
        } else if (PendingCancel.isMarked(order)) {
            pending = CommandResult.Pending.AGAIN;
        } else {
            order = PendingCancel.mark(order, memo);
            orderCache.correct(order);
        }
    }

    @Override
    public void onMatchingResumed(final MatchingResumedDecoder event) {
        hasResumed = true;
    }

    /** MassCancelled does not count the orders that had to wait for paused work. */
    @Override
    public void onOrderCancelled(final OrderCancelledDecoder event) {
        if (hasResumed && event.reason() == EndReason.MASS_CANCEL && event.commandNumber() == 0) {
            exchange.orderCache(event.header().session()).massCancelledLater();
        }
    }

    @Override
    public void onMassCancelled(final MassCancelledDecoder event) {
        cancelled = event.cancelled();
        remaining = event.remaining();
    }

    @Override
    public void onMassQuoteAccepted(final MassQuoteAcceptedDecoder event) {
        remaining = event.unprocessed();
    }

    private CommandResult.Entry entry() {
        return switch (template()) {
            case NewOrderDecoder.TEMPLATE_ID ->
                entry(NewOrderDecoder.quantityEncodingOffset(), NewOrderDecoder.accountEncodingOffset());
            case NewSpecialOrderDecoder.TEMPLATE_ID, CancelReplaceDecoder.TEMPLATE_ID ->
                entry(NewSpecialOrderDecoder.quantityEncodingOffset(), NewSpecialOrderDecoder.accountEncodingOffset());
            default -> new CommandResult.Entry(side(), OrderTerms.NONE, 0);
        };
    }

    /** A rejected command may be truncated. The account comes after the quantity. */
    private CommandResult.Entry entry(final int quantityOffset, final int accountOffset) {
        final int body = record.commandOffset() + BLOCK;
        return BLOCK + accountOffset + Integer.BYTES > record.commandLength()
            ? new CommandResult.Entry(side(), OrderTerms.NONE, 0)
            : new CommandResult.Entry(side(), record.buffer().getLong(body + quantityOffset, LITTLE_ENDIAN),
                record.buffer().getInt(body + accountOffset, LITTLE_ENDIAN));
    }

    private int template() {
        return message.wrap(record.buffer(), record.commandOffset()).templateId();
    }

    private Side side() {
        final int offset = BLOCK + switch (template()) {
            case NewOrderDecoder.TEMPLATE_ID -> NewOrderDecoder.sideEncodingOffset();
            case NewOrderListDecoder.TEMPLATE_ID ->
                NewOrderListDecoder.leg1EncodingOffset() + OrderLegDecoder.sideEncodingOffset();
            default -> NewSpecialOrderDecoder.sideEncodingOffset();
        };
        return offset < record.commandLength()
            && record.buffer().getByte(record.commandOffset() + offset) == Side.SELL.value() ? Side.SELL : Side.BUY;
    }
}
