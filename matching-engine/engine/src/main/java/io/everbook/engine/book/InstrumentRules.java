package io.everbook.engine.book;

import io.everbook.api.extension.Setting.Kind;
import io.everbook.engine.book.SettingTable.Row;
import io.everbook.engine.book.SettingTable.Type;
import io.everbook.protocol.Allocation;
import io.everbook.protocol.InstrumentRulesStateDecoder;
import java.util.List;
import java.util.function.LongSupplier;
import org.agrona.DirectBuffer;

/**
 * An instrument's trading rules other than its filters. Bands are in basis points of their reference price, and 0
 * disables a rule. The components have the order of their fields in the schema.
 *
 * @param staticPrice the reference price before the first trade, or {@link #NO_PRICE} (BND-1).
 * @param minNotional the minimum notional of a limit order.
 * @param breakerBucketNs the length of one bucket of the circuit breaker's window (BRK-1).
 * @param callNs the duration of an auction that the engine starts; 0 selects the default.
 * @param indicativeIntervalNs the interval between an auction's indicative prices (AUC-3).
 * @param minAllocation the pro-rata share below which an order receives nothing (ALC-2).
 * @param breakerBand the circuit breaker's price band.
 * @param breakerBuckets the number of buckets in the window, from 1 to 16 if there is a breaker.
 * @param maxOpenOrders the limit of open orders per account.
 * @param maxElections the number of stops that one command may trigger (STP-2); 0 means no limit.
 * @param baseAsset the asset that is traded (RSK-1).
 * @param quoteAsset the asset that is paid.
 * @param allocation how the orders at one price share a trade (ALC-1).
 */
