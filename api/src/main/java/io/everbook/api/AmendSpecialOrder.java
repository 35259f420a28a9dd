package io.everbook.api;

import io.everbook.protocol.AmendSpecialOrderEncoder;
import io.everbook.protocol.MessageHeaderEncoder;
import io.everbook.protocol.OrderType;
import io.everbook.protocol.TimeInForce;
import org.agrona.MutableDirectBuffer;

import java.util.UUID;

/**
 * Amends the terms of a live order that {@link AmendOrder} does not cover: the trigger price, display quantity, expiry
 * time, order type and time in force. The price, quantity and client order id can be changed in the same atomic step.
 * Fields that are not set are unchanged. A new price, trigger or type, or a higher quantity, loses time priority; all
 * other changes keep it (AMD-1).
 *
 * <p>The response is OrderAmended followed by OrderInstructions, or CommandRejected, which leaves the order unchanged.
 * The command requires the TRADER role.
 */
public final class AmendSpecialOrder extends Command<AmendSpecialOrder> {
    private final MessageHeaderEncoder messageHeader = new MessageHeaderEncoder();
    private final AmendSpecialOrderEncoder encoder = new AmendSpecialOrderEncoder();
    private long orderId;
    private long clientOrderIdHigh;
    private long clientOrderIdLow;
    private long newClientOrderIdHigh;
    private long newClientOrderIdLow;
    private long price = AmendSpecialOrderEncoder.priceNullValue();
    private long quantity = AmendSpecialOrderEncoder.quantityNullValue();
    private long stopPrice = AmendSpecialOrderEncoder.stopPriceNullValue();
    private long displayQuantity = AmendSpecialOrderEncoder.displayQuantityNullValue();
    private long expireTimeNs = AmendSpecialOrderEncoder.expireTimeNsNullValue();
    private OrderType orderType = OrderType.NULL_VAL;
    private TimeInForce timeInForce = TimeInForce.NULL_VAL;

    /**
     * Creates the command with every field at its default.
     */
    public AmendSpecialOrder() {
    }

    /**
     * Identifies the order by its exchange order id. With 0, the default, the client order id identifies the order.
     *
     * @param orderId the exchange order id.
     * @return this.
     */
    public AmendSpecialOrder orderId(final long orderId) {
        this.orderId = orderId;
        return this;
    }

