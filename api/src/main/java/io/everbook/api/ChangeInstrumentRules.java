package io.everbook.api;

import io.everbook.api.internal.Internal;
import io.everbook.protocol.Allocation;
import io.everbook.protocol.ChangeInstrumentRulesEncoder;
import io.everbook.protocol.MessageHeaderEncoder;
import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Replaces all of an instrument's trading rules: price bands, circuit breaker, auction timing, allocation, order limits
 * and assets. A field that is not set returns to the default of a new instrument, which has no bands, no circuit
 * breaker and FIFO allocation.
 *
 * <p>The response is InstrumentRulesChanged or CommandRejected. The command requires the MARKET_OPS role.
 */
public final class ChangeInstrumentRules extends Command<ChangeInstrumentRules> {
    private final MessageHeaderEncoder messageHeader = new MessageHeaderEncoder();
    private final ChangeInstrumentRulesEncoder encoder = new ChangeInstrumentRulesEncoder();
    private final ChangeInstrumentRulesEncoder fields =
        new ChangeInstrumentRulesEncoder().wrap(new UnsafeBuffer(new byte[blockLength()]), 0);

    /**
     * Creates the command with every field at its default.
     */
    public ChangeInstrumentRules() {
        fields.staticPrice(ChangeInstrumentRulesEncoder.staticPriceNullValue()).allocation(Allocation.FIFO);
    }

    /**
     * Sets the reference price that bands and auctions use until the first trade (BND-1).
     *
     * @param staticPrice the reference price in price units; must be a multiple of the tick size.
     * @return this.
     */
    public ChangeInstrumentRules staticPrice(final long staticPrice) {
        fields.staticPrice(staticPrice);
        return this;
    }

    /**
     * Sets the price bands around the reference price (BND-1).
     *
     * @param entryBand the distance in basis points beyond which a new limit price is rejected, or 0 for no band.
     * @param executionBand the distance in basis points beyond which an order stops trading, or 0 for no band.
     * @return this.
     */
    public ChangeInstrumentRules bands(final int entryBand, final int executionBand) {
        fields.entryBand(entryBand).executionBand(executionBand);
        return this;
    }

    /**
     * Sets the circuit breaker (BRK-1). If a trade's price would differ by more than the band from another trade in the
     * rolling window, the trade is not executed and the instrument enters an auction.
     *
     * @param breakerBand the band in basis points, or 0 for no circuit breaker.
     * @param buckets the number of buckets in the rolling window, 1 to 16.
     * @param bucketNs the length of each bucket, in nanoseconds of engine time.
     * @return this.
     */
    public ChangeInstrumentRules circuitBreaker(final int breakerBand, final int buckets, final long bucketNs) {
        fields.breakerBand(breakerBand).breakerBuckets(buckets).breakerBucketNs(bucketNs);
        return this;
    }

    /**
     * Sets the duration of an auction that the engine itself starts or extends.
     *
     * @param callNs the duration in nanoseconds of engine time, or 0 for 30 s. Before logic version 8, an
     *               auction then lasts until an operator ends it.
     * @return this.
     */
    public ChangeInstrumentRules callNs(final long callNs) {
        fields.callNs(callNs);
        return this;
    }

    /**
     * Sets how often an auction publishes its indicative price (AUC-3).
     *
     * @param indicativeIntervalNs the interval in nanoseconds of engine time, or 0 to publish none.
     * @return this.
     */
    public ChangeInstrumentRules indicativeIntervalNs(final long indicativeIntervalNs) {
        fields.indicativeIntervalNs(indicativeIntervalNs);
        return this;
    }

    /**
     * Sets how a traded quantity is allocated among the orders at one price (ALC-1, ALC-2).
     *
     * @param allocation FIFO or one of the pro-rata algorithms.
     * @param minAllocation the smallest pro-rata share, in quantity units.
     * @return this.
     */
    public ChangeInstrumentRules allocation(final Allocation allocation, final long minAllocation) {
        fields.allocation(allocation).minAllocation(minAllocation);
        return this;
    }

    /**
     * Sets the minimum notional (price times quantity) of a limit order.
     *
     * @param minNotional the minimum in price units times quantity units, or 0 for no minimum.
     * @return this.
     */
    public ChangeInstrumentRules minNotional(final long minNotional) {
        fields.minNotional(minNotional);
        return this;
    }

    /**
     * Sets how many live orders an account may have in the instrument.
     *
     * @param maxOpenOrders the limit, or 0 for no limit.
     * @return this.
     */
    public ChangeInstrumentRules maxOpenOrders(final int maxOpenOrders) {
        fields.maxOpenOrders(maxOpenOrders);
        return this;
    }

    /**
     * Sets how many stop orders one command may trigger before the instrument enters an auction (STP-2).
     *
     * @param maxElections the limit, up to 10,000, or 0 for none. Before logic version 8, 0 means 1,000.
     * @return this.
     */
    public ChangeInstrumentRules maxElections(final int maxElections) {
        fields.maxElections(maxElections);
        return this;
    }

    /**
     * Sets the assets that a trade exchanges, which balances and fees refer to (RSK-1, FEE-1).
     *
     * @param baseAsset the id of the asset that is bought and sold.
     * @param quoteAsset the id of the asset in which it is paid for.
     * @return this.
     */
    public ChangeInstrumentRules assets(final int baseAsset, final int quoteAsset) {
        fields.baseAsset(baseAsset).quoteAsset(quoteAsset);
        return this;
    }

    /**
     * {@return the encoded fields}
     *
     * @hidden
     */
    @Internal
    public ChangeInstrumentRulesEncoder fields() {
        return fields;
    }

    @Override
    public int templateId() {
        return ChangeInstrumentRulesEncoder.TEMPLATE_ID;
    }

    @Override
    int blockLength() {
        return ChangeInstrumentRulesEncoder.BLOCK_LENGTH;
    }

    @Override
    void encodeBody(final MutableDirectBuffer buffer, final int offset) {
        encoder.wrapAndApplyHeader(buffer, offset, messageHeader);
        buffer.putBytes(encoder.offset(), fields.buffer(), 0, blockLength());
    }

    @Override
    ChangeInstrumentRules self() {
        return this;
    }
}
