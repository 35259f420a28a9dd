package io.everbook.api;

import io.everbook.protocol.MessageHeaderEncoder;
import io.everbook.protocol.SetFeesEncoder;
import org.agrona.MutableDirectBuffer;

/**
 * Sets an account's fee rates in an instrument (FEE-1). The rates apply to orders entered after this command. Account 0
 * sets the default for accounts without their own rates, and instrument 0 sets the default for instruments without
 * their own rates.
 *
 * <p>The response is FeesSet or CommandRejected. The command requires the MARKET_OPS role. Under logic version 1, the
 * RISK role is sufficient for an account of the sender's participant.
 */
public final class SetFees extends Command<SetFees> {
    private final MessageHeaderEncoder messageHeader = new MessageHeaderEncoder();
    private final SetFeesEncoder encoder = new SetFeesEncoder();
    private int account;
    private int makerRate;
    private int takerRate;

    /**
     * Creates the command with every field at its default.
     */
    public SetFees() {
    }

    /**
     * Sets the account.
     *
     * @param account the account id, or 0, the default, for all accounts without their own rates.
     * @return this.
     */
    public SetFees account(final int account) {
        this.account = account;
        return this;
    }

    /**
     * Sets the fee rates. A negative rate is a rebate.
     *
     * @param makerRate the rate for resting orders, in millionths of the notional.
     * @param takerRate the rate for incoming orders, in millionths of the notional.
     * @return this.
     */
    public SetFees rates(final int makerRate, final int takerRate) {
        this.makerRate = makerRate;
        this.takerRate = takerRate;
        return this;
    }

    @Override
    public int templateId() {
        return SetFeesEncoder.TEMPLATE_ID;
    }

    @Override
    int blockLength() {
        return SetFeesEncoder.BLOCK_LENGTH;
    }

    @Override
    void encodeBody(final MutableDirectBuffer buffer, final int offset) {
        encoder.wrapAndApplyHeader(buffer, offset, messageHeader)
            .account(account)
            .makerRate(makerRate)
            .takerRate(takerRate);
    }

    @Override
    SetFees self() {
        return this;
    }
}
