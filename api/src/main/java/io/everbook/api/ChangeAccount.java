package io.everbook.api;

import io.everbook.protocol.ChangeAccountEncoder;
import io.everbook.protocol.CommandHeaderEncoder;
import io.everbook.protocol.MessageHeaderEncoder;
import org.agrona.MutableDirectBuffer;

/**
 * Operates the kill switch of an account (KIL-1). Disabling an account cancels its orders, and new orders are rejected
 * until the account is enabled again.
 *
 * <p>The response is AccountChanged, after the events of the cancelled orders, or CommandRejected. The command requires
 * the RISK role for an account of the sender's participant, or the SYSTEM role for any account. From logic version 2
 * on, only SYSTEM can enable an account that SYSTEM has disabled.
 */
public final class ChangeAccount extends Command<ChangeAccount> {
    private final MessageHeaderEncoder messageHeader = new MessageHeaderEncoder();
    private final ChangeAccountEncoder encoder = new ChangeAccountEncoder();
    private int account;
    private boolean enabled = true;

    /**
     * Creates the command with every field at its default.
     */
    public ChangeAccount() {
    }

    /**
     * Sets the account.
     *
     * @param account the account id, above 0.
     * @return this.
     */
    public ChangeAccount account(final int account) {
        this.account = account;
        return this;
    }

    /**
     * Sets whether the account may trade. The default is true.
     *
     * @param enabled false to cancel the account's orders and reject new ones.
     * @return this.
     */
    public ChangeAccount enabled(final boolean enabled) {
        this.enabled = enabled;
        return this;
    }

    @Override
    public int templateId() {
        return ChangeAccountEncoder.TEMPLATE_ID;
    }

    @Override
    int blockLength() {
        return ChangeAccountEncoder.BLOCK_LENGTH;
    }

    @Override
    CommandHeaderEncoder encodeBody(final MutableDirectBuffer buffer, final int offset) {
        encoder.wrapAndApplyHeader(buffer, offset, messageHeader)
            .account(account)
            .enabled((short) (enabled ? 1 : 0));
        return encoder.header();
    }

    @Override
    ChangeAccount self() {
        return this;
    }
}
