package io.everbook.api;

import io.everbook.protocol.CallPrices;
import io.everbook.protocol.CallTies;
import io.everbook.protocol.ChangeInstrumentTermsEncoder;
import io.everbook.protocol.CommandHeaderEncoder;
import io.everbook.protocol.InstrumentTermsEncoder;
import io.everbook.protocol.MessageHeaderEncoder;
import org.agrona.MutableDirectBuffer;

/**
 * Sets an instrument's scale (SCL-1), its tick table (TCK-1) and the prices that its calls consider (AUC-4), all at
 * once: what isn't set goes back to its default.
 *
 * <p>For ETH/BTC with prices in 0.00001 BTC, and quantities and both balances with 8 decimals:
 * {@code new ChangeInstrumentTerms().instrument(2).decimals(5, 8, 8, 8)}. The scale comes before
 * {@link ChangeInstrumentRules#assets} and before the first order. Answered by InstrumentTermsChanged or
 * CommandRejected. Needs logic version 4 and the MARKET_OPS role.
 */
public final class ChangeInstrumentTerms extends Command<ChangeInstrumentTerms> {
    private static final int ROWS = InstrumentTermsEncoder.tickSizeLength();
    private static final int MOST_DIGITS = 18;
    private static final short NO_DECIMALS = 255;

    private final MessageHeaderEncoder messageHeader = new MessageHeaderEncoder();
    private final ChangeInstrumentTermsEncoder encoder = new ChangeInstrumentTermsEncoder();
    private final long[] tickFrom = new long[ROWS];
    private final long[] tickSize = new long[ROWS];
    private int rows;
    private int baseDecimals;
    private long baseMultiplier;
    private long baseDivisor;
    private int quoteDecimals;
    private long quoteMultiplier;
    private long quoteDivisor;
    private CallPrices callPrices = CallPrices.LIMITS;
    private CallTies callTies = CallTies.ALL;

    /**
     * Creates the command with every field at its default.
     */
    public ChangeInstrumentTerms() {
    }

    /**
     * Sets the whole scale where every unit is a power of ten.
     *
     * @param price      decimals of a price: 2 where 6,500,000 means 65,000.00.
     * @param quantity   decimals of a quantity.
     * @param baseAsset  decimals of a balance of the asset that is traded.
     * @param quoteAsset decimals of a balance of the asset that is paid.
     * @return this.
     */
    public ChangeInstrumentTerms decimals(
        final int price, final int quantity, final int baseAsset, final int quoteAsset) {
        return base(baseAsset, power(baseAsset - quantity), power(quantity - baseAsset))
            .quote(quoteAsset, power(quoteAsset - price - quantity), power(price + quantity - quoteAsset));
    }

    /**
     * Sets what a quantity is in units of the asset that is traded: times the multiplier, over the divisor. With the
     * lot size for a divisor, the multiplier is what one lot is. A lot must be whole units.
     *
     * @param decimals   of the asset's unit, 0 to 30, the same in every instrument (SCL-2).
     * @param multiplier 1 to 10^18.
     * @param divisor    1 to 10^18.
     * @return this.
     */
    public ChangeInstrumentTerms base(final int decimals, final long multiplier, final long divisor) {
        baseDecimals = decimals;
        baseMultiplier = multiplier;
        baseDivisor = divisor;
        return this;
    }

    /**
     * Sets what price times quantity is in units of the asset that is paid: times the multiplier, over the divisor.
     * With tick size times lot size for a divisor, the multiplier is what a tick of one lot is worth.
     *
     * @param decimals   of the asset's unit, 0 to 30, the same in every instrument (SCL-2).
     * @param multiplier 1 to 10^18.
     * @param divisor    1 to 10^18.
     * @return this.
     */
    public ChangeInstrumentTerms quote(final int decimals, final long multiplier, final long divisor) {
        quoteDecimals = decimals;
        quoteMultiplier = multiplier;
        quoteDivisor = divisor;
        return this;
    }

    /**
     * Adds a row to the tick table, above those before it. Below the first row the instrument's tick size holds.
     *
     * @param price from which the tick holds, inclusive: a multiple of it and of the tick below.
     * @param tick  a multiple of the instrument's tick size.
     * @return this.
     * @throws IllegalStateException if there are 20 rows already.
     */
    public ChangeInstrumentTerms tickFrom(final long price, final long tick) {
        if (rows == ROWS) {
            throw new IllegalStateException("a tick table can have at most " + ROWS + " rows");
        }
        tickFrom[rows] = price;
        tickSize[rows++] = tick;
        return this;
    }

    /**
     * Empties the tick table, for reuse of this object.
     *
     * @return this.
     */
    public ChangeInstrumentTerms clearTicks() {
        rows = 0;
        return this;
    }

    /**
     * Sets which prices a call considers.
     *
     * @param prices LIMITS, the default, as at Xetra; TICKS as at CME, ASX and Euronext.
     * @return this.
     */
    public ChangeInstrumentTerms callPrices(final CallPrices prices) {
        callPrices = prices;
        return this;
    }

    /**
     * Sets among which prices the reference chooses, where some leave as much to buy as others to sell.
     *
     * @param ties ALL, the default, as at CME; TURN as at ASX.
     * @return this.
     */
    public ChangeInstrumentTerms callTies(final CallTies ties) {
        callTies = ties;
        return this;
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
    CommandHeaderEncoder encodeBody(final MutableDirectBuffer buffer, final int offset) {
        final InstrumentTermsEncoder terms = encoder.wrapAndApplyHeader(buffer, offset, messageHeader).terms();
        terms.baseDecimals(narrow(baseDecimals)).baseMultiplier(baseMultiplier).baseDivisor(baseDivisor)
            .quoteDecimals(narrow(quoteDecimals)).quoteMultiplier(quoteMultiplier).quoteDivisor(quoteDivisor)
            .callPrices(callPrices).callTies(callTies);
        for (int row = 0; row < rows; row++) {
            terms.tickFrom(row, tickFrom[row]).tickSize(row, tickSize[row]);
        }
        return encoder.header();
    }

    @Override
    ChangeInstrumentTerms self() {
        return this;
    }

    /** At least 1; where it doesn't fit, what the engine refuses. */
    private static long power(final int digits) {
        return digits > MOST_DIGITS ? Long.MAX_VALUE : digits <= 0 ? 1 : 10 * power(digits - 1);
    }

    /** What doesn't fit a byte must not come to mean something else. */
    private static short narrow(final int decimals) {
        return decimals < 0 || decimals > NO_DECIMALS ? NO_DECIMALS : (short) decimals;
    }
}
