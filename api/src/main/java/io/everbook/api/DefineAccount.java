package io.everbook.api;

import io.everbook.protocol.CommandHeaderEncoder;
import io.everbook.protocol.DefineAccountEncoder;
import io.everbook.protocol.MessageHeaderEncoder;
import org.agrona.MutableDirectBuffer;

/**
 * Defines a trading account for a participant.
 *
 * <p>The response is AccountDefined or CommandRejected. The command requires the RISK role for an account of the
 * sender's participant, or the SYSTEM role for any account.
 */
public final class DefineAccount extends Command<DefineAccount> {
    private final MessageHeaderEncoder messageHeader = new MessageHeaderEncoder();
    private final DefineAccountEncoder encoder = new DefineAccountEncoder();
    private int account;
    private int participant;
    private int tradeGroup;

    /**
     * Creates the command with every field at its default.
     */
    public DefineAccount() {
    }

    /**
     * Sets the id of the new account.
     *
     * @param account the account id, above 0.
     * @return this.
     */
    public DefineAccount account(final int account) {
        this.account = account;
        return this;
    }

    /**
     * Sets the owning participant.
     *
     * @param participant the id of a defined participant.
     * @return this.
     */
    public DefineAccount participant(final int participant) {
        this.participant = participant;
        return this;
    }

    /**
     * Assigns the account to a group of accounts between which self-trade prevention applies (SMP-1).
     *
     * @param tradeGroup the group id, or 0, the default, for no group.
     * @return this.
     */
    public DefineAccount tradeGroup(final int tradeGroup) {
        this.tradeGroup = tradeGroup;
        return this;
    }

    @Override
    public int templateId() {
        return DefineAccountEncoder.TEMPLATE_ID;
    }

    @Override
    int blockLength() {
        return DefineAccountEncoder.BLOCK_LENGTH;
    }

    @Override
    CommandHeaderEncoder encodeBody(final MutableDirectBuffer buffer, final int offset) {
        encoder.wrapAndApplyHeader(buffer, offset, messageHeader)
            .account(account)
            .participant(participant)
            .tradeGroup(tradeGroup);
        return encoder.header();
    }

    @Override
    DefineAccount self() {
        return this;
    }
}
