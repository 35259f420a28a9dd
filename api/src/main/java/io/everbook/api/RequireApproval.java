package io.everbook.api;

import io.everbook.protocol.CommandHeaderEncoder;
import io.everbook.protocol.MessageHeaderEncoder;
import io.everbook.protocol.RequireApprovalEncoder;
import org.agrona.MutableDirectBuffer;

/**
 * Has a command of MARKET_OPS or SYSTEM sessions take two persons: the first is answered AWAITS_APPROVAL, and it is
 * carried out when the holder of a key of another name sends the same within an hour. While any command takes two, so
 * do this one and {@link DefineKey}.
 *
 * <p>Answered by CommandAccepted or CommandRejected. Needs several sites on logic version 3, and
 * the SYSTEM role.
 */
public final class RequireApproval extends Command<RequireApproval> {
    private final MessageHeaderEncoder messageHeader = new MessageHeaderEncoder();
    private final RequireApprovalEncoder encoder = new RequireApprovalEncoder();
    private int commandTemplate;
    private boolean required = true;

    /**
     * Creates the command with every field at its default.
     */
    public RequireApproval() {
    }

    /**
     * Sets the kind of command.
     *
     * @param commandTemplate its {@link Command#templateId()}; none that a TRADER may send.
     * @return this.
     */
    public RequireApproval commandTemplate(final int commandTemplate) {
        this.commandTemplate = commandTemplate;
        return this;
    }

    /**
     * Sets whether it takes two.
     *
     * @param required true unless set.
     * @return this.
     */
    public RequireApproval required(final boolean required) {
        this.required = required;
        return this;
    }

    @Override
    public int templateId() {
        return RequireApprovalEncoder.TEMPLATE_ID;
    }

    @Override
    int blockLength() {
        return RequireApprovalEncoder.BLOCK_LENGTH;
    }

    @Override
    CommandHeaderEncoder encodeBody(final MutableDirectBuffer buffer, final int offset) {
        encoder.wrapAndApplyHeader(buffer, offset, messageHeader)
            .commandTemplate(commandTemplate).required((short) (required ? 1 : 0));
        return encoder.header();
    }

    @Override
    RequireApproval self() {
        return this;
    }
}
