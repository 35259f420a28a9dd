package io.everbook.api;

import io.everbook.protocol.CancelOrderEncoder;
import org.agrona.MutableDirectBuffer;

import java.util.UUID;

/**
 * Cancels the open quantity of one of the session's orders. The order is identified by its exchange order id or its
 * client order id.
 *
 * <p>The response is OrderCancelled or CommandRejected. The command requires the TRADER role, and is allowed in every
 * instrument state.
 *
 * <p>If paused matching depends on the order, the cancel is pending and the response is CommandAccepted (WRK-2). The
 * order can then still trade, until OrderCancelled or CancelFailed arrives.
 */
public final class CancelOrder extends Command<CancelOrder> {
    private long orderId;
    private long clientOrderIdHigh;
    private long clientOrderIdLow;

    /**
     * Creates the command with every field at its default.
     */
    public CancelOrder() {
        super(false);
    }

    /**
     * Identifies the order by its exchange order id. With 0, the default, the client order id identifies the order.
     *
     * @param orderId the exchange order id.
     * @return this.
     */
    public CancelOrder orderId(final long orderId) {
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
    public CancelOrder clientOrderId(final long high, final long low) {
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
    public CancelOrder clientOrderId(final UUID id) {
        return clientOrderId(id.getMostSignificantBits(), id.getLeastSignificantBits());
    }

    /**
     * Sets the client order id as text.
     *
     * @param id up to 16 ASCII characters, or the text of a UUID; see {@link ClientOrderId}.
     * @return this.
     * @throws IllegalArgumentException if the text has neither form.
     */
    public CancelOrder clientOrderId(final String id) {
        return clientOrderId(ClientOrderId.parse(id));
    }

    @Override
    public int templateId() {
        return CancelOrderEncoder.TEMPLATE_ID;
    }

    @Override
    int blockLength() {
        return CancelOrderEncoder.BLOCK_LENGTH;
    }

    @Override
    int encodeBlock(final MutableDirectBuffer buffer, final int offset) {
        encodeBody(buffer, offset);
        return CancelOrderEncoder.BLOCK_LENGTH;
    }

    @Override
    void encodeBody(final MutableDirectBuffer buffer, final int offset) {
        putMessageHeader(buffer, offset, CancelOrderEncoder.TEMPLATE_ID, CancelOrderEncoder.BLOCK_LENGTH);
        putWord(buffer, offset, CancelOrderEncoder.clientOrderIdEncodingOffset(), clientOrderIdHigh);
        putWord(buffer, offset, CancelOrderEncoder.clientOrderIdEncodingOffset() + Long.BYTES, clientOrderIdLow);
        putWord(buffer, offset, CancelOrderEncoder.orderIdEncodingOffset(), orderId);
    }

    @Override
    CancelOrder self() {
        return this;
    }
}
