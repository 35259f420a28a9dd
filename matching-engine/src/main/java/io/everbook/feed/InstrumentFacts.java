package io.everbook.feed;

import io.everbook.api.InstrumentDecimals;
import io.everbook.protocol.FeedInstrumentDecoder;
import io.everbook.protocol.FeedInstrumentEncoder;
import io.everbook.protocol.InstrumentDefinedDecoder;
import io.everbook.protocol.InstrumentState;
import io.everbook.protocol.InstrumentTermsDecoder;
import io.everbook.protocol.StateReason;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * A live view of an instrument's public data other than its book: definition, state, auction and statistics. Read it on
 * the receiver's thread.
 */
public final class InstrumentFacts {
    private final int id;
    private final DayStatistics statistics = new DayStatistics();
    private final AuctionFacts auction = new AuctionFacts();
    private InstrumentTermsDecoder terms;
    private InstrumentDecimals decimals = InstrumentDecimals.WHOLE;
    private String symbol = "";
    private long tickSize;
    private long lotSize;
    private long minPrice;
    private long maxPrice;
    private long minQuantity;
    private long maxQuantity;
    private InstrumentState state = InstrumentState.NULL_VAL;
    private StateReason stateReason = StateReason.NULL_VAL;

    InstrumentFacts(final int id) {
        this.id = id;
    }

    void define(final InstrumentDefinedDecoder from) {
        tickSize = from.tickSize();
        lotSize = from.lotSize();
        minPrice = from.minPrice();
        maxPrice = from.maxPrice();
        minQuantity = from.minQuantity();
        maxQuantity = from.maxQuantity();
    }

    void define(final FeedInstrumentDecoder from) {
        tickSize = from.tickSize();
        lotSize = from.lotSize();
        minPrice = from.minPrice();
        maxPrice = from.maxPrice();
        minQuantity = from.minQuantity();
        maxQuantity = from.maxQuantity();
    }

    void define(final InstrumentTermsDecoder from) {
        final byte[] copy = new byte[InstrumentTermsDecoder.ENCODED_LENGTH];
        from.buffer().getBytes(from.offset(), copy);
        terms = new InstrumentTermsDecoder().wrap(new UnsafeBuffer(copy), 0);
        decimals = from.baseDivisor() <= 0 || from.quoteDivisor() <= 0 ? InstrumentDecimals.WHOLE
            : InstrumentDecimals.of(from.baseDecimals(), from.baseMultiplier(), from.baseDivisor(),
                from.quoteDecimals(), from.quoteMultiplier(), from.quoteDivisor());
    }

    void encode(final FeedInstrumentEncoder to) {
        to.tickSize(tickSize)
            .lotSize(lotSize)
            .minPrice(minPrice)
            .maxPrice(maxPrice)
            .minQuantity(minQuantity)
            .maxQuantity(maxQuantity);
    }

    void state(final InstrumentState newState, final StateReason reason) {
        state = newState;
        stateReason = reason;
    }

    /** {@return the instrument id} */
    public int id() {
        return id;
    }

    void symbol(final String newSymbol) {
        symbol = newSymbol;
    }

    /** {@return the symbol, such as BTC/USDT, or an empty string if the instrument has none} */
    public String symbol() {
        return symbol;
    }

    /** {@return the decimal places of prices and quantities} */
    public InstrumentDecimals decimals() {
        return decimals;
    }

    /** {@return the price increment in price units; see {@link #tickSizeAt} if the instrument has a tick table} */
    public long tickSize() {
        return tickSize;
    }

    /**
     * Returns the price increment that applies at a price (TCK-1).
     *
     * @param price the price in price units.
     * @return the increment in price units, which is {@link #tickSize()} below the tick table or without one.
     */
    public long tickSizeAt(final long price) {
        long tick = tickSize;
        for (int row = 0; terms != null && row < InstrumentTermsDecoder.tickSizeLength(); row++) {
            tick = terms.tickSize(row) != 0 && terms.tickFrom(row) <= price ? terms.tickSize(row) : tick;
        }
        return tick;
    }

    /** {@return the instrument's scale, tick table and auction price rules, or null if they were never set} */
    public InstrumentTermsDecoder terms() {
        return terms;
    }

    /** {@return the lot size in quantity units; every quantity is a multiple of it} */
    public long lotSize() {
        return lotSize;
    }

    /** {@return the lowest accepted price, in price units} */
    public long minPrice() {
        return minPrice;
    }

    /** {@return the highest accepted price, in price units} */
    public long maxPrice() {
        return maxPrice;
    }

    /** {@return the smallest accepted quantity, in quantity units} */
    public long minQuantity() {
        return minQuantity;
    }

    /** {@return the largest accepted quantity, in quantity units} */
    public long maxQuantity() {
        return maxQuantity;
    }

    /** {@return the trading state, or NULL_VAL if this release does not know the value} */
    public InstrumentState state() {
        return state;
    }

    /** {@return the reason for the trading state, or NULL_VAL if this release does not know the value} */
    public StateReason stateReason() {
        return stateReason;
    }

    /** {@return a live view of the latest auction result} */
    public AuctionFacts auction() {
        return auction;
    }

    /** {@return a live view of the day's statistics} */
    public DayStatistics statistics() {
        return statistics;
    }
}
