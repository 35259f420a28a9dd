package io.everbook.api;

import io.everbook.protocol.AwaitSafeEncoder;
import io.everbook.protocol.CommandHeaderEncoder;
import io.everbook.protocol.MessageHeaderEncoder;
import org.agrona.MutableDirectBuffer;

/**
 * Requests SafeReached once the record of this command, and so every earlier record, is safe (SAF-6).
 *
 * <p>The response is CommandAccepted or CommandRejected. The command requires logic version 7.
 */
public final class AwaitSafe extends Command<AwaitSafe> {
    private final MessageHeaderEncoder messageHeader = new MessageHeaderEncoder();
    private final AwaitSafeEncoder encoder = new AwaitSafeEncoder();

    /** Creates the command with every field at its default. */
    public AwaitSafe() {
    }

    @Override
    public int templateId() {
        return AwaitSafeEncoder.TEMPLATE_ID;
    }

    @Override
    int blockLength() {
        return AwaitSafeEncoder.BLOCK_LENGTH;
    }

    @Override
    CommandHeaderEncoder encodeBody(final MutableDirectBuffer buffer, final int offset) {
        encoder.wrapAndApplyHeader(buffer, offset, messageHeader);
        return encoder.header();
    }

    @Override
    AwaitSafe self() {
        return this;
    }
}