public record InstrumentRules(
    long staticPrice,
    long minNotional,
    long breakerBucketNs,
    long callNs,
    long indicativeIntervalNs,
    long minAllocation,
    int entryBand,
    int executionBand,
    int breakerBand,
    int breakerBuckets,
    int maxOpenOrders,
    int maxElections,
    int baseAsset,
    int quoteAsset,
    Allocation allocation) {
    /** No price. */
    public static final long NO_PRICE = Long.MIN_VALUE;
    /** The settings. The command and the event have the same layout as the snapshot, from their first rule on. */
    public static final SettingTable<InstrumentRules> SETTINGS = new SettingTable<>(List.of(
        Row.of("min-notional", Type.MONEY, InstrumentRulesStateDecoder.minNotionalEncodingOffset(),
            InstrumentRules::minNotional, "The smallest value of an order; 0 means no minimum."),
        Row.of("reference-price", Type.PRICE, InstrumentRulesStateDecoder.staticPriceEncodingOffset(),
            InstrumentRules::staticPrice, "The reference price before the first trade (BND-1)."),
        Row.of("entry-band", Type.BAND, InstrumentRulesStateDecoder.entryBandEncodingOffset(),
            InstrumentRules::entryBand, "The price band for new limit prices; 0 means no band (BND-1)."),
        Row.of("execution-band", Type.BAND, InstrumentRulesStateDecoder.executionBandEncodingOffset(),
            InstrumentRules::executionBand, "The price band for trades; 0 means no band (BND-1)."),
        Row.of("breaker-band", Type.BAND, InstrumentRulesStateDecoder.breakerBandEncodingOffset(),
            InstrumentRules::breakerBand, "The band of the circuit breaker; 0 means no breaker (BRK-1)."),
        Row.of("breaker-buckets", Type.NUMBER, InstrumentRulesStateDecoder.breakerBucketsEncodingOffset(),
            InstrumentRules::breakerBuckets, "The number of buckets in the breaker's window; a breaker needs 1 to 16."),
        Row.of("breaker-bucket-length", Type.DURATION, InstrumentRulesStateDecoder.breakerBucketNsEncodingOffset(),
            InstrumentRules::breakerBucketNs, "The length of one bucket; a breaker needs more than 0."),
        Row.of("auction-length", Type.DURATION, InstrumentRulesStateDecoder.callNsEncodingOffset(),
            InstrumentRules::callNs, "The length of an auction that the engine starts; 0 means 30 s (AUC-6)."),
        Row.of("indicative-interval", Type.DURATION, InstrumentRulesStateDecoder.indicativeIntervalNsEncodingOffset(),
            InstrumentRules::indicativeIntervalNs, "The interval of indicative prices; 0 means none (AUC-3)."),
        Row.of("allocation", new Type(Kind.CHOICE, 1, Allocation.FIFO.value(), Allocation.TOP_PRO_RATA.value(),
            Allocation.values()), InstrumentRulesStateDecoder.allocationEncodingOffset(),
            rules -> rules.allocation.value(), "How the orders at one price share a trade (ALC-1)."),
        Row.of("min-allocation", Type.QUANTITY, InstrumentRulesStateDecoder.minAllocationEncodingOffset(),
            InstrumentRules::minAllocation, "The smallest pro rata share (ALC-2)."),
        Row.of("max-open-orders", Type.NUMBER, InstrumentRulesStateDecoder.maxOpenOrdersEncodingOffset(),
            InstrumentRules::maxOpenOrders, "The limit of live orders per account; 0 means no limit."),
        Row.of("max-triggered-stops", new Type(Kind.NUMBER, Integer.BYTES, 0, 10_000),
            InstrumentRulesStateDecoder.maxElectionsEncodingOffset(),
            InstrumentRules::maxElections, "The limit of a stop cascade; 0 means no limit (STP-2)."),
        Row.of("base", Type.NUMBER, InstrumentRulesStateDecoder.baseAssetEncodingOffset(),
            InstrumentRules::baseAsset, "The asset that is traded (RSK-1)."),
        Row.of("quote", Type.NUMBER, InstrumentRulesStateDecoder.quoteAssetEncodingOffset(),
            InstrumentRules::quoteAsset, "The asset that is paid (RSK-1).")));
    /** The default rules. */
    public static final InstrumentRules NONE = read(SETTINGS.words(row -> row.type().min()));

    static final int WHOLE = 10_000;
    private static final int DEFAULT_ELECTIONS = 1_000;
    private static final long DEFAULT_AUCTION_NS = 30_000_000_000L;

    /**
     * {@return the rules in a message, not validated}
     *
     * @param buffer holds the message, whose enum values must be known.
     * @param offset the position of the first rule.
     */
    public static InstrumentRules decode(final DirectBuffer buffer, final int offset) {
        return read(SETTINGS.decode(buffer, offset));
    }

    /** {@return the rules with the given words} */
    public static InstrumentRules read(final LongSupplier in) {
        return new InstrumentRules(
            in.getAsLong(), in.getAsLong(), in.getAsLong(), in.getAsLong(), in.getAsLong(), in.getAsLong(),
            (int) in.getAsLong(), (int) in.getAsLong(), (int) in.getAsLong(), (int) in.getAsLong(),
            (int) in.getAsLong(), (int) in.getAsLong(), (int) in.getAsLong(), (int) in.getAsLong(),
            Allocation.get((short) in.getAsLong()));
    }

    /** {@return whether every value is in range, and a circuit breaker has a window} */
    public boolean isValid() {
        return SETTINGS.isValid(this) && (breakerBand == 0 || hasWindow());
    }

    /**
     * Returns whether these rules can be replaced. An asset cannot change once it is set, because orders, fees and
     * busts depend on it.
     *
     * @param changed valid new rules.
     * @return true if the assets are unchanged or were not set.
     */
    public boolean allow(final InstrumentRules changed) {
        return (baseAsset == 0 || baseAsset == changed.baseAsset)
            && (quoteAsset == 0 || quoteAsset == changed.quoteAsset);
    }

    /** How many stops a command may trigger. The default applies only before logic version 8. */
    public int electionCap() {
        return maxElections == 0 ? DEFAULT_ELECTIONS : maxElections;
    }

    /** {@return the duration of an auction that the engine starts} */
    public long auctionLengthNs() {
        return callNs == 0 ? DEFAULT_AUCTION_NS : callNs;
    }

    /**
     * Returns the highest price within a band: reference + floor(|reference| × band / 10,000), computed exactly.
     *
     * @param reference in price units.
     * @param band basis points.
     * @return in price units; Long.MAX_VALUE where it would be larger.
     */
    public static long upper(final long reference, final int band) {
        final long sum = reference + distance(reference, band);
        return sum < reference ? Long.MAX_VALUE : sum;
    }

    /**
     * The lowest price within a band: ceil(reference × (10,000 − band) / 10,000), exact.
     *
     * @param reference in price units.
     * @param band      basis points.
     * @return in price units; never the value that stands for none.
     */
    public static long lower(final long reference, final int band) {
        final long difference = reference - distance(reference, band);
        return difference > reference ? -Long.MAX_VALUE : Math.max(difference, -Long.MAX_VALUE);
    }

    private static long distance(final long reference, final int band) {
        final long size = Math.abs(reference);
        return size / WHOLE * band + size % WHOLE * band / WHOLE;
    }

    private boolean hasWindow() {
        return breakerBuckets >= 1 && breakerBuckets <= Breaker.MAX_BUCKETS && breakerBucketNs >= 1;
    }
}
