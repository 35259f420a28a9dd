package io.everbook.api;

import io.everbook.protocol.ChangeSessionEncoder;
import io.everbook.protocol.DisconnectPolicy;
import io.everbook.protocol.MessageHeaderEncoder;
import io.everbook.protocol.SelfTradePrevention;
import org.agrona.MutableDirectBuffer;

/**
 * Replaces all of a session's settings: cancel-on-disconnect (COD-1), the rate limit for new orders (THR-1), the
 * default account and the default self-trade prevention mode (SMP-1). A field that is not set returns to the default of
 * a new session.
 *
 * <p>The response is SessionChanged or CommandRejected. The command requires the RISK role for a session of the
 * sender's participant, or the SYSTEM role for any session. From logic version 2 on, RISK cannot relax a limit that
 * SYSTEM has set.
 */
public final class ChangeSession extends Command<ChangeSession> {
    private final MessageHeaderEncoder messageHeader = new MessageHeaderEncoder();
    private final ChangeSessionEncoder encoder = new ChangeSessionEncoder();
    private int targetSession;
    private int account;
    private long graceNs;
    private int throttleLimit;
    private long throttleWindowNs;
    private SelfTradePrevention selfTradePrevention = SelfTradePrevention.NONE;
    private DisconnectPolicy disconnectPolicy = DisconnectPolicy.KEEP;

    /**
     * Creates the command with every field at its default.
     */
    public ChangeSession() {
    }

    /**
     * Sets the session to change.
     *
     * @param targetSession the session id.
     * @return this.
     */
    public ChangeSession targetSession(final int targetSession) {
        this.targetSession = targetSession;
        return this;
    }

    /**
     * Sets the default account for orders that do not specify one.
     *
     * @param account an account of the session's participant, or 0, the default, for none.
     * @return this.
     */
    public ChangeSession account(final int account) {
        this.account = account;
        return this;
    }

    /**
     * Keeps the session's orders when its connection is lost. This is the default.
     *
     * @return this.
     */
    public ChangeSession keepOnDisconnect() {
        this.disconnectPolicy = DisconnectPolicy.KEEP;
        this.graceNs = 0;
        return this;
    }

    /**
     * Cancels the session's orders when its connection is lost.
     *
     * @return this.
     */
    public ChangeSession cancelOnDisconnect() {
        this.disconnectPolicy = DisconnectPolicy.CANCEL;
        this.graceNs = 0;
        return this;
    }

    /**
     * Cancels the session's orders when its connection is lost, unless it logs on again within a grace period.
     *
     * @param graceNs the grace period, in nanoseconds of engine time.
     * @return this.
     */
    public ChangeSession cancelOnDisconnectAfter(final long graceNs) {
        this.disconnectPolicy = DisconnectPolicy.CANCEL_AFTER_GRACE;
        this.graceNs = graceNs;
        return this;
    }

    /**
     * Limits the number of new orders that the session may send within a rolling window. By default only the exchange's
     * own limit applies, if it has one.
     *
     * @param throttleLimit the number of orders, up to 4,096, or 0 for the default.
     * @param windowNs the window, in nanoseconds of engine time.
     * @return this.
     */
    public ChangeSession throttle(final int throttleLimit, final long windowNs) {
        this.throttleLimit = throttleLimit;
        this.throttleWindowNs = windowNs;
        return this;
    }

    /**
     * Sets the self-trade prevention mode for orders that do not specify one. The default is NONE.
     *
     * @param selfTradePrevention the mode.
     * @return this.
     */
    public ChangeSession selfTradePrevention(final SelfTradePrevention selfTradePrevention) {
        this.selfTradePrevention = selfTradePrevention;
        return this;
    }

    @Override
    public int templateId() {
        return ChangeSessionEncoder.TEMPLATE_ID;
    }

    @Override
    int blockLength() {
        return ChangeSessionEncoder.BLOCK_LENGTH;
    }

    @Override
    void encodeBody(final MutableDirectBuffer buffer, final int offset) {
        encoder.wrapAndApplyHeader(buffer, offset, messageHeader)
            .targetSession(targetSession)
            .account(account)
            .graceNs(graceNs)
            .throttleWindowNs(throttleWindowNs)
            .throttleLimit(throttleLimit)
            .selfTradePrevention(selfTradePrevention)
            .disconnectPolicy(disconnectPolicy);
    }

    @Override
    ChangeSession self() {
        return this;
    }
}
