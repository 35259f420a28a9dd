package io.everbook.api;

import io.everbook.protocol.MessageHeaderEncoder;
import io.everbook.protocol.SetMarketMakerProtectionEncoder;
import org.agrona.MutableDirectBuffer;

/**
 * Limits the quantity that the session's quotes in the command's instrument may trade within a rolling window (MMP-1).
 * When the limit is reached, the quotes are cancelled, and new quotes are rejected until the session sends this command
 * again.
 *
 * <p>The response is MarketMakerProtectionSet or CommandRejected. The command requires the TRADER role.
 */
public final class SetMarketMakerProtection extends Command<SetMarketMakerProtection> {
    private final MessageHeaderEncoder messageHeader = new MessageHeaderEncoder();
    private final SetMarketMakerProtectionEncoder encoder = new SetMarketMakerProtectionEncoder();
    private long windowNs;
    private long quantityLimit;

    /**
     * Creates the command with every field at its default.
     */
    public SetMarketMakerProtection() {
    }

    /**
     * Sets the limit. By default there is none.
     *
     * @param quantityLimit the limit in quantity units, or 0 to disable the protection.
     * @param windowNs the rolling window, in nanoseconds of engine time.
     * @return this.
     */
    public SetMarketMakerProtection limit(final long quantityLimit, final long windowNs) {
        this.quantityLimit = quantityLimit;
        this.windowNs = windowNs;
        return this;
    }

    @Override
    public int templateId() {
        return SetMarketMakerProtectionEncoder.TEMPLATE_ID;
    }

    @Override
    int blockLength() {
        return SetMarketMakerProtectionEncoder.BLOCK_LENGTH;
    }

    @Override
    void encodeBody(final MutableDirectBuffer buffer, final int offset) {
        encoder.wrapAndApplyHeader(buffer, offset, messageHeader)
            .windowNs(windowNs)
            .quantityLimit(quantityLimit);
    }

    @Override
    SetMarketMakerProtection self() {
        return this;
    }
}
