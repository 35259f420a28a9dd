package io.everbook.api;

import io.everbook.protocol.MessageHeaderEncoder;
import io.everbook.protocol.SetBustWindowEncoder;
import org.agrona.MutableDirectBuffer;

/**
 * Sets how many of the partition's latest trades {@link BustTrade} can reach (BST-2). Memory is taken as trades fill
 * the window. A larger window does not bring back trades that have left the previous one.
 *
 * <p>The response is CommandAccepted or CommandRejected. The command requires logic version 7 and the SYSTEM role.
 */
public final class SetBustWindow extends Command<SetBustWindow> {
    /** The window of an exchange that has never set one. */
    public static final int DEFAULT_TRADES = 65_536;
    /** The largest window. */
    public static final int MAX_TRADES = 30_000_000;

    private final MessageHeaderEncoder messageHeader = new MessageHeaderEncoder();
    private final SetBustWindowEncoder encoder = new SetBustWindowEncoder();
    private int trades = DEFAULT_TRADES;

    /**
     * Creates the command with every field at its default.
     */
    public SetBustWindow() {
    }

    /**
     * Sets the size of the window.
     *
     * @param trades 1 to {@link #MAX_TRADES}.
     * @return this.
     */
    public SetBustWindow trades(final int trades) {
        this.trades = trades;
        return this;
    }

    @Override
    public int templateId() {
        return SetBustWindowEncoder.TEMPLATE_ID;
    }

    @Override
    int blockLength() {
        return SetBustWindowEncoder.BLOCK_LENGTH;
    }

    @Override
    void encodeBody(final MutableDirectBuffer buffer, final int offset) {
        encoder.wrapAndApplyHeader(buffer, offset, messageHeader).trades(trades);
    }

    @Override
    SetBustWindow self() {
        return this;
    }
}
