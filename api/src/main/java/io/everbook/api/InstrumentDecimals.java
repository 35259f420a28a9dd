package io.everbook.api;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.math.MathContext;

/**
 * The decimal places of an instrument's prices and quantities, which follow from its scale (SCL-1). The decimal value
 * of a price is {@code BigDecimal.valueOf(units, decimals.price())}.
 *
 * @param price the decimal places of a price unit; negative if the unit is 10 or more.
 * @param quantity the decimal places of a quantity unit; negative if the unit is 10 or more.
 */
public record InstrumentDecimals(int price, int quantity) {
    /** The decimals of an instrument without a scale, whose integers are shown unchanged. */
    public static final InstrumentDecimals WHOLE = new InstrumentDecimals(0, 0);

    /**
     * Derives the decimals from a scale. A unit that is not a power of ten, as for a futures contract, has 0 places.
     *
     * @param baseDecimals the decimals of the base asset.
     * @param baseMultiplier the multiplier from a quantity to the base asset; 0 if there is no scale.
     * @param baseDivisor the corresponding divisor.
     * @param quoteDecimals the decimals of the quote asset.
     * @param quoteMultiplier the multiplier from price times quantity to the quote asset.
     * @param quoteDivisor the corresponding divisor.
     * @return the decimals.
     */
    public static InstrumentDecimals of(
        final int baseDecimals,
        final long baseMultiplier,
        final long baseDivisor,
        final int quoteDecimals,
        final long quoteMultiplier,
        final long quoteDivisor) {
        if (baseMultiplier == 0) {
            return WHOLE;
        }
        final int quantity = places(baseDecimals, baseMultiplier, baseDivisor, 0);
        return new InstrumentDecimals(places(quoteDecimals, quoteMultiplier, quoteDivisor, quantity), quantity);
    }

    private static int places(final int decimals, final long multiplier, final long divisor, final int less) {
        final BigDecimal unit = BigDecimal.valueOf(multiplier, decimals)
            .divide(BigDecimal.valueOf(divisor), MathContext.DECIMAL128).stripTrailingZeros();
        return BigInteger.ONE.equals(unit.unscaledValue()) ? unit.scale() - less : 0;
    }
}
