package io.everbook.api;

import io.everbook.protocol.ExplainEncoder;
import io.everbook.protocol.MessageHeaderEncoder;
import org.agrona.MutableDirectBuffer;

/**
 * Records in the log the reason for the commands that the session sends next on its connection. The audit trail shows
 * the reason with each of them.
 *
 * <p>The response is CommandAccepted or CommandRejected. The command requires a replicated exchange, logic version 3
 * and a role other than TRADER.
 */
public final class Explain extends Command<Explain> {
    private final MessageHeaderEncoder messageHeader = new MessageHeaderEncoder();
    private final ExplainEncoder encoder = new ExplainEncoder();
    private byte[] text = new byte[ExplainEncoder.textLength()];

    /**
     * Creates the command with every field at its default.
     */
    public Explain() {
    }

    /**
     * Sets the reason.
     *
     * @param text up to 256 bytes of UTF-8.
     * @return this.
     * @throws EverbookException if the text is too long.
     */
    public Explain text(final String text) {
        this.text = FieldText.utf8("a reason", text, ExplainEncoder.textLength());
        return this;
    }

    @Override
    public int templateId() {
        return ExplainEncoder.TEMPLATE_ID;
    }

    @Override
    int blockLength() {
        return ExplainEncoder.BLOCK_LENGTH;
    }

    @Override
    void encodeBody(final MutableDirectBuffer buffer, final int offset) {
        encoder.wrapAndApplyHeader(buffer, offset, messageHeader).putText(text, 0);
    }

    @Override
    Explain self() {
        return this;
    }
}
