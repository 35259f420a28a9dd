package io.everbook.api;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.math.RoundingMode;
import java.util.regex.Pattern;

/**
 * Converts between decimal text, such as {@code 100.05}, and the integer units used in commands and events. A step is a
 * tick size or a lot size, and its number of decimals defines the unit. For example, {@code DecimalStep.of("0.05")} has
 * a unit of 0.01 and a step of 5 units, and parses {@code 100.05} as 10005. Conversions are exact: a value that is not
 * a multiple of the step is rejected.
 *
 * <p>Use {@link #units()} to define an instrument's tick size and lot size. The exchange knows only units, so
 * applications that read its events must format them with the same steps. This class is immutable and thread safe.
 */
public final class DecimalStep {
    private static final Pattern NUMBER = Pattern.compile("-?[0-9]{1,19}(\\.[0-9]{1,19})?");

    private final String step;
    private final int decimals;
    private final long units;

    private DecimalStep(final String step, final int decimals, final long units) {
        this.step = step;
        this.decimals = decimals;
        this.units = units;
    }

    /**
     * Creates a step from its decimal text.
     *
     * @param step a number above 0, such as {@code 0.05}, {@code 1} or {@code 0.001}; trailing decimal zeros make the
     *     unit smaller.
     * @return the step.
     * @throws IllegalArgumentException if the text is not such a number.
     */
    public static DecimalStep of(final String step) {
        final BigDecimal number = number(step);
        if (number.signum() <= 0 || number.unscaledValue().bitLength() >= Long.SIZE) {
            throw new IllegalArgumentException("a step must be above 0 and have at most 18 digits, but is " + step);
        }
        return new DecimalStep(step, number.scale(), number.unscaledValue().longValueExact());
    }

    /**
     * Creates a step from its size in units.
     *
     * @param units the number of units in one step, above 0.
     * @param decimals the decimal places of one unit.
     * @return the step.
     * @throws IllegalArgumentException if the number of units is not above 0.
     */
    public static DecimalStep of(final long units, final int decimals) {
        if (units <= 0) {
            throw new IllegalArgumentException("a step must be above 0, but has " + units + " units");
        }
        return new DecimalStep(BigDecimal.valueOf(units, decimals).toPlainString(), decimals, units);
    }

    /**
     * Returns the size of the step, for {@link DefineInstrument#tickSize} or {@link DefineInstrument#lotSize}.
     *
     * @return the number of units in one step, above 0.
     */
    public long units() {
        return units;
    }

    /**
     * Parses a decimal number.
     *
     * @param text digits with an optional decimal point and an optional leading minus sign.
     * @return the value in units.
     * @throws IllegalArgumentException if the text is not a number, is not a multiple of the step, or is too large.
     */
    public long parse(final String text) {
        final BigDecimal number = number(text);
        if (number.stripTrailingZeros().scale() > decimals) {
            throw notInSteps(text);
        }
        final BigInteger whole = number.setScale(decimals, RoundingMode.UNNECESSARY).unscaledValue();
        if (whole.bitLength() >= Long.SIZE) {
            throw new IllegalArgumentException(text + " is too large for steps of " + step);
        }
        if (whole.longValue() % units != 0) {
            throw notInSteps(text);
        }
        return whole.longValue();
    }

    private IllegalArgumentException notInSteps(final String text) {
        return new IllegalArgumentException(text + " is not a multiple of the step " + step);
    }

    private static BigDecimal number(final String text) {
        if (text == null || !NUMBER.matcher(text).matches()) {
            throw new IllegalArgumentException("'" + text + "' is not a valid decimal number, such as 100.05");
        }
        return new BigDecimal(text);
    }

    /**
     * Formats a value with as many decimals as the step has.
     *
     * @param units the value in units, as in a command or an event.
     * @return the text, such as {@code 100.05}.
     */
    public String format(final long units) {
        return BigDecimal.valueOf(units, decimals).toPlainString();
    }

    /**
     * Formats a value that may have a fraction of a unit, such as an average price, without unnecessary decimals.
     *
     * @param units the value in units.
     * @return the text.
     */
    public String format(final BigDecimal units) {
        final BigDecimal number = units.movePointLeft(decimals).stripTrailingZeros();
        return number.setScale(Math.max(number.scale(), decimals), RoundingMode.UNNECESSARY).toPlainString();
    }

    @Override
    public boolean equals(final Object other) {
        return other instanceof DecimalStep that && units == that.units && decimals == that.decimals;
    }

    @Override
    public int hashCode() {
        return 31 * Long.hashCode(units) + decimals;
    }

    /** Returns the step as decimal text. */
    @Override
    public String toString() {
        return step;
    }
}
