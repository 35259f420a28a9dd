package io.everbook.api;

import io.everbook.protocol.DefineInstrumentEncoder;
import io.everbook.protocol.InstrumentState;
import io.everbook.protocol.MessageHeaderEncoder;
import org.agrona.MutableDirectBuffer;

/**
 * Defines an instrument (INS-1), whose id is set with {@link #instrument(int)}. The application chooses what a price
 * unit and a quantity unit stand for. The tick size and the lot size are given in those units, and the engine rejects a
 * price or quantity that is not a multiple of them.
 *
 * <p>The response is InstrumentDefined or CommandRejected. The command requires the MARKET_OPS role.
 */
public final class DefineInstrument extends Command<DefineInstrument> {
    private final MessageHeaderEncoder messageHeader = new MessageHeaderEncoder();
    private final DefineInstrumentEncoder encoder = new DefineInstrumentEncoder();
    private long tickSize = 1;
    private long lotSize = 1;
    private long minPrice = 1;
    private long maxPrice = Long.MAX_VALUE;
    private long minQuantity = 1;
    private long maxQuantity = Long.MAX_VALUE;
    private InstrumentState state = InstrumentState.CONTINUOUS;

    /**
     * Creates the command with every field at its default.
     */
    public DefineInstrument() {
    }

    /**
     * Sets the tick size. Every price must be a multiple of it.
     *
     * @param tickSize the price increment in price units, above 0.
     * @return this.
     */
    public DefineInstrument tickSize(final long tickSize) {
        this.tickSize = tickSize;
        return this;
    }

    /**
     * Sets the lot size. Every quantity must be a multiple of it.
     *
     * @param lotSize the quantity increment in quantity units, above 0.
     * @return this.
     */
    public DefineInstrument lotSize(final long lotSize) {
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
    public DefineInstrument priceRange(final long minPrice, final long maxPrice) {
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
    public DefineInstrument quantityRange(final long minQuantity, final long maxQuantity) {
        this.minQuantity = minQuantity;
        this.maxQuantity = maxQuantity;
        return this;
    }

    /**
     * Sets the initial trading state. The default is CONTINUOUS.
     *
     * @param state the state.
     * @return this.
     */
    public DefineInstrument state(final InstrumentState state) {
        this.state = state;
        return this;
    }

    @Override
    public int templateId() {
        return DefineInstrumentEncoder.TEMPLATE_ID;
    }

    @Override
    int blockLength() {
        return DefineInstrumentEncoder.BLOCK_LENGTH;
    }

    @Override
    void encodeBody(final MutableDirectBuffer buffer, final int offset) {
        encoder.wrapAndApplyHeader(buffer, offset, messageHeader)
            .tickSize(tickSize)
            .lotSize(lotSize)
            .minPrice(minPrice)
            .maxPrice(maxPrice)
            .minQuantity(minQuantity)
            .maxQuantity(maxQuantity)
            .state(state);
    }

    @Override
    DefineInstrument self() {
        return this;
    }
}
