package io.everbook.feed;

import io.everbook.orders.OrderChange;
import io.everbook.orders.OrderTracker;
import io.everbook.protocol.CancelReplaceDecoder;
import io.everbook.protocol.ChangeAccountDecoder;
import io.everbook.protocol.ChangeInstrumentDecoder;
import io.everbook.protocol.ChangeInstrumentStateDecoder;
import io.everbook.protocol.ChangeInstrumentTermsDecoder;
import io.everbook.protocol.ClientOrderIdDecoder;
import io.everbook.protocol.CommandRejectedDecoder;
import io.everbook.protocol.EndReason;
import io.everbook.protocol.EventHeaderDecoder;
import io.everbook.protocol.ExecType;
import io.everbook.protocol.ExecutionReportDecoder;
import io.everbook.protocol.ExecutionReportEncoder;
import io.everbook.protocol.FillSettledDecoder;
import io.everbook.protocol.Liquidity;
import io.everbook.protocol.MassCancelDecoder;
import io.everbook.protocol.MessageHeaderEncoder;
import io.everbook.protocol.NewOrderDecoder;
import io.everbook.protocol.NewOrderListDecoder;
import io.everbook.protocol.NewSpecialOrderDecoder;
import io.everbook.protocol.Reason;
import io.everbook.protocol.RemoveInstrumentDecoder;
import io.everbook.protocol.ReportedOrderEncoder;
import io.everbook.protocol.Side;
import io.everbook.protocol.TradeBustedDecoder;
import org.agrona.BufferUtil;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Encodes order events and rejects as execution reports. Other events produce no report, and neither do
 * OrderInstructions and OrderDisplayed, which only add details.
 */
final class ExecutionReports extends OrderTracker {
    private static final int REPORT_LENGTH =
        MessageHeaderEncoder.ENCODED_LENGTH + ExecutionReportEncoder.BLOCK_LENGTH;
    static final int LENGTH =
        REPORT_LENGTH + MessageHeaderEncoder.ENCODED_LENGTH + ReportedOrderEncoder.BLOCK_LENGTH;

    private static final long NO_PRICE = ExecutionReportEncoder.priceNullValue();
    private static final int ANY = 0;
    private static final int NONE = -1;

    private final UnsafeBuffer buffer = new UnsafeBuffer(BufferUtil.allocateDirectAligned(LENGTH, 64));
    private final MessageHeaderEncoder messageHeader = new MessageHeaderEncoder();
    private final ExecutionReportEncoder report = new ExecutionReportEncoder();
    private final ExecutionReportDecoder encoded = new ExecutionReportDecoder();
    private final ReportedOrderEncoder order = new ReportedOrderEncoder();
    private final OwnerDirectory owners;
    private long previousExecutionId;
    private int initiator;
    private int commandTemplate;
    private Side commandSide;
    private int account;
    private int holder;
    private int tradedInstrument;
    private boolean isPresent;

    ExecutionReports(final OwnerDirectory owners) {
        this.owners = owners;
    }

    /** Supplies the facts that a record's events lack: the command's session, template and side. */
    void beginRecord(final int newInitiator, final int newCommandTemplate, final Side newCommandSide) {
        initiator = newInitiator;
        commandTemplate = newCommandTemplate;
        commandSide = newCommandSide;
    }

    void begin(final long newPreviousExecutionId) {
        previousExecutionId = newPreviousExecutionId;
        isPresent = false;
    }

    /** Whether the event since {@link #begin} left a report. */
    boolean isPresent() {
        return isPresent;
    }

    /** The account that the report names. */
    int account() {
        return account;
    }

    /** The participant for which an extension requested the report's order, or 0. */
    int holder() {
        return holder;
    }

    /** Replaces the values on which the decoder of an older subscriber would throw. */
    void useOlderValues() {
        encoded.wrap(buffer, report.offset(), report.sbeBlockLength(), report.sbeSchemaVersion());
        if (encoded.liquidity() == Liquidity.OFF_BOOK) {
            report.liquidity(Liquidity.NULL_VAL);
        }
        if (encoded.endReasonRaw() >= EndReason.LIQUIDATION.value()) {
            report.endReason(EndReason.NULL_VAL);
        }
        if (encoded.reasonRaw() >= Reason.NO_SPACE.value()) {
            report.reason(Reason.NULL_VAL);
        }
    }

    DirectBuffer buffer() {
        return buffer;
    }

    @Override
    protected void onChange(final OrderChange change) {
        final EndReason endReason = EndReason.get(change.endReasonRaw());
        start(change.kind(), change.header(), change.clientOrderId(), change.instrument(), change.orderId())
            .commandNumber(change.commandNumber())
            .tradeId(change.tradeId())
            .price(change.price())
            .quantity(change.quantityOr(ExecutionReportEncoder.quantityNullValue()))
            .leavesQuantity(change.leavesOr(0))
            .executedQuantity(change.executedOr(0))
            .lastPrice(change.lastPrice())
            .lastQuantity(change.lastQuantity())
            .side(change.side())
            .liquidity(change.liquidity())
            .endReason(endReason);
        if (change.kind() == ExecType.TRADE) {
            tradedInstrument = change.instrument();
            report.initiator(0);
        } else if (change.kind() == ExecType.AMENDED) {
            report.initiator(change.commandNumber() == 0 ? 0 : initiator);
        } else if (endReason != EndReason.NULL_VAL) {
            report.initiator(initiator(endReason, change.header().session()));
        }
    }

