package io.everbook.api;

import io.everbook.protocol.CommandHeaderEncoder;
import io.everbook.protocol.MessageHeaderEncoder;
import io.everbook.protocol.RemarkEncoder;
import org.agrona.MutableDirectBuffer;

/**
 * Writes a {@link #memo} to the log, in order with the session's commands and events (rule MEM-1). The command has no
 * other effect.
 *
 * <p>The response is CommandAccepted or CommandRejected. The command requires logic version 5 and the TRADER role.
 */
public final class Remark extends Command<Remark> {
    private final MessageHeaderEncoder messageHeader = new MessageHeaderEncoder();
    private final RemarkEncoder encoder = new RemarkEncoder();

    /**
     * Creates the command without a memo.
     */
    public Remark() {
    }

    @Override
    public int templateId() {
        return RemarkEncoder.TEMPLATE_ID;
    }

    @Override
    int blockLength() {
        return RemarkEncoder.BLOCK_LENGTH;
    }

    @Override
    CommandHeaderEncoder encodeBody(final MutableDirectBuffer buffer, final int offset) {
        return encoder.wrapAndApplyHeader(buffer, offset, messageHeader).header();
    }

    @Override
    Remark self() {
        return this;
    }
}
