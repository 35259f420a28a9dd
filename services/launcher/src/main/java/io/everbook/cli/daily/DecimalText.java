package io.everbook.cli.daily;

import io.everbook.api.EverbookException;
import io.everbook.client.query.Row;

import java.math.BigDecimal;

/** Converts between decimal text and units, without rounding. */
final class DecimalText {
    private DecimalText() {
    }

    static long parse(final String what, final String text, final int decimals) {
        if (!text.matches("-?[0-9]+(\\.[0-9]+)?")) {
            throw new EverbookException(what + " is '" + text + "'; expected a number such as 1000.50, with a decimal"
                + " point and without separators");
        }
        final BigDecimal units = new BigDecimal(text).movePointRight(decimals);
        if (units.stripTrailingZeros().scale() > 0) {
            throw new EverbookException(what + " is " + text + "; expected a multiple of " + format(1, decimals));
        }
        if (units.abs().compareTo(BigDecimal.valueOf(Long.MAX_VALUE)) > 0) {
            throw new EverbookException(what + " is " + text + "; the limit is " + format(Long.MAX_VALUE, decimals));
        }
        return units.longValueExact();
    }

    /** Returns null for the null value. */
    static String format(final long units, final int decimals) {
        return units == Long.MIN_VALUE ? null : BigDecimal.valueOf(units, decimals).toPlainString();
    }

    static String price(final Row instrument, final long units) {
        return format(units, instrument.integer("priceDecimals"));
    }

    static String quantity(final Row instrument, final long units) {
        return format(units, instrument.integer("quantityDecimals"));
    }
}
