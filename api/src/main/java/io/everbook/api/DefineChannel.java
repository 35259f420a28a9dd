package io.everbook.api;

import io.everbook.protocol.CommandHeaderEncoder;
import io.everbook.protocol.DefineChannelEncoder;
import io.everbook.protocol.MessageHeaderEncoder;
import org.agrona.MutableDirectBuffer;

/**
 * Defines the channel of a wallet service, or changes it (CHN-1).
 *
 * <p>The response is ChannelStatus or CommandRejected. The command requires logic version 7 and the SYSTEM role.
 */
public final class DefineChannel extends Command<DefineChannel> {
    private final MessageHeaderEncoder messageHeader = new MessageHeaderEncoder();
    private final DefineChannelEncoder encoder = new DefineChannelEncoder();
    private int channel;
    private int custodySession;
    private boolean suspended;

    /** Creates the command with every field at its default. */
    public DefineChannel() {
    }

    /**
     * Sets the channel.
     *
     * @param channel the channel, from 1 to 1,023.
     * @return this.
     */
    public DefineChannel channel(final int channel) {
        this.channel = channel;
        return this;
    }

    /**
     * Sets the wallet service's session.
     *
     * @param custodySession the wallet service's session, which has the role CUSTODY.
     * @return this.
     */
    public DefineChannel custodySession(final int custodySession) {
        this.custodySession = custodySession;
        return this;
    }

    /**
     * Sets whether the channel is out of service.
     *
     * @param suspended whether the channel is out of service.
     * @return this.
     */
    public DefineChannel suspended(final boolean suspended) {
        this.suspended = suspended;
        return this;
    }

    @Override
    public int templateId() {
        return DefineChannelEncoder.TEMPLATE_ID;
    }

    @Override
    int blockLength() {
        return DefineChannelEncoder.BLOCK_LENGTH;
    }

    @Override
    CommandHeaderEncoder encodeBody(final MutableDirectBuffer buffer, final int offset) {
        encoder.wrapAndApplyHeader(buffer, offset, messageHeader)
            .channel(channel).custodySession(custodySession).suspended((short) (suspended ? 1 : 0));
        return encoder.header();
    }

    @Override
    DefineChannel self() {
        return this;
    }
}