    /**
     * Sets the 16-byte client order id as two halves. If both are zero, there is no client order id.
     *
     * @param high the first eight bytes.
     * @param low the last eight bytes.
     * @return this.
     */
    public AmendSpecialOrder clientOrderId(final long high, final long low) {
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
    public AmendSpecialOrder clientOrderId(final UUID id) {
        return clientOrderId(id.getMostSignificantBits(), id.getLeastSignificantBits());
    }

    /**
     * Sets the client order id as text.
     *
     * @param id up to 16 ASCII characters, or the text of a UUID; see {@link ClientOrderId}.
     * @return this.
     * @throws IllegalArgumentException if the text has neither form.
     */
    public AmendSpecialOrder clientOrderId(final String id) {
        return clientOrderId(ClientOrderId.parse(id));
    }

    /**
     * Sets the order's new client order id. If both halves are zero, the default, the order keeps its id.
     *
     * @param high the first eight bytes.
     * @param low the last eight bytes.
     * @return this.
     */
    public AmendSpecialOrder newClientOrderId(final long high, final long low) {
        this.newClientOrderIdHigh = high;
        this.newClientOrderIdLow = low;
        return this;
    }

    /**
     * Sets the order's new client order id as a UUID.
     *
     * @param id the UUID, which events return unchanged.
     * @return this.
     */
    public AmendSpecialOrder newClientOrderId(final UUID id) {
        return newClientOrderId(id.getMostSignificantBits(), id.getLeastSignificantBits());
    }

    /**
     * Sets the order's new client order id as text.
     *
     * @param id up to 16 ASCII characters, or the text of a UUID; see {@link ClientOrderId}.
     * @return this.
     * @throws IllegalArgumentException if the text has neither form.
     */
    public AmendSpecialOrder newClientOrderId(final String id) {
        return newClientOrderId(ClientOrderId.parse(id));
    }

    /**
     * Sets the new limit price.
     *
     * @param price the price in price units; must be a multiple of the tick size.
     * @return this.
     */
    public AmendSpecialOrder price(final long price) {
        this.price = price;
        return this;
    }

    /**
     * Sets the new total quantity, including the filled quantity.
     *
     * @param quantity the total in quantity units; must be a multiple of the lot size.
     * @return this.
     */
    public AmendSpecialOrder quantity(final long quantity) {
        this.quantity = quantity;
        return this;
    }

    /**
     * Sets the new trigger price of a stop or take-profit order that has not been triggered (STP-3).
     *
     * @param stopPrice the trigger price in price units; must be a multiple of the tick size.
     * @return this.
     */
    public AmendSpecialOrder stopPrice(final long stopPrice) {
        this.stopPrice = stopPrice;
        return this;
    }

    /**
     * Sets the displayed quantity, which applies from the order's next refresh (ICE-1).
     *
     * @param displayQuantity the peak in quantity units; must be a multiple of the lot size. With 0 the order is
     *     hidden.
     * @return this.
     */
    public AmendSpecialOrder displayQuantity(final long displayQuantity) {
        this.displayQuantity = displayQuantity;
        return this;
    }

    /**
     * Sets the new type of a stop or take-profit order that has not been triggered.
     *
     * @param orderType STOP, STOP_LIMIT, MARKET_IF_TOUCHED or LIMIT_IF_TOUCHED.
     * @return this.
     */
    public AmendSpecialOrder orderType(final OrderType orderType) {
        this.orderType = orderType;
        return this;
    }

    /**
     * Sets the new time in force. For GTD, use {@link #goodTill}.
     *
     * @param timeInForce GTC or DAY.
     * @return this.
     */
    public AmendSpecialOrder timeInForce(final TimeInForce timeInForce) {
        this.timeInForce = timeInForce;
        this.expireTimeNs = AmendSpecialOrderEncoder.expireTimeNsNullValue();
        return this;
    }

    /**
     * Makes the order good till date (GTD), or changes its expiry time (TIF-1).
     *
     * @param expireTimeNs the last engine time at which the order is valid, in nanoseconds since the Unix epoch.
     * @return this.
     */
    public AmendSpecialOrder goodTill(final long expireTimeNs) {
        this.timeInForce = TimeInForce.GTD;
        this.expireTimeNs = expireTimeNs;
        return this;
    }

    /**
     * Resets every field except the order's ids to "unchanged", so that this object can be reused.
     *
     * @return this.
     */
    public AmendSpecialOrder keepTerms() {
        this.price = AmendSpecialOrderEncoder.priceNullValue();
        this.quantity = AmendSpecialOrderEncoder.quantityNullValue();
        this.stopPrice = AmendSpecialOrderEncoder.stopPriceNullValue();
        this.displayQuantity = AmendSpecialOrderEncoder.displayQuantityNullValue();
        this.expireTimeNs = AmendSpecialOrderEncoder.expireTimeNsNullValue();
        this.orderType = OrderType.NULL_VAL;
        this.timeInForce = TimeInForce.NULL_VAL;
        return this;
    }

    @Override
    public int templateId() {
        return AmendSpecialOrderEncoder.TEMPLATE_ID;
    }

    @Override
    int blockLength() {
        return AmendSpecialOrderEncoder.BLOCK_LENGTH;
    }

    @Override
    void encodeBody(final MutableDirectBuffer buffer, final int offset) {
        encoder.wrapAndApplyHeader(buffer, offset, messageHeader)
            .orderId(orderId)
            .price(price)
            .quantity(quantity)
            .stopPrice(stopPrice)
            .displayQuantity(displayQuantity)
            .expireTimeNs(expireTimeNs)
            .orderType(orderType)
            .timeInForce(timeInForce);
        encoder.clientOrderId().high(clientOrderIdHigh).low(clientOrderIdLow);
        encoder.newClientOrderId().high(newClientOrderIdHigh).low(newClientOrderIdLow);
    }

    @Override
    AmendSpecialOrder self() {
        return this;
    }
}
