package io.everbook.api;

import io.everbook.protocol.CancelReplaceEncoder;
import io.everbook.protocol.CancelReplaceMode;
import io.everbook.protocol.MessageHeaderEncoder;
import org.agrona.MutableDirectBuffer;

import java.util.UUID;

/**
 * Atomically cancels an order and enters a new one for the same instrument and side (REP-1). The new order may use the
 * funds that were reserved for the old one. If the new order is rejected, the old one remains.
 *
 * <p>Example: {@code new CancelReplace().instrument(1).origOrderId(id).with(order)}.
 *
 * <p>The response is OrderCancelled or CancelFailed, followed by the response to a {@link NewSpecialOrder}; or it is
 * CommandRejected. The command requires logic version 4 and the TRADER role.
 */
public final class CancelReplace extends Command<CancelReplace> {
    private final MessageHeaderEncoder messageHeader = new MessageHeaderEncoder();
    private final CancelReplaceEncoder encoder = new CancelReplaceEncoder();
    private NewSpecialOrder order = new NewSpecialOrder();
    private CancelReplaceMode mode = CancelReplaceMode.STOP_ON_FAILURE;
    private long origOrderId;
    private long origHigh;
    private long origLow;

    /**
     * Creates the command with every field at its default.
     */
    public CancelReplace() {
    }

    /**
     * Identifies the old order by its exchange order id.
     *
     * @param orderId the exchange order id, or 0, the default, to use the client order id.
     * @return this.
     */
    public CancelReplace origOrderId(final long orderId) {
        origOrderId = orderId;
        return this;
    }

    /**
     * Identifies the old order by its client order id.
     *
     * @param high the first eight bytes.
     * @param low the last eight bytes.
     * @return this.
     */
    public CancelReplace origClientOrderId(final long high, final long low) {
        origHigh = high;
        origLow = low;
        return this;
    }

    /**
     * Identifies the old order by its client order id, given as a UUID.
     *
     * @param id the UUID.
     * @return this.
     */
    public CancelReplace origClientOrderId(final UUID id) {
        return origClientOrderId(id.getMostSignificantBits(), id.getLeastSignificantBits());
    }

    /**
     * Identifies the old order by its client order id, given as text.
     *
     * @param id up to 16 ASCII characters, or the text of a UUID; see {@link ClientOrderId}.
     * @return this.
     * @throws IllegalArgumentException if the text has neither form.
     */
    public CancelReplace origClientOrderId(final String id) {
        return origClientOrderId(ClientOrderId.parse(id));
    }

    /**
     * Sets the new order. The order is not copied: its fields are read when this command is encoded. The instrument and
     * the valid-until time are taken from this command.
     *
     * @param order the new order, which needs its own client order id.
     * @return this.
     */
    public CancelReplace with(final NewSpecialOrder order) {
        this.order = order;
        return this;
    }

    /**
     * Sets what happens if the old order cannot be cancelled, for example because it has just filled.
     *
     * @param mode STOP_ON_FAILURE, the default, rejects the new order; ALLOW_FAILURE enters it.
     * @return this.
     */
    public CancelReplace mode(final CancelReplaceMode mode) {
        this.mode = mode;
        return this;
    }

    @Override
    public int templateId() {
        return CancelReplaceEncoder.TEMPLATE_ID;
    }

    @Override
    int blockLength() {
        return CancelReplaceEncoder.BLOCK_LENGTH;
    }

    @Override
    void encodeBody(final MutableDirectBuffer buffer, final int offset) {
        order.encodeBody(buffer, offset);
        encoder.wrapAndApplyHeader(buffer, offset, messageHeader).origOrderId(origOrderId).mode(mode);
        encoder.origClientOrderId().high(origHigh).low(origLow);
    }

    @Override
    CancelReplace self() {
        return this;
    }
}
