package io.everbook.api;

import io.everbook.protocol.AmendOrderEncoder;
import io.everbook.protocol.MessageHeaderEncoder;
import org.agrona.MutableDirectBuffer;

import java.util.UUID;

/**
 * Amends the price, total quantity or client order id of one of the session's resting orders. The order is identified
 * by its exchange order id or its client order id. An order whose price changes or whose quantity increases loses its
 * time priority and may trade. A lower quantity or a new client order id keeps the priority (AMD-1, AMD-2).
 *
 * <p>The response is OrderAmended, or OrderCancelled if the new total is at or below the filled quantity, or
 * CommandRejected, which leaves the order unchanged. The command requires the TRADER role.
 */
public final class AmendOrder extends Command<AmendOrder> {
    private final MessageHeaderEncoder messageHeader = new MessageHeaderEncoder();
    private final AmendOrderEncoder encoder = new AmendOrderEncoder();
    private long orderId;
    private long clientOrderIdHigh;
    private long clientOrderIdLow;
    private long newClientOrderIdHigh;
    private long newClientOrderIdLow;
    private long price = AmendOrderEncoder.priceNullValue();
    private long quantity = AmendOrderEncoder.quantityNullValue();

    /**
     * Creates the command with every field at its default.
     */
    public AmendOrder() {
    }

    /**
     * Identifies the order by its exchange order id. With 0, the default, the client order id identifies the order.
     *
     * @param orderId the exchange order id.
     * @return this.
     */
    public AmendOrder orderId(final long orderId) {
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
    public AmendOrder clientOrderId(final long high, final long low) {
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
    public AmendOrder clientOrderId(final UUID id) {
        return clientOrderId(id.getMostSignificantBits(), id.getLeastSignificantBits());
    }

    /**
     * Sets the client order id as text.
     *
     * @param id up to 16 ASCII characters, or the text of a UUID; see {@link ClientOrderId}.
     * @return this.
     * @throws IllegalArgumentException if the text has neither form.
     */
    public AmendOrder clientOrderId(final String id) {
        return clientOrderId(ClientOrderId.parse(id));
    }

    /**
     * Sets the order's new client order id. If both halves are zero, the default, the order keeps its id.
     *
     * @param high the first eight bytes.
     * @param low the last eight bytes.
     * @return this.
     */
    public AmendOrder newClientOrderId(final long high, final long low) {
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
    public AmendOrder newClientOrderId(final UUID id) {
        return newClientOrderId(id.getMostSignificantBits(), id.getLeastSignificantBits());
    }

    /**
     * Sets the order's new client order id as text.
     *
     * @param id up to 16 ASCII characters, or the text of a UUID; see {@link ClientOrderId}.
     * @return this.
     * @throws IllegalArgumentException if the text has neither form.
     */
    public AmendOrder newClientOrderId(final String id) {
        return newClientOrderId(ClientOrderId.parse(id));
    }

    /**
     * Sets the new price. By default the price is unchanged.
     *
     * @param price the limit price in price units; must be a multiple of the tick size.
     * @return this.
     */
    public AmendOrder price(final long price) {
        this.price = price;
        return this;
    }

    /**
     * Sets the new total quantity, including the filled quantity. By default the quantity is unchanged.
     *
     * @param quantity the total in quantity units; must be a multiple of the lot size.
     * @return this.
     */
    public AmendOrder quantity(final long quantity) {
        this.quantity = quantity;
        return this;
    }

    /**
     * Resets the price and the quantity to "unchanged", so that this object can be reused.
     *
     * @return this.
     */
    public AmendOrder keepPriceAndQuantity() {
        this.price = AmendOrderEncoder.priceNullValue();
        this.quantity = AmendOrderEncoder.quantityNullValue();
        return this;
    }

    @Override
    public int templateId() {
        return AmendOrderEncoder.TEMPLATE_ID;
    }

    @Override
    int blockLength() {
        return AmendOrderEncoder.BLOCK_LENGTH;
    }

    @Override
    void encodeBody(final MutableDirectBuffer buffer, final int offset) {
        encoder.wrapAndApplyHeader(buffer, offset, messageHeader)
            .orderId(orderId)
            .price(price)
            .quantity(quantity);
        encoder.clientOrderId().high(clientOrderIdHigh).low(clientOrderIdLow);
        encoder.newClientOrderId().high(newClientOrderIdHigh).low(newClientOrderIdLow);
    }

    @Override
    AmendOrder self() {
        return this;
    }
}
