package io.everbook.api;

import io.everbook.protocol.CloseAccountEncoder;
import io.everbook.protocol.CommandHeaderEncoder;
import io.everbook.protocol.MessageHeaderEncoder;
import org.agrona.MutableDirectBuffer;

/**
 * Closes an account, which frees its id and its place under the limit of accounts (ACC-1). The account must have no
 * order, balance or position, and must not be a session's default account. Its trades can no longer be busted or
 * corrected. Answered by CommandAccepted or CommandRejected. Needs the SYSTEM role and logic version 7.
 */
public final class CloseAccount extends Command<CloseAccount> {
    private final MessageHeaderEncoder messageHeader = new MessageHeaderEncoder();
    private final CloseAccountEncoder encoder = new CloseAccountEncoder();
    private int account;

    /**
     * Creates the command with every field at its default.
     */
    public CloseAccount() {
    }

    /**
     * Sets the account.
     *
     * @param account its id, above 0.
     * @return this.
     */
    public CloseAccount account(final int account) {
        this.account = account;
        return this;
    }

    @Override
    public int templateId() {
        return CloseAccountEncoder.TEMPLATE_ID;
    }

    @Override
    int blockLength() {
        return CloseAccountEncoder.BLOCK_LENGTH;
    }

    @Override
    CommandHeaderEncoder encodeBody(final MutableDirectBuffer buffer, final int offset) {
        encoder.wrapAndApplyHeader(buffer, offset, messageHeader).account(account).pad1(0);
        return encoder.header();
    }

    @Override
    CloseAccount self() {
        return this;
    }
}
