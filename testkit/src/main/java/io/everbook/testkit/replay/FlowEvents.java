package io.everbook.testkit.replay;

import io.everbook.protocol.AmendOrderDecoder;
import io.everbook.protocol.CancelOrderDecoder;
import io.everbook.protocol.CommandRejectedDecoder;
import io.everbook.protocol.OrderAcceptedDecoder;
import io.everbook.protocol.OrderAmendedDecoder;
import io.everbook.protocol.OrderCancelledDecoder;
import io.everbook.protocol.OrderExpiredDecoder;
import io.everbook.protocol.Reason;
import io.everbook.protocol.Side;
import io.everbook.testkit.replay.FlowReport.Line;

import java.util.List;

/** Builds the canonical report of a flow from the events of all sessions. Not thread-safe. */
public final class FlowEvents extends TradeListener {
    private final FlowReport report = new FlowReport();
    private int sequence;

    /** Begins an empty report. */
    public FlowEvents() {
        this(new Differences());
    }

    FlowEvents(final Differences differences) {
        super(differences);
    }

    /**
     * Completes the lines of the previous message and starts those of the next.
     *
     * @param message the index of the next message in the flow.
     */
    public void begin(final int message) {
        report.endOfSequence();
        sequence = message;
    }

    /** {@return the report so far, which is the same object in every call} */
    public FlowReport report() {
        return report;
    }

    /**
     * {@return the executed quantity of a live order, or 0 if it is unknown or closed}
     *
     * @param order the client order id.
     */
    public long executed(final long order) {
        return orders().executed(order);
    }

    /**
     * {@return whether an order is live}
     *
     * @param order the client order id.
     */
    public boolean isLive(final long order) {
        return orders().total(order) > 0;
    }

    /** {@return descriptions of the first few unexpected events, such as refusals} */
    public List<String> surprises() {
        return differences().first();
    }

    @Override
    void onTrade(final long price, final long quantity, final long resting, final long aggressor) {
        report.add(Line.TRADE, sequence, price, quantity, resting, aggressor);
    }

    /** A flow has no auctions. */
    @Override
    void onAuctionTrade(final long price, final long quantity, final long buyer, final long seller) {
        differences().add("order " + buyer + " traded in an auction with order " + seller);
    }

    @Override
    public void onOrderAccepted(final OrderAcceptedDecoder event) {
        super.onOrderAccepted(event);
        report.add(Line.NEW, sequence, digit(event.side()), event.clientOrderId().low(), event.price(),
            event.quantity());
    }

    @Override
    public void onOrderAmended(final OrderAmendedDecoder event) {
        super.onOrderAmended(event);
        report.add(Line.MODIFIED, sequence, digit(event.side()), event.clientOrderId().low(), event.price(),
            event.leavesQuantity());
    }

    @Override
    public void onOrderCancelled(final OrderCancelledDecoder event) {
        super.onOrderCancelled(event);
        report.add(Line.CANCELLED, sequence, digit(event.side()), event.clientOrderId().low(), event.price());
    }

    @Override
    public void onOrderExpired(final OrderExpiredDecoder event) {
        super.onOrderExpired(event);
        report.add(Line.CANCELLED, sequence, digit(event.side()), event.clientOrderId().low(), event.price());
    }

    @Override
    public void onCommandRejected(final CommandRejectedDecoder event) {
        if (event.reason() == Reason.UNKNOWN_ORDER && event.commandTemplate() == CancelOrderDecoder.TEMPLATE_ID) {
            report.add(Line.CANCEL_REJECTED, sequence, event.clientOrderId().low());
        } else if (event.reason() == Reason.UNKNOWN_ORDER && event.commandTemplate() == AmendOrderDecoder.TEMPLATE_ID) {
            report.add(Line.MODIFY_REJECTED, sequence, event.clientOrderId().low());
        } else {
            super.onCommandRejected(event);
        }
    }

    private static int digit(final Side side) {
        return side == Side.BUY ? 0 : 1;
    }
}