    @Override
    protected void onUnchanged(final OrderChange change) {
        onChange(change);
    }

    /** This event follows its fill, in the same instrument. */
    @Override
    public void onFillSettled(final FillSettledDecoder event) {
        start(ExecType.SETTLED, event.header(), null, tradedInstrument, event.orderId())
            .tradeId(event.tradeId())
            .initiator(0)
            .fee(event.fee())
            .asset(event.asset())
            .account(event.account());
    }

    /** The operator's copy of the event names no order and produces no report. */
    @Override
    public void onTradeBusted(final TradeBustedDecoder event) {
        if (event.orderId() != 0) {
            final boolean corrected = event.correctedPrice() != NO_PRICE;
            start(corrected ? ExecType.CORRECTED : ExecType.BUSTED, event.header(), null, event.instrument(),
                event.orderId())
                .tradeId(event.tradeId())
                .lastPrice(corrected ? event.correctedPrice() : event.price())
                .lastQuantity(event.quantity())
                .initiator(initiator)
                .side(event.side());
        }
    }

    @Override
    public void onCommandRejected(final CommandRejectedDecoder event) {
        start(ExecType.REJECTED, event.header(), event.clientOrderId(), event.instrument(), event.orderId())
            .commandNumber(event.commandNumber())
            .reason(event.reason())
            .commandTemplate(event.commandTemplate());
        if (event.orderId() == 0 && entersOrder(event.commandTemplate())) {
            order.leavesQuantity(0).executedQuantity(0).side(commandSide);
        }
    }

    private static boolean entersOrder(final int template) {
        return template == NewOrderDecoder.TEMPLATE_ID || template == NewSpecialOrderDecoder.TEMPLATE_ID
            || template == NewOrderListDecoder.TEMPLATE_ID || template == CancelReplaceDecoder.TEMPLATE_ID;
    }

    /** Returns the session whose command closed an order, or 0 if a timer or another trader's command did. */
    private int initiator(final EndReason reason, final int owner) {
        if (reason == EndReason.REQUESTED) {
            // A pending cancel takes effect in a later record.
            return owner;
        }
        final int endedBy = switch (reason) {
            case MASS_CANCEL -> MassCancelDecoder.TEMPLATE_ID;
            case KILL_SWITCH -> ChangeAccountDecoder.TEMPLATE_ID;
            case INSTRUMENT_CHANGED -> commandTemplate == ChangeInstrumentTermsDecoder.TEMPLATE_ID
                ? commandTemplate : ChangeInstrumentDecoder.TEMPLATE_ID;
            case INSTRUMENT_REMOVED -> RemoveInstrumentDecoder.TEMPLATE_ID;
            case DAY_END, AUCTION_REMAINDER -> ChangeInstrumentStateDecoder.TEMPLATE_ID;
            case GOOD_TILL_DATE, DISCONNECTED, DEAD_MANS_SWITCH, WOULD_NOT_REDUCE, NO_REFERENCE, LIQUIDATION,
                EXTENSION -> NONE;
            default -> ANY;
        };
        return endedBy == commandTemplate || endedBy == ANY && initiator == owner && holder == 0 ? initiator : 0;
    }

    private ExecutionReportEncoder start(
        final ExecType type,
        final EventHeaderDecoder header,
        final ClientOrderIdDecoder clientOrderId,
        final int instrument,
        final long orderId) {
        isPresent = true;
        account = orderId == 0 ? 0 : owners.account(orderId);
        holder = header.session() == OwnerDirectory.OPERATOR_SESSION ? owners.holder(orderId) : 0;
        buffer.setMemory(0, LENGTH, (byte) 0);
        report.wrapAndApplyHeader(buffer, 0, messageHeader)
            .executionId(header.executionId())
            .previousExecutionId(previousExecutionId)
            .sequence(header.sequence())
            .timeNs(header.timeNs())
            .eventNumber(header.eventNumber())
            .orderId(orderId)
            .price(NO_PRICE)
            .quantity(ExecutionReportEncoder.quantityNullValue())
            .lastPrice(NO_PRICE)
            .instrument(instrument)
            .session(header.session())
            .participant(holder != 0 ? holder : owners.participant(header.session()))
            .initiator(initiator == header.session() && holder == 0 ? initiator : 0)
            .execType(type)
            .side(Side.NULL_VAL)
            .liquidity(Liquidity.NULL_VAL)
            .endReason(EndReason.NULL_VAL)
            .reason(Reason.NONE)
            .account(account);
        if (clientOrderId != null) {
            report.clientOrderId().high(clientOrderId.high()).low(clientOrderId.low());
        }
        order.wrapAndApplyHeader(buffer, REPORT_LENGTH, messageHeader)
            .leavesQuantity(owners.leaves(orderId, header.sequence()))
            .executedQuantity(owners.executed(orderId, header.sequence()))
            .side(owners.side(orderId));
        return report;
    }
}
