package io.everbook.api;

import io.everbook.protocol.Contingency;
import io.everbook.protocol.MessageHeaderEncoder;
import io.everbook.protocol.NewOrderListEncoder;
import org.agrona.MutableDirectBuffer;

/**
 * Enters two or three contingent orders in the command's instrument. Call one of {@link #oco}, {@link #oto},
 * {@link #otoco} and {@code bracket} before submitting the command.
 *
 * <p>The response is OrderAccepted and OrderInstructions for each order; the first OrderAccepted is the terminal
 * response. If the response is CommandRejected, no order is entered. The command requires the TRADER role.
 */
public final class NewOrderList extends Command<NewOrderList> {
    private final MessageHeaderEncoder messageHeader = new MessageHeaderEncoder();
    private final NewOrderListEncoder encoder = new NewOrderListEncoder();
    private Contingency contingency;
    private OrderLeg leg1;
    private OrderLeg leg2;
    private OrderLeg leg3;
    private int account;

    /** Creates a command without orders. */
    public NewOrderList() {
    }

    /**
     * Makes this a one-cancels-the-other list (OCO-1): a limit order and a stop order with the same side and quantity.
     * When either order trades or is triggered, the other is cancelled.
     *
     * @param limit the limit order.
     * @param stop a stop or a take-profit.
     * @return this.
     */
    public NewOrderList oco(final OrderLeg limit, final OrderLeg stop) {
        return legs(Contingency.OCO, limit, stop, null);
    }

    /**
     * Makes this a one-triggers-the-other list (OTO-1). The second order becomes active when the first has filled.
     *
     * @param working a limit or a market order.
     * @param pending a limit or a market order, a stop or a take-profit.
     * @return this.
     */
    public NewOrderList oto(final OrderLeg working, final OrderLeg pending) {
        return legs(Contingency.OTO, working, pending, null);
    }

    /**
     * Makes this a list in which one order triggers a one-cancels-the-other pair (OTO-1, OCO-1). When the first order
     * has filled, a limit order and a stop order with the same side and quantity become active.
     *
     * @param working a limit or a market order.
     * @param limit the pending limit order.
     * @param stop the pending stop or take-profit.
     * @return this.
     */
    public NewOrderList otoco(final OrderLeg working, final OrderLeg limit, final OrderLeg stop) {
        return legs(Contingency.OTOCO, working, limit, stop);
    }

    /**
     * Makes this an order that carries a take-profit and a stop-loss (TPS-5). Both are tied to the position at the
     * order's first fill, and have its filled quantity. When one triggers, the other is cancelled. This requires logic
     * version 8.
     *
     * @param working a limit or a market order.
     * @param takeProfit an if-touched order on the opposite side, which needs no quantity.
     * @param stopLoss a stop or stop-limit order on the opposite side, which needs no quantity.
     * @return this.
     */
    public NewOrderList bracket(final OrderLeg working, final OrderLeg takeProfit, final OrderLeg stopLoss) {
        return legs(Contingency.BRACKET, working, takeProfit, stopLoss);
    }

    /**
     * Makes this a {@link #bracket(OrderLeg, OrderLeg, OrderLeg) bracket} with only one exit.
     *
     * @param working a limit or a market order.
     * @param exit a take-profit or a stop-loss.
     * @return this.
     */
    public NewOrderList bracket(final OrderLeg working, final OrderLeg exit) {
        return legs(Contingency.BRACKET, working, exit, null);
    }

    /**
     * Sets the account for all orders of this command.
     *
     * @param account an account of the session's participant, or 0, the default, for the session's default account.
     * @return this.
     */
    public NewOrderList account(final int account) {
        this.account = account;
        return this;
    }

    @Override
    public int templateId() {
        return NewOrderListEncoder.TEMPLATE_ID;
    }

    @Override
    int blockLength() {
        return NewOrderListEncoder.BLOCK_LENGTH;
    }

    @Override
    void encodeBody(final MutableDirectBuffer buffer, final int offset) {
        if (null == contingency) {
            throw new IllegalStateException("the order list has no orders: call oco, oto, otoco or bracket first");
        }
        encoder.wrapAndApplyHeader(buffer, offset, messageHeader)
            .contingency(contingency)
            .account(account);
        leg1.encode(encoder.leg1());
        leg2.encode(encoder.leg2());
        if (null != leg3) {
            leg3.encode(encoder.leg3());
        }
    }

    @Override
    NewOrderList self() {
        return this;
    }

    private NewOrderList legs(
        final Contingency contingency, final OrderLeg leg1, final OrderLeg leg2, final OrderLeg leg3) {
        this.contingency = contingency;
        this.leg1 = leg1;
        this.leg2 = leg2;
        this.leg3 = leg3;
        return this;
    }
}
