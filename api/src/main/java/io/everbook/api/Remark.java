package io.everbook.api;

import io.everbook.protocol.CommandHeaderEncoder;
import io.everbook.protocol.MessageHeaderEncoder;
import io.everbook.protocol.RemarkEncoder;
import org.agrona.MutableDirectBuffer;

/**
 * Puts a {@link #memo} into the log, in its place among the session's commands and events, and changes nothing (rule
 * MEM-1).
 *
 * <p>Answered by CommandAccepted or CommandRejected. Needs logic version 5 and the role TRADER.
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
