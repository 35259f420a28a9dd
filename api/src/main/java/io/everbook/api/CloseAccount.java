package io.everbook.api;

import io.everbook.protocol.CloseAccountEncoder;
import io.everbook.protocol.CommandHeaderEncoder;
import io.everbook.protocol.MessageHeaderEncoder;
import org.agrona.MutableDirectBuffer;

/**
 * Closes an account (ACC-1). Its id can be reused, and it no longer counts towards the account limit. The account must
 * have no order, balance or position, and must not be a session's default account. Its trades can no longer be busted
 * or corrected.
 *
 * <p>The response is CommandAccepted or CommandRejected. The command requires logic version 7 and the SYSTEM role.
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
     * @param account the account id, above 0.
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
