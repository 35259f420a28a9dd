package io.everbook.api;

import io.everbook.protocol.CommandHeaderEncoder;
import io.everbook.protocol.MessageHeaderEncoder;
import io.everbook.protocol.SetClientIdWindowEncoder;
import org.agrona.MutableDirectBuffer;

/**
 * Keeps the client order ids of the session's most recently closed orders in use, which makes retries idempotent: an
 * order that is resent after it has filled does not trade twice (ID-3). The duplicate receives OrderRepeated, with the
 * status of the original order, and then CommandRejected with DUPLICATE_CLIENT_ORDER_ID.
 *
 * <p>A session initially has no window. If a gateway's key logs the session on before its first command, it has a
 * window of 1,024 orders.
 *
 * <p>The response is CommandAccepted or CommandRejected. The command requires logic version 4 and the TRADER role.
 */
public final class SetClientIdWindow extends Command<SetClientIdWindow> {
    private final MessageHeaderEncoder messageHeader = new MessageHeaderEncoder();
    private final SetClientIdWindowEncoder encoder = new SetClientIdWindowEncoder();
    private int orders;

    /**
     * Creates the command with every field at its default.
     */
    public SetClientIdWindow() {
    }

    /**
     * Sets the size of the window. If the window shrinks, the newest ids are kept.
     *
     * @param orders the number of closed orders, up to 16,384; with 0, the default, an id can be reused as soon as its
     *     order is closed.
     * @return this.
     */
    public SetClientIdWindow orders(final int orders) {
        this.orders = orders;
        return this;
    }

    @Override
    public int templateId() {
        return SetClientIdWindowEncoder.TEMPLATE_ID;
    }

    @Override
    int blockLength() {
        return SetClientIdWindowEncoder.BLOCK_LENGTH;
    }

    @Override
    CommandHeaderEncoder encodeBody(final MutableDirectBuffer buffer, final int offset) {
        encoder.wrapAndApplyHeader(buffer, offset, messageHeader).orders(orders);
        return encoder.header();
    }

    @Override
    SetClientIdWindow self() {
        return this;
    }
}
