package io.everbook.api;

import io.everbook.protocol.NewOrderEncoder;
import io.everbook.protocol.OrderType;
import io.everbook.protocol.Side;
import io.everbook.protocol.TimeInForce;
import org.agrona.MutableDirectBuffer;

import java.util.UUID;

/**
 * Enters a plain limit or market order. Use {@link NewSpecialOrder} for all other order types.
 *
 * <p>The response is OrderAccepted or CommandRejected. Immediate fills, and the expiry of any remainder that cannot
 * rest, follow in the same record. The command requires the TRADER role and a client order id that is unique among the
 * session's live orders (ID-2).
 */
public final class NewOrder extends Command<NewOrder> {
    private long clientOrderIdHigh;
    private long clientOrderIdLow;
    private Side side = Side.BUY;
    private OrderType orderType = OrderType.LIMIT;
    private long price;
    private long quantity;
    private TimeInForce timeInForce = TimeInForce.GTC;
    private boolean postOnly;
    private int account;

    /**
     * Creates the command with every field at its default.
     */
    public NewOrder() {
        super(false);
    }

    /**
     * Sets the 16-byte client order id as two halves. If both are zero, there is no client order id.
     *
     * @param high the first eight bytes.
     * @param low the last eight bytes.
     * @return this.
     */
    public NewOrder clientOrderId(final long high, final long low) {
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
    public NewOrder clientOrderId(final UUID id) {
        return clientOrderId(id.getMostSignificantBits(), id.getLeastSignificantBits());
    }

    /**
     * Sets the client order id as text.
     *
     * @param id up to 16 ASCII characters, or the text of a UUID; see {@link ClientOrderId}.
     * @return this.
     * @throws IllegalArgumentException if the text has neither form.
     */
    public NewOrder clientOrderId(final String id) {
        return clientOrderId(ClientOrderId.parse(id));
    }

    /**
     * Sets the order's account.
     *
     * @param account an account of the session's participant, or 0, the default, for the session's default account.
     * @return this.
     */
    public NewOrder account(final int account) {
        this.account = account;
        return this;
    }

    /**
     * Sets the side.
     *
     * @param side buy or sell.
     * @return this.
     */
    public NewOrder side(final Side side) {
        this.side = side;
        return this;
    }

    /**
     * Makes this a limit order, which is the default type.
     *
     * @param price the price in price units; must be a multiple of the tick size.
     * @return this.
     */
    public NewOrder limit(final long price) {
        this.orderType = OrderType.LIMIT;
        this.price = price;
        return this;
    }

    /**
     * Makes this a market order. It trades at the best available prices, and any remainder expires (MKT-1).
     *
     * @return this.
     */
    public NewOrder market() {
        this.orderType = OrderType.MARKET;
        this.price = NewOrderEncoder.priceNullValue();
        return this;
    }

    /**
     * Sets the quantity.
     *
     * @param quantity the quantity in quantity units; must be a multiple of the lot size.
     * @return this.
     */
    public NewOrder quantity(final long quantity) {
        this.quantity = quantity;
        return this;
    }

    /**
     * Sets the time in force; GTC is the default.
     *
     * @param timeInForce any value except GTD, which requires a {@link NewSpecialOrder}.
     * @return this.
     */
    public NewOrder timeInForce(final TimeInForce timeInForce) {
        this.timeInForce = timeInForce;
        return this;
    }

    /**
     * Sets whether the order is post-only. A post-only order is rejected if any part would trade on entry (PST-1).
     *
     * @param postOnly true for post-only.
     * @return this.
     */
    public NewOrder postOnly(final boolean postOnly) {
        this.postOnly = postOnly;
        return this;
    }

    @Override
    public int templateId() {
        return NewOrderEncoder.TEMPLATE_ID;
    }

    @Override
    int blockLength() {
        return NewOrderEncoder.BLOCK_LENGTH;
    }

    @Override
    int encodeBlock(final MutableDirectBuffer buffer, final int offset) {
        encodeBody(buffer, offset);
        return NewOrderEncoder.BLOCK_LENGTH;
    }

    @Override
    void encodeBody(final MutableDirectBuffer buffer, final int offset) {
        putMessageHeader(buffer, offset, NewOrderEncoder.TEMPLATE_ID, NewOrderEncoder.BLOCK_LENGTH);
        putWord(buffer, offset, NewOrderEncoder.clientOrderIdEncodingOffset(), clientOrderIdHigh);
        putWord(buffer, offset, NewOrderEncoder.clientOrderIdEncodingOffset() + Long.BYTES, clientOrderIdLow);
        putWord(buffer, offset, NewOrderEncoder.priceEncodingOffset(), price);
        putWord(buffer, offset, NewOrderEncoder.quantityEncodingOffset(), quantity);
        putWord(buffer, offset, NewOrderEncoder.sideEncodingOffset(), side.value() | orderType.value() << 8
            | timeInForce.value() << 16 | (postOnly ? 1 << 24 : 0) | (long) account << Integer.SIZE);
    }

    @Override
    NewOrder self() {
        return this;
    }
}
