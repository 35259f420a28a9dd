package io.everbook.api;

import io.everbook.protocol.MessageHeaderEncoder;
import io.everbook.protocol.RemoveInstrumentEncoder;
import org.agrona.MutableDirectBuffer;

/**
 * Permanently removes the command's instrument and cancels its orders (INS-1). The instrument id cannot be reused.
 *
 * <p>The response is InstrumentRemoved or CommandRejected. The command requires the MARKET_OPS role. From logic version
 * 7 on, it is rejected with OPEN_POSITIONS while an account has a position in the instrument (RSK-6).
 */
public final class RemoveInstrument extends Command<RemoveInstrument> {
    private final MessageHeaderEncoder messageHeader = new MessageHeaderEncoder();
    private final RemoveInstrumentEncoder encoder = new RemoveInstrumentEncoder();

    /**
     * Creates the command with every field at its default.
     */
    public RemoveInstrument() {
    }

    @Override
    public int templateId() {
        return RemoveInstrumentEncoder.TEMPLATE_ID;
    }

    @Override
    int blockLength() {
        return RemoveInstrumentEncoder.BLOCK_LENGTH;
    }

    @Override
    void encodeBody(final MutableDirectBuffer buffer, final int offset) {
        encoder.wrapAndApplyHeader(buffer, offset, messageHeader);
    }

    @Override
    RemoveInstrument self() {
        return this;
    }
}
