package io.everbook.api;

import io.everbook.protocol.ChangeInstrumentEncoder;
import io.everbook.protocol.MessageHeaderEncoder;
import org.agrona.MutableDirectBuffer;

/**
 * Replaces all of an instrument's filters: the tick size, lot size, price range and quantity range (INS-1). Live orders
 * that violate the new filters are cancelled.
 *
 * <p>The response is InstrumentDefined or CommandRejected. The command requires the MARKET_OPS role.
 */
public final class ChangeInstrument extends Command<ChangeInstrument> {
    private final MessageHeaderEncoder messageHeader = new MessageHeaderEncoder();
    private final ChangeInstrumentEncoder encoder = new ChangeInstrumentEncoder();
    private long tickSize = 1;
    private long lotSize = 1;
    private long minPrice = 1;
    private long maxPrice = Long.MAX_VALUE;
    private long minQuantity = 1;
    private long maxQuantity = Long.MAX_VALUE;

    /**
     * Creates the command with every field at its default.
     */
    public ChangeInstrument() {
    }

    /**
     * Sets the tick size. Every price must be a multiple of it.
     *
     * @param tickSize the price increment in price units, above 0.
     * @return this.
     */
    public ChangeInstrument tickSize(final long tickSize) {
        this.tickSize = tickSize;
        return this;
    }

    /**
     * Sets the lot size. Every quantity must be a multiple of it.
     *
     * @param lotSize the quantity increment in quantity units, above 0.
     * @return this.
     */
    public ChangeInstrument lotSize(final long lotSize) {
        this.lotSize = lotSize;
        return this;
    }

    /**
     * Sets the range of valid prices.
     *
     * @param minPrice the lowest valid price, in price units.
     * @param maxPrice the highest valid price, in price units.
     * @return this.
     */
    public ChangeInstrument priceRange(final long minPrice, final long maxPrice) {
        this.minPrice = minPrice;
        this.maxPrice = maxPrice;
        return this;
    }

    /**
     * Sets the range of valid quantities.
     *
     * @param minQuantity the smallest valid quantity, in quantity units, above 0.
     * @param maxQuantity the largest valid quantity, in quantity units.
     * @return this.
     */
    public ChangeInstrument quantityRange(final long minQuantity, final long maxQuantity) {
        this.minQuantity = minQuantity;
        this.maxQuantity = maxQuantity;
        return this;
    }

    @Override
    public int templateId() {
        return ChangeInstrumentEncoder.TEMPLATE_ID;
    }

    @Override
    int blockLength() {
        return ChangeInstrumentEncoder.BLOCK_LENGTH;
    }

    @Override
    void encodeBody(final MutableDirectBuffer buffer, final int offset) {
        encoder.wrapAndApplyHeader(buffer, offset, messageHeader)
            .tickSize(tickSize)
            .lotSize(lotSize)
            .minPrice(minPrice)
            .maxPrice(maxPrice)
            .minQuantity(minQuantity)
            .maxQuantity(maxQuantity);
    }

    @Override
    ChangeInstrument self() {
        return this;
    }
}
