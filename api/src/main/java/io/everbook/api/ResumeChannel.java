package io.everbook.api;

import io.everbook.protocol.CommandHeaderEncoder;
import io.everbook.protocol.MessageHeaderEncoder;
import io.everbook.protocol.ResumeChannelEncoder;
import org.agrona.MutableDirectBuffer;

/**
 * Opens a channel once the exchange has applied the whole log of its wallet service (RES-3).
 *
 * <p>The response is ChannelStatus or CommandRejected. The command requires logic version 7 and the CUSTODY role.
 */
public final class ResumeChannel extends Command<ResumeChannel> {
    private final MessageHeaderEncoder messageHeader = new MessageHeaderEncoder();
    private final ResumeChannelEncoder encoder = new ResumeChannelEncoder();
    private long lastEntry;
    private int channel;
    private int generation;

    /** Creates the command with every field at its default. */
    public ResumeChannel() {
    }

    /**
     * Sets the number of the last entry in the wallet service's log.
     *
     * @param lastEntry the number of the last entry in the wallet service's log.
     * @return this.
     */
    public ResumeChannel lastEntry(final long lastEntry) {
        this.lastEntry = lastEntry;
        return this;
    }

    /**
     * Sets the channel.
     *
     * @param channel the channel.
     * @return this.
     */
    public ResumeChannel channel(final int channel) {
        this.channel = channel;
        return this;
    }

    /**
     * Sets the newest generation that the wallet service knows.
     *
     * @param generation the newest generation that the wallet service knows.
     * @return this.
     */
    public ResumeChannel generation(final int generation) {
        this.generation = generation;
        return this;
    }

    @Override
    public int templateId() {
        return ResumeChannelEncoder.TEMPLATE_ID;
    }

    @Override
    int blockLength() {
        return ResumeChannelEncoder.BLOCK_LENGTH;
    }

    @Override
    CommandHeaderEncoder encodeBody(final MutableDirectBuffer buffer, final int offset) {
        encoder.wrapAndApplyHeader(buffer, offset, messageHeader)
            .lastEntry(lastEntry).channel(channel).generation(generation);
        return encoder.header();
    }

    @Override
    ResumeChannel self() {
        return this;
    }
}
