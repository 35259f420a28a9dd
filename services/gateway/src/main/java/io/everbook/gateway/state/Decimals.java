package io.everbook.gateway.state;

import java.math.BigDecimal;
import java.util.regex.Pattern;

/** Converts exactly between the engine's integer units and the decimal numbers that customers use. */
public record Decimals(int places) {
    private static final Pattern NUMBER = Pattern.compile("-?(\\d{1,20}(\\.\\d{0,20})?|\\.\\d{1,20})");

    /** {@return the decimal value of a number of units} */
    public BigDecimal of(final long units) {
        return BigDecimal.valueOf(units, places);
    }

    /** {@return the decimal value as text, without an exponent} */
    public String format(final long units) {
        return of(units).toPlainString();
    }

    /** Parses decimal text into units. Throws an IllegalArgumentException that describes an invalid value. */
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
