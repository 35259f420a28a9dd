package io.everbook.gateway.state;

import java.math.BigDecimal;
import java.util.regex.Pattern;

/**
 * Writes the engine's whole numbers as customers know them, and reads them back, exactly.
 *
 * @param places behind the point.
 */
public record Decimals(int places) {
    private static final Pattern NUMBER = Pattern.compile("-?(\\d{1,20}(\\.\\d{0,20})?|\\.\\d{1,20})");

    /** {@return the number that so many units are} */
    public BigDecimal of(final long units) {
        return BigDecimal.valueOf(units, places);
    }

    /** {@return the same as text, without an exponent} */
    public String format(final long units) {
        return of(units).toPlainString();
    }

    /** {@return the units of a text; throws IllegalArgumentException with what is wrong with it} */
    public long parse(final String text) {
        if (!NUMBER.matcher(text).matches()) {
            throw new NumberFormatException("is not a valid decimal number");
        }
        final BigDecimal units = new BigDecimal(text).movePointRight(places).stripTrailingZeros();
        if (units.scale() > 0) {
            throw new IllegalArgumentException("is not a multiple of " + format(1));
        }
        if (units.abs().compareTo(BigDecimal.valueOf(Long.MAX_VALUE)) > 0) {
            throw new NumberFormatException("is too large");
        }
        return units.longValue();
    }
}
