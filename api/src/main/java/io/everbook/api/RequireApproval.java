package io.everbook.api;

import io.everbook.protocol.CommandHeaderEncoder;
import io.everbook.protocol.MessageHeaderEncoder;
import io.everbook.protocol.RequireApprovalEncoder;
import org.agrona.MutableDirectBuffer;

/**
 * Places a type of MARKET_OPS or SYSTEM command under dual control (four-eyes approval). The first submission of such a
 * command receives the reason AWAITS_APPROVAL. The command is executed when the holder of a key with a different name
 * submits the same command within an hour. While any command is under dual control, this command and {@link DefineKey}
 * are also under dual control.
 *
 * <p>The response is CommandAccepted or CommandRejected. The command requires a replicated exchange, logic version 3
 * and the SYSTEM role.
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
     * Sets the type of command.
     *
     * @param commandTemplate the command's {@link Command#templateId()}; must not be a command that a TRADER may send.
     * @return this.
     */
    public RequireApproval commandTemplate(final int commandTemplate) {
        this.commandTemplate = commandTemplate;
        return this;
    }

    /**
     * Sets whether the command type requires dual control.
     *
     * @param required true, the default, to require it.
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
