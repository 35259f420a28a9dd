package io.everbook.api;

import io.everbook.api.internal.Internal;
import io.everbook.protocol.CallPrices;
import io.everbook.protocol.CallTies;
import io.everbook.protocol.ChangeInstrumentTermsEncoder;
import io.everbook.protocol.InstrumentTermsEncoder;
import io.everbook.protocol.MessageHeaderEncoder;
import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Replaces an instrument's scale (SCL-1), its tick table (TCK-1) and its rules for the auction price (AUC-4). A field
 * that is not set returns to its default. Set the scale before {@link ChangeInstrumentRules#assets} and before the
 * first order.
 *
 * <p>For example, ETH/BTC with prices in units of 0.00001 BTC, and with 8 decimals for quantities and for both
 * balances, is {@code new ChangeInstrumentTerms().instrument(2).decimals(5, 8, 8, 8)}.
 *
 * <p>The response is InstrumentTermsChanged or CommandRejected. The command requires logic version 4 and the MARKET_OPS
 * role.
 */
public final class ChangeInstrumentTerms extends Command<ChangeInstrumentTerms> {
    private static final int ROWS = InstrumentTermsEncoder.tickSizeLength();
    private static final int MOST_DIGITS = 18;
    private static final short NO_DECIMALS = 255;

    private final MessageHeaderEncoder messageHeader = new MessageHeaderEncoder();
    private final ChangeInstrumentTermsEncoder encoder = new ChangeInstrumentTermsEncoder();
    private final InstrumentTermsEncoder fields =
        new ChangeInstrumentTermsEncoder().wrap(new UnsafeBuffer(new byte[blockLength()]), 0).terms();
    private int rows;

    /**
     * Creates the command with every field at its default.
     */
    public ChangeInstrumentTerms() {
    }

    /**
     * Sets the complete scale, for an instrument whose units are all powers of ten.
     *
     * @param price the decimals of a price; with 2, the value 6,500,000 means 65,000.00.
     * @param quantity the decimals of a quantity.
     * @param baseAsset the decimals of a balance in the base asset.
     * @param quoteAsset the decimals of a balance in the quote asset.
     * @return this.
     */
    public ChangeInstrumentTerms decimals(
        final int price, final int quantity, final int baseAsset, final int quoteAsset) {
        return base(baseAsset, power(baseAsset - quantity), power(quantity - baseAsset))
            .quote(quoteAsset, power(quoteAsset - price - quantity), power(price + quantity - quoteAsset));
    }

    /**
     * Sets the conversion of a quantity to units of the base asset: {@code quantity * multiplier / divisor}. If the
     * divisor is the lot size, the multiplier is the number of asset units in one lot. One lot must convert to an
     * integer.
     *
     * @param decimals the asset's decimals, 0 to 30; must be the same in every instrument (SCL-2).
     * @param multiplier 1 to 10^18.
     * @param divisor 1 to 10^18.
     * @return this.
     */
    public ChangeInstrumentTerms base(final int decimals, final long multiplier, final long divisor) {
        fields.baseDecimals(narrow(decimals)).baseMultiplier(multiplier).baseDivisor(divisor);
        return this;
    }

    /**
     * Sets the conversion of a notional to units of the quote asset: {@code price * quantity * multiplier / divisor}.
     * If the divisor is the tick size times the lot size, the multiplier is the tick value of one lot.
     *
     * @param decimals the asset's decimals, 0 to 30; must be the same in every instrument (SCL-2).
     * @param multiplier 1 to 10^18.
     * @param divisor 1 to 10^18.
     * @return this.
     */
    public ChangeInstrumentTerms quote(final int decimals, final long multiplier, final long divisor) {
        fields.quoteDecimals(narrow(decimals)).quoteMultiplier(multiplier).quoteDivisor(divisor);
        return this;
    }

    /**
     * Adds a row to the tick table. Rows must be added in ascending order of price. Below the first row, the
     * instrument's tick size applies.
     *
     * @param price the lowest price to which the row applies; must be a multiple of this row's tick and of the previous
     *     tick.
     * @param tick the price increment; must be a multiple of the instrument's tick size.
     * @return this.
     * @throws IllegalStateException if there are 20 rows already.
     */
    public ChangeInstrumentTerms tickFrom(final long price, final long tick) {
        if (rows == ROWS) {
            throw new IllegalStateException("a tick table can have at most " + ROWS + " rows");
        }
        fields.tickFrom(rows, price).tickSize(rows++, tick);
        return this;
    }

    /**
     * Empties the tick table, so that this object can be reused.
     *
     * @return this.
     */
    public ChangeInstrumentTerms clearTicks() {
        while (rows > 0) {
            fields.tickFrom(--rows, 0).tickSize(rows, 0);
        }
        return this;
    }

    /**
     * Sets the candidate prices of an auction.
     *
     * @param prices LIMITS, the default, for the orders' limit prices, as at Xetra; TICKS for every tick, as at CME,
     *     ASX and Euronext.
     * @return this.
     */
    public ChangeInstrumentTerms callPrices(final CallPrices prices) {
        fields.callPrices(prices);
        return this;
    }

    /**
     * Sets the candidates among which the reference price breaks an auction tie, when some prices leave a buy surplus
     * and others an equal sell surplus.
     *
     * @param ties ALL, the default, as at CME; TURN as at ASX.
     * @return this.
     */
    public ChangeInstrumentTerms callTies(final CallTies ties) {
        fields.callTies(ties);
        return this;
    }

    /**
     * {@return the encoded fields}
     *
     * @hidden
     */
    @Internal
    public InstrumentTermsEncoder fields() {
        return fields;
    }

    @Override
    public int templateId() {
        return ChangeInstrumentTermsEncoder.TEMPLATE_ID;
    }

    @Override
    int blockLength() {
        return ChangeInstrumentTermsEncoder.BLOCK_LENGTH;
    }

    @Override
    void encodeBody(final MutableDirectBuffer buffer, final int offset) {
        encoder.wrapAndApplyHeader(buffer, offset, messageHeader);
        buffer.putBytes(encoder.offset(), fields.buffer(), 0, blockLength());
    }

    @Override
    ChangeInstrumentTerms self() {
        return this;
    }

    /** Returns a power of ten that is at least 1. If the power overflows, returns a value that the engine rejects. */
    private static long power(final int digits) {
        return digits > MOST_DIGITS ? Long.MAX_VALUE : digits <= 0 ? 1 : 10 * power(digits - 1);
    }

    /** Narrows to a byte field in such a way that an out-of-range value cannot become a valid one. */
    private static short narrow(final int decimals) {
        return decimals < 0 || decimals > NO_DECIMALS ? NO_DECIMALS : (short) decimals;
    }
}
