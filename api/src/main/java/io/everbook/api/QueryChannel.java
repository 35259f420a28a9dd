package io.everbook.api;

import io.everbook.protocol.CommandHeaderEncoder;
import io.everbook.protocol.MessageHeaderEncoder;
import io.everbook.protocol.QueryChannelEncoder;
import org.agrona.MutableDirectBuffer;

/**
 * Requests a channel's status and up to 256 of its open withdrawals (CHN-4).
 *
 * <p>The response is ChannelStatus or CommandRejected. The command requires logic version 7 and the CUSTODY or SYSTEM
 * role.
 */
public final class QueryChannel extends Command<QueryChannel> {
    private final MessageHeaderEncoder messageHeader = new MessageHeaderEncoder();
    private final QueryChannelEncoder encoder = new QueryChannelEncoder();
    private long afterWithdrawal;
    private int channel;

    /** Creates the command with every field at its default. */
    public QueryChannel() {
    }

    /**
     * Sets the withdrawal id after which the list starts.
     *
     * @param afterWithdrawal the withdrawal id after which the list starts; 0 for the beginning.
     * @return this.
     */
    public QueryChannel afterWithdrawal(final long afterWithdrawal) {
        this.afterWithdrawal = afterWithdrawal;
        return this;
    }

    /**
     * Sets the channel.
     *
     * @param channel the channel.
     * @return this.
     */
    public QueryChannel channel(final int channel) {
        this.channel = channel;
        return this;
    }

    @Override
    public int templateId() {
        return QueryChannelEncoder.TEMPLATE_ID;
    }

    @Override
    int blockLength() {
        return QueryChannelEncoder.BLOCK_LENGTH;
    }

    @Override
    CommandHeaderEncoder encodeBody(final MutableDirectBuffer buffer, final int offset) {
        encoder.wrapAndApplyHeader(buffer, offset, messageHeader).afterWithdrawal(afterWithdrawal).channel(channel);
        return encoder.header();
    }

    @Override
    QueryChannel self() {
        return this;
    }
}
