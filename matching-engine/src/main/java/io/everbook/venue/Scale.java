package io.everbook.venue;

import io.everbook.api.InstrumentDecimals;
import io.everbook.api.extension.Setting;
import io.everbook.engine.book.Ratio;
import java.math.BigInteger;

/** Converts an instrument's quantities and notionals to the units of its assets (SCL-1). */
record Scale(Ratio base, Ratio quote) {
    static final Scale NONE = new Scale(new Ratio(0, 0, 0), new Ratio(0, 0, 0));
    static final int MAX_DIGITS = 18;
    static final long MAX_FACTOR = 1_000_000_000_000_000_000L;

    /** Returns the scale for the given decimal places, or null if a factor would be too large. */
    static Scale of(final int price, final int quantity, final int base, final int quote) {
        return Math.max(Math.abs(base - quantity), Math.abs(quote - price - quantity)) > MAX_DIGITS ? null
            : new Scale(ratio(base, quantity), ratio(quote, price + quantity));
    }

    private static Ratio ratio(final int asset, final int instrument) {
        return new Ratio(asset, power(asset - instrument), power(instrument - asset));
    }

    private static long power(final int digits) {
        return BigInteger.TEN.pow(Math.max(0, digits)).longValueExact();
    }

    InstrumentDecimals decimals() {
        return InstrumentDecimals.of(
            base.decimals(), base.multiplier(), base.divisor(), quote.decimals(), quote.multiplier(), quote.divisor());
    }

    int decimals(final Setting.Kind kind) {
        return switch (kind) {
            case PRICE -> decimals().price();
            case QUANTITY -> decimals().quantity();
            case MONEY -> quote.decimals();
            default -> 0;
        };
    }

    /** Whether {@code price-decimals} and {@code quantity-decimals} can express this scale. */
    boolean isDecimal() {
        final InstrumentDecimals own = decimals();
        return Math.min(own.price(), own.quantity()) >= 0 && Math.max(own.price(), own.quantity()) <= MAX_DIGITS
            && equals(of(own.price(), own.quantity(), base.decimals(), quote.decimals()));
    }
}
