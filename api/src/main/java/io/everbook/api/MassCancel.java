package io.everbook.api;

import io.everbook.protocol.MassCancelEncoder;
import io.everbook.protocol.MessageHeaderEncoder;
import io.everbook.protocol.Side;
import org.agrona.MutableDirectBuffer;

/**
 * Cancels up to 10,000 orders of one session, oldest first (MAS-1, SEQ-5). The selection can be restricted to one
 * instrument, side or account; instrument 0 selects all instruments.
 *
 * <p>The owning session receives an OrderCancelled for each order. The response is then MassCancelled, with the numbers
 * of cancelled and remaining orders. The command requires the TRADER role for the sender's own orders, the RISK role
 * for another session of the same participant, and the MARKET_OPS or SYSTEM role for any other session.
 *
 * <p>Orders on which paused matching depends count as remaining, and are cancelled when it is done (WRK-2).
 */
public final class MassCancel extends Command<MassCancel> {
    private final MessageHeaderEncoder messageHeader = new MessageHeaderEncoder();
    private final MassCancelEncoder encoder = new MassCancelEncoder();
    private int targetSession;
    private Side side;
    private int account;

    /**
     * Creates the command with every field at its default.
     */
    public MassCancel() {
    }

    /**
     * Sets the session whose orders are cancelled.
     *
     * @param targetSession the session id, or 0, the default, for the sending session.
     * @return this.
     */
    public MassCancel targetSession(final int targetSession) {
        this.targetSession = targetSession;
        return this;
    }

    /**
     * Restricts the cancellation to one side.
     *
     * @param side BUY or SELL, or null, the default, for both sides.
     * @return this.
     */
    public MassCancel side(final Side side) {
        this.side = side;
        return this;
    }

    /**
     * Restricts the cancellation to one account.
     *
     * @param account the account id, or 0, the default, for all accounts.
     * @return this.
     */
    public MassCancel account(final int account) {
        this.account = account;
        return this;
    }

    @Override
    public int templateId() {
        return MassCancelEncoder.TEMPLATE_ID;
    }

    @Override
    int blockLength() {
        return MassCancelEncoder.BLOCK_LENGTH;
    }

    @Override
    void encodeBody(final MutableDirectBuffer buffer, final int offset) {
        encoder.wrapAndApplyHeader(buffer, offset, messageHeader)
            .targetSession(targetSession)
            .side(null == side ? Side.NULL_VAL : side)
            .account(account);
    }

    @Override
    MassCancel self() {
        return this;
    }
}
