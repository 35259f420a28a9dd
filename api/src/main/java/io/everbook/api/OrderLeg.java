package io.everbook.api;

import io.everbook.protocol.OrderLegEncoder;
import io.everbook.protocol.OrderType;
import io.everbook.protocol.Side;
import io.everbook.protocol.TimeInForce;

import java.util.UUID;

/**
 * One order of a {@link NewOrderList}. A leg is mutable, and its fields are read when the list is encoded.
 *
 * <p>This class is not thread safe. Encoding does not allocate memory.
 */
public final class OrderLeg {
    private long clientOrderIdHigh;
    private long clientOrderIdLow;
    private Side side = Side.BUY;
    private OrderType orderType = OrderType.LIMIT;
    private long price;
    private long stopPrice = OrderLegEncoder.stopPriceNullValue();
    private long quantity;
    private TimeInForce timeInForce = TimeInForce.GTC;
    private StopTrigger source = StopTrigger.LAST;
    private boolean postOnly;
    private boolean reduceOnly;

    /**
     * Creates a leg with every field at its default.
     */
    public OrderLeg() {
    }

    /**
     * Sets the client order id, which must be unique among the legs and the session's live orders (ID-2).
     *
     * @param high the first eight bytes.
     * @param low the last eight bytes.
     * @return this.
     */
    public OrderLeg clientOrderId(final long high, final long low) {
        this.clientOrderIdHigh = high;
        this.clientOrderIdLow = low;
        return this;
    }

    /**
     * Sets the client order id as a UUID.
     *
     * @param id the UUID, which events return unchanged.
     * @return this.
     */
    public OrderLeg clientOrderId(final UUID id) {
        return clientOrderId(id.getMostSignificantBits(), id.getLeastSignificantBits());
    }

    /**
     * Sets the client order id as text.
     *
     * @param id up to 16 ASCII characters, or the text of a UUID; see {@link ClientOrderId}.
     * @return this.
     * @throws IllegalArgumentException if the text has neither form.
     */
    public OrderLeg clientOrderId(final String id) {
        return clientOrderId(ClientOrderId.parse(id));
    }

    /**
     * Sets the side.
     *
     * @param side buy or sell.
     * @return this.
     */
    public OrderLeg side(final Side side) {
        this.side = side;
        return this;
    }

    /**
     * Sets the quantity.
     *
     * @param quantity the quantity in quantity units; must be a multiple of the lot size.
     * @return this.
     */
    public OrderLeg quantity(final long quantity) {
        this.quantity = quantity;
        return this;
    }

    /**
     * Makes this a limit order, which is the default type.
     *
     * @param price the price in price units; must be a multiple of the tick size.
     * @return this.
     */
    public OrderLeg limit(final long price) {
        return type(OrderType.LIMIT, price, OrderLegEncoder.stopPriceNullValue());
    }

    /**
     * Makes this a market order.
     *
     * @return this.
     */
    public OrderLeg market() {
        return type(OrderType.MARKET, OrderLegEncoder.priceNullValue(), OrderLegEncoder.stopPriceNullValue());
    }

    /**
     * Makes this a stop order, which becomes a market order when a trade occurs at or beyond the trigger price (STP-1).
     *
     * @param trigger the trigger price in price units; must be a multiple of the tick size.
     * @return this.
     */
    public OrderLeg stop(final long trigger) {
        return type(OrderType.STOP, OrderLegEncoder.priceNullValue(), trigger);
    }

    /**
     * Makes this a stop-limit order, which becomes a limit order when a trade occurs at or beyond the trigger price
     * (STP-1).
     *
     * @param trigger the trigger price in price units; must be a multiple of the tick size.
     * @param price the limit price in price units; must be a multiple of the tick size.
     * @return this.
     */
    public OrderLeg stopLimit(final long trigger, final long price) {
        return type(OrderType.STOP_LIMIT, price, trigger);
    }

    /**
     * Makes this a take-profit order, which becomes a market order when a trade occurs at the trigger price or better
     * (STP-1).
     *
     * @param trigger the trigger price in price units; must be a multiple of the tick size.
     * @return this.
     */
    public OrderLeg marketIfTouched(final long trigger) {
        return type(OrderType.MARKET_IF_TOUCHED, OrderLegEncoder.priceNullValue(), trigger);
    }

    /**
     * Makes this a take-profit limit order, which becomes a limit order when a trade occurs at the trigger price or
     * better (STP-1).
     *
     * @param trigger the trigger price in price units; must be a multiple of the tick size.
     * @param price the limit price in price units; must be a multiple of the tick size.
     * @return this.
     */
    public OrderLeg limitIfTouched(final long trigger, final long price) {
        return type(OrderType.LIMIT_IF_TOUCHED, price, trigger);
    }

    /**
     * Selects the price that triggers a stop or take-profit order (EXT-8).
     *
     * @param source the price to watch; LAST is the default.
     * @return this.
     */
    public OrderLeg triggerOn(final StopTrigger source) {
        this.source = source;
        return this;
    }

    /**
     * Sets the time in force; GTC is the default.
     *
     * @param timeInForce GTC or DAY.
     * @return this.
     */
    public OrderLeg timeInForce(final TimeInForce timeInForce) {
        this.timeInForce = timeInForce;
        return this;
    }

    /**
     * Sets whether the order is post-only. A post-only order is rejected if any part would trade on entry (PST-1).
     *
     * @param postOnly true for post-only.
     * @return this.
     */
    public OrderLeg postOnly(final boolean postOnly) {
        this.postOnly = postOnly;
        return this;
    }

    /**
     * Sets whether the order can only decrease the account's position (RED-1). This is recommended for take-profit and
     * stop-loss orders.
     *
     * @param reduceOnly true for reduce-only, which requires logic version 4 and a risk policy with positions.
     * @return this.
     */
    public OrderLeg reduceOnly(final boolean reduceOnly) {
        this.reduceOnly = reduceOnly;
        return this;
    }

    void encode(final OrderLegEncoder encoder) {
        encoder
            .clientOrderIdHigh(clientOrderIdHigh)
            .clientOrderIdLow(clientOrderIdLow)
            .price(price)
            .stopPrice(stopPrice)
            .quantity(quantity)
            .side(side)
            .orderType(orderType)
            .timeInForce(timeInForce)
            .execInst().postOnly(postOnly).reduceOnly(reduceOnly)
            .onMark(source == StopTrigger.MARK).onIndex(source == StopTrigger.INDEX);
    }

    private OrderLeg type(final OrderType type, final long price, final long stopPrice) {
        this.orderType = type;
        this.price = price;
        this.stopPrice = stopPrice;
        return this;
    }
}
