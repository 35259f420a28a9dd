package io.everbook.api;

import io.everbook.protocol.ExtensionAdminCommandEncoder;
import io.everbook.protocol.ExtensionCommandEncoder;
import io.everbook.protocol.MessageHeaderEncoder;
import org.agrona.MutableDirectBuffer;

import java.util.Arrays;

/**
 * A command that an extension defines (rule EXT-2). An extension usually offers factory methods that fill it in.
 *
 * <p>The response is CommandAccepted or CommandRejected. The command requires logic version 7 and the role that the
 * extension names for its type.
 */
public final class ExtensionCommand extends Command<ExtensionCommand> {
    private final MessageHeaderEncoder messageHeader = new MessageHeaderEncoder();
    private final ExtensionAdminCommandEncoder encoder = new ExtensionAdminCommandEncoder();
    private final boolean isAdministrative;
    private final int extension;
    private final int type;
    private final long[] values;
    private int account;

    private ExtensionCommand(final boolean isAdministrative, final int extension, final int type) {
        if (Math.min(extension, type) < 0 || Math.max(extension, type) > ExtensionCommandEncoder.extensionMaxValue()) {
            throw new EverbookException(
                "an extension id and a command type must be from 0 to 65534, but are " + extension + " and " + type);
        }
        this.isAdministrative = isAdministrative;
        this.extension = extension;
        this.type = type;
        values = new long[
            isAdministrative ? ExtensionAdminCommandEncoder.valuesLength() : ExtensionCommandEncoder.valuesLength()];
    }

    /**
     * Creates a command with up to 32 values for the role TRADER, RISK, WITHDRAW or PRICES.
     *
     * @param extension the extension id.
     * @param type the command type.
     * @return a command whose values are 0.
     */
    public static ExtensionCommand of(final int extension, final int type) {
        return new ExtensionCommand(false, extension, type);
    }

    /**
     * Creates a command with up to 56 values for the role MARKET_OPS or SYSTEM. It appears in the audit trail and can
     * be placed under dual control.
     *
     * @param extension the extension id.
     * @param type the command type.
     * @return a command whose values are 0.
     */
    public static ExtensionCommand administrative(final int extension, final int type) {
        return new ExtensionCommand(true, extension, type);
    }

    /**
     * Sets the account that the command concerns.
     *
     * @param account the account id, or 0, the default, for the session's default account.
     * @return this.
     */
    public ExtensionCommand account(final int account) {
        this.account = account;
        return this;
    }

    /**
     * Sets one value.
     *
     * @param index its index, from 0.
     * @param value the value.
     * @return this.
     */
    public ExtensionCommand value(final int index, final long value) {
        requireIndex(index);
        values[index] = value;
        return this;
    }

    /**
     * Sets the first values, and clears the others.
     *
     * @param first the values from index 0 on.
     * @return this.
     */
    public ExtensionCommand values(final long... first) {
        requireIndex(Math.max(0, first.length - 1));
        Arrays.fill(values, 0);
        System.arraycopy(first, 0, values, 0, first.length);
        return this;
    }

    private void requireIndex(final int index) {
        if (index < 0 || index >= values.length) {
            throw new EverbookException("this command has " + values.length + " values, so there is no index " + index);
        }
    }

    @Override
    public int templateId() {
        return isAdministrative ? ExtensionAdminCommandEncoder.TEMPLATE_ID : ExtensionCommandEncoder.TEMPLATE_ID;
    }

    @Override
    int blockLength() {
        return isAdministrative ? ExtensionAdminCommandEncoder.BLOCK_LENGTH : ExtensionCommandEncoder.BLOCK_LENGTH;
    }

    /** The two messages differ only in their template id and in the length of their last field. */
    @Override
    void encodeBody(final MutableDirectBuffer buffer, final int offset) {
        encoder.wrapAndApplyHeader(buffer, offset, messageHeader)
            .extension(extension)
            .commandType(type)
            .account(account);
        for (int i = 0; i < values.length; i++) {
            encoder.values(i, values[i]);
        }
        messageHeader.templateId(templateId()).blockLength(blockLength());
    }

    @Override
    ExtensionCommand self() {
        return this;
    }
}
