package io.everbook.orders;

import io.everbook.api.extension.ExtensionIds;
import io.everbook.api.internal.Internal;
import io.everbook.api.internal.NamedFields;
import io.everbook.protocol.ClientOrderIdDecoder;
import io.everbook.protocol.EndReason;
import io.everbook.protocol.EventHeaderDecoder;
import io.everbook.protocol.ExecType;
import io.everbook.protocol.Liquidity;
import io.everbook.protocol.OrderAcceptedDecoder;
import io.everbook.protocol.OrderExecutedDecoder;
import io.everbook.protocol.Side;

/**
 * What one event says about an order. Quantities are those after the event, in quantity units, and include busted
 * trades. An {@link OrderTracker} reuses one instance for all events.
 *
 * @hidden
 */
@Internal
public final class OrderChange {
    /** The schema's null value of prices and quantities. */
    static final long NONE = OrderAcceptedDecoder.priceNullValue();

    long commandNumber;
    long price;
    long lastPrice;
    boolean losesPriority;
    OrderAcceptedDecoder accepted;
    OrderExecutedDecoder fill;
    private ExecType kind;
    private EventHeaderDecoder header;
    private long orderId;
    private ClientOrderIdDecoder clientOrderId;
    private int instrument;
    private Side side;
    private long quantity;
    private long leaves;
    private long executed;
    private long lastQuantity;
    private short liquidity;
    private short endReason;

    OrderChange() {
    }

    void begin(
        final ExecType kind, final EventHeaderDecoder header, final long orderId,
        final ClientOrderIdDecoder clientOrderId, final int instrument) {
        this.kind = kind;
        this.header = header;
        this.orderId = orderId;
        this.clientOrderId = clientOrderId;
        this.instrument = instrument;
        commandNumber = 0;
        price = NONE;
        lastPrice = NONE;
        lastQuantity = 0;
        losesPriority = false;
        accepted = null;
        fill = null;
        liquidity = Liquidity.NULL_VAL.value();
        endReason = EndReason.NULL_VAL.value();
    }

    void state(final Side side, final long quantity, final long leaves, final long executed) {
        this.side = side;
        this.quantity = quantity;
        this.leaves = leaves;
        this.executed = executed;
    }

    void match(final long matchPrice, final long matchQuantity, final short role) {
        lastPrice = matchPrice;
        lastQuantity = matchQuantity;
        liquidity = role;
    }

    void end(final Side side, final long limit, final long remainder, final long executed, final short reason) {
        state(side, executed + remainder, 0, executed);
        price = limit;
        lastQuantity = remainder;
        endReason = reason;
    }

    /** {@return NEW, AMENDED, TRIGGERED, TRADE, PREVENTED, CANCELLED or EXPIRED} */
    public ExecType kind() {
        return kind;
    }

    /** {@return the event's header, whose session owns the order} */
    public EventHeaderDecoder header() {
        return header;
    }

    /** {@return the number of the owner's command that entered, amended or cancelled the order, or 0} */
    public long commandNumber() {
        return commandNumber;
    }

    /** {@return the exchange order id} */
    public long orderId() {
        return orderId;
    }

    public ClientOrderIdDecoder clientOrderId() {
        return clientOrderId;
    }

    /** {@return the instrument id} */
    public int instrument() {
        return instrument;
    }

    /** {@return the order's side, or NULL_VAL for TRIGGERED} */
    public Side side() {
        return side;
    }

    /** {@return the limit price; the null value without one, and for TRIGGERED, TRADE and PREVENTED} */
    public long price() {
        return price;
    }

    /**
     * Returns the total quantity, including any remainder that the event cancelled or expired.
     *
     * @param other the result for TRIGGERED and PREVENTED, which do not state it.
     */
    public long quantityOr(final long other) {
        return quantity == NONE ? other : quantity;
    }

    /**
     * Returns the open quantity.
     *
     * @param other the result for TRIGGERED, which does not state it.
     */
    public long leavesOr(final long other) {
        return leaves == NONE ? other : leaves;
    }

    /**
     * Returns the cumulative executed quantity.
     *
     * @param other the result for TRIGGERED and PREVENTED, which do not state it.
     */
    public long executedOr(final long other) {
        return executed == NONE ? other : executed;
    }

    /** {@return the price of the trade, the prevented match or the trigger; otherwise the null value} */
    public long lastPrice() {
        return lastPrice;
    }

    /** {@return the quantity that the event traded, deducted, cancelled or expired; otherwise 0} */
    public long lastQuantity() {
        return lastQuantity;
    }

    /** {@return the order's role in a trade or a prevented match; otherwise NULL_VAL} */
    public Liquidity liquidity() {
        return Liquidity.get(liquidity);
    }

    /** {@return the raw value of the reason for CANCELLED or EXPIRED; otherwise that of NULL_VAL} */
    public short endReasonRaw() {
        return endReason;
    }

    /** {@return whether an amend sends the order to the back of its level, possibly after matching} */
    public boolean losesPriority() {
        return losesPriority;
    }

    /** {@return whether the remainder of an order that is not pegged waits for its trigger again (TPS-6)} */
    public boolean isParkedAgain() {
        return losesPriority && commandNumber == 0;
    }

    /** {@return whether the event is the last of its order} */
    public boolean isClosing() {
        return leaves == 0 && kind != ExecType.NEW && kind != ExecType.AMENDED;
    }

    /** {@return whether an extension requested the order} */
    public boolean isRequested() {
        return ExtensionIds.isRequested(header.session(), clientOrderId.high());
    }

    /** {@return for NEW, the participant for whose account an extension requested the order; otherwise 0} */
    public int holder() {
        return accepted != null && isRequested() ? NamedFields.holder(accepted) : 0;
    }

    /** {@return for NEW, the event, which has the order's other terms; otherwise null} */
    public OrderAcceptedDecoder accepted() {
        return accepted;
    }

    /** {@return for TRADE, the event; otherwise null} */
    public OrderExecutedDecoder fill() {
        return fill;
    }

    /** {@return the trade id for TRADE; otherwise 0} */
    public long tradeId() {
        return fill == null ? 0 : fill.tradeId();
    }
}
