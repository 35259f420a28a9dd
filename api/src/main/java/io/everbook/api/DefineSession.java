package io.everbook.api;

import io.everbook.protocol.CommandHeaderEncoder;
import io.everbook.protocol.DefineSessionEncoder;
import io.everbook.protocol.MessageHeaderEncoder;
import org.agrona.MutableDirectBuffer;

/**
 * Defines a trading session of a participant.
 *
 * <p>The response is SessionDefined or CommandRejected. The command requires the SYSTEM role.
 */
public final class DefineSession extends Command<DefineSession> {
    private final MessageHeaderEncoder messageHeader = new MessageHeaderEncoder();
    private final DefineSessionEncoder encoder = new DefineSessionEncoder();
    private int newSession;
    private int participant;
    private int window = 64;
    private boolean trader = true;
    private boolean risk;
    private boolean marketOps;
    private boolean system;
    private boolean custody;
    private boolean withdraw;
    private boolean enrol;
    private boolean prices;

    /**
     * Creates the command with every field at its default.
     */
    public DefineSession() {
    }

    /**
     * Sets the id of the new session, above 0.
     *
     * @param newSession the session.
     * @return this.
     */
    public DefineSession newSession(final int newSession) {
        this.newSession = newSession;
        return this;
    }

    /**
     * Sets the owning participant.
     *
     * @param participant the id of a defined participant.
     * @return this.
     */
    public DefineSession participant(final int participant) {
        this.participant = participant;
        return this;
    }

    /**
     * Sets how many decided commands the engine remembers for the session in order to detect duplicates. This is also
     * the maximum number of commands in flight.
     *
     * @param window a power of two, 1 to 4,096.
     * @return this.
     */
    public DefineSession window(final int window) {
        this.window = window;
        return this;
    }

    /**
     * Sets whether the session has the TRADER role. The default is true.
     *
     * @param trader true to grant the role.
     * @return this.
     */
    public DefineSession trader(final boolean trader) {
        this.trader = trader;
        return this;
    }

    /**
     * Sets whether the session has the RISK role.
     *
     * @param risk true to grant the role.
     * @return this.
     */
    public DefineSession risk(final boolean risk) {
        this.risk = risk;
        return this;
    }

    /**
     * Sets whether the session has the MARKET_OPS role.
     *
     * @param marketOps true to grant the role.
     * @return this.
     */
    public DefineSession marketOps(final boolean marketOps) {
        this.marketOps = marketOps;
        return this;
    }

    /**
     * Sets whether the session has the SYSTEM role.
     *
     * @param system true to grant the role.
     * @return this.
     */
    public DefineSession system(final boolean system) {
        this.system = system;
        return this;
    }

    /**
     * Sets whether the session has the CUSTODY role, which requires logic version 7.
     *
     * @param custody true for a wallet service. It can have no other role, so also call {@code trader(false)}.
     * @return this.
     */
    public DefineSession custody(final boolean custody) {
        this.custody = custody;
        return this;
    }

    /**
     * Sets whether the session has the WITHDRAW role, which requires logic version 7.
     *
     * @param withdraw true if the session may request withdrawals and transfers.
     * @return this.
     */
    public DefineSession withdraw(final boolean withdraw) {
        this.withdraw = withdraw;
        return this;
    }

    /**
     * Sets whether the session has the ENROL role, which excludes all others and requires logic version 7.
     *
     * @param enrol true if the session may create retail customers and manage their keys (rule ENR-1).
     * @return this.
     */
    public DefineSession enrol(final boolean enrol) {
        this.enrol = enrol;
        return this;
    }

    /**
     * Sets whether the session has the PRICES role, which requires logic version 7.
     *
     * @param prices true for a price feed. It can have no other role, so also call {@code trader(false)}.
     * @return this.
     */
    public DefineSession prices(final boolean prices) {
        this.prices = prices;
        return this;
    }

    @Override
    public int templateId() {
        return DefineSessionEncoder.TEMPLATE_ID;
    }

    @Override
    int blockLength() {
        return DefineSessionEncoder.BLOCK_LENGTH;
    }

    @Override
    CommandHeaderEncoder encodeBody(final MutableDirectBuffer buffer, final int offset) {
        encoder.wrapAndApplyHeader(buffer, offset, messageHeader)
            .newSession(newSession)
            .participant(participant)
            .window(window);
        encoder.roles().trader(trader).risk(risk).marketOps(marketOps).system(system).custody(custody)
            .withdraw(withdraw).enrol(enrol).prices(prices);
        return encoder.header();
    }

    @Override
    DefineSession self() {
        return this;
    }
}
