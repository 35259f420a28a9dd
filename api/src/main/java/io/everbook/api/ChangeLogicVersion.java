package io.everbook.api;

import io.everbook.protocol.ChangeLogicVersionEncoder;
import io.everbook.protocol.CommandHeaderEncoder;
import io.everbook.protocol.MessageHeaderEncoder;
import org.agrona.MutableDirectBuffer;

/**
 * Raises the logic version by one. The new matching rules apply from the next command, at the same sequence on all
 * sites.
 *
 * <p>The response is LogicVersionChanged or CommandRejected. The reject reason is INVALID_FIELD if the version is not
 * the current one plus one, and LOGIC_VERSION_UNSUPPORTED if a site has not yet announced in the log that it supports
 * the version. The command requires the MARKET_OPS or SYSTEM role.
 *
 * <p>From logic version 7, a request for a version from 2 to the current one succeeds and changes nothing. Its response
 * states the current version.
 */
public final class ChangeLogicVersion extends Command<ChangeLogicVersion> {
    private final MessageHeaderEncoder messageHeader = new MessageHeaderEncoder();
    private final ChangeLogicVersionEncoder encoder = new ChangeLogicVersionEncoder();
    private int logicVersion;

    /**
     * Creates the command with every field at its default.
     */
    public ChangeLogicVersion() {
    }

    /**
     * Sets the new logic version.
     *
     * @param logicVersion the current version plus one.
     * @return this.
     */
    public ChangeLogicVersion logicVersion(final int logicVersion) {
        this.logicVersion = logicVersion;
        return this;
    }

    @Override
    public int templateId() {
        return ChangeLogicVersionEncoder.TEMPLATE_ID;
    }

    @Override
    int blockLength() {
        return ChangeLogicVersionEncoder.BLOCK_LENGTH;
    }

    @Override
    CommandHeaderEncoder encodeBody(final MutableDirectBuffer buffer, final int offset) {
        encoder.wrapAndApplyHeader(buffer, offset, messageHeader)
            .logicVersion(logicVersion);
        return encoder.header();
    }

    @Override
    ChangeLogicVersion self() {
        return this;
    }
}
