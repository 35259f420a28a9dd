package io.everbook.api;

import io.everbook.protocol.CommandHeaderEncoder;
import io.everbook.protocol.MessageHeaderEncoder;
import io.everbook.protocol.RaiseLimitsEncoder;
import org.agrona.MutableDirectBuffer;

/**
 * Raises the engine's capacity limits from the next command on, at the same sequence on all sites (rule CAP-1). Do not
 * change the engine's configuration: it holds the limits with which the exchange started.
 *
 * <p>The response is CommandAccepted or CommandRejected. If any value is below the current limit or above the maximum,
 * the reason is INVALID_FIELD and no limit is raised. The command requires logic version 6 and the SYSTEM role.
 */
public final class RaiseLimits extends Command<RaiseLimits> {
    private final MessageHeaderEncoder messageHeader = new MessageHeaderEncoder();
    private final RaiseLimitsEncoder encoder = new RaiseLimitsEncoder();
    private int maxOrders;
    private int maxParticipants;
    private int maxSessions;
    private int maxConnections;
    private int maxInstruments;
    private int maxAccounts;

    /** Creates a command that leaves every limit unchanged. */
    public RaiseLimits() {
    }

    /**
     * Sets how many orders may be live at once.
     *
     * @param maxOrders up to 16,777,216; 0 keeps the current limit.
     * @return this.
     */
    public RaiseLimits maxOrders(final int maxOrders) {
        this.maxOrders = maxOrders;
        return this;
    }

    /**
     * Sets how many participants may be defined, the operator included.
     *
     * @param maxParticipants up to 1,048,576; 0 keeps the current limit.
     * @return this.
     */
    public RaiseLimits maxParticipants(final int maxParticipants) {
        this.maxParticipants = maxParticipants;
        return this;
    }

    /**
     * Sets how many sessions may be defined, the operator's included.
     *
     * @param maxSessions up to 1,048,576; 0 keeps the current limit.
     * @return this.
     */
    public RaiseLimits maxSessions(final int maxSessions) {
        this.maxSessions = maxSessions;
        return this;
    }

    /**
     * Sets how many connections may be open at once.
     *
     * @param maxConnections up to 1,048,576; 0 keeps the current limit.
     * @return this.
     */
    public RaiseLimits maxConnections(final int maxConnections) {
        this.maxConnections = maxConnections;
        return this;
    }

    /**
     * Sets how many instruments may be defined, removed ones included.
     *
     * @param maxInstruments up to 1,048,576; 0 keeps the current limit.
     * @return this.
     */
    public RaiseLimits maxInstruments(final int maxInstruments) {
        this.maxInstruments = maxInstruments;
        return this;
    }

    /**
     * Sets how many accounts may be defined.
     *
     * @param maxAccounts up to 16,777,215, or 1,048,576 before logic version 7; 0 keeps the current limit.
     * @return this.
     */
    public RaiseLimits maxAccounts(final int maxAccounts) {
        this.maxAccounts = maxAccounts;
        return this;
    }

    @Override
    public int templateId() {
        return RaiseLimitsEncoder.TEMPLATE_ID;
    }

    @Override
    int blockLength() {
        return RaiseLimitsEncoder.BLOCK_LENGTH;
    }

    @Override
    CommandHeaderEncoder encodeBody(final MutableDirectBuffer buffer, final int offset) {
        encoder.wrapAndApplyHeader(buffer, offset, messageHeader)
            .maxOrders(maxOrders).maxParticipants(maxParticipants).maxSessions(maxSessions)
            .maxConnections(maxConnections).maxInstruments(maxInstruments).maxAccounts(maxAccounts);
        return encoder.header();
    }

    @Override
    RaiseLimits self() {
        return this;
    }
}
