package io.everbook.api;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.math.RoundingMode;
import java.util.regex.Pattern;

/**
 * Prices, quantities or amounts as people write them, such as {@code 100.05}, and as the whole units that commands and
 * events hold. A step is a tick or a lot: its decimals make the unit, so that {@code DecimalStep.of("0.05")} counts in
 * units of 0.01, of which a step has 5. Exact both ways: what isn't a whole number of steps is refused.
 *
 * <p>An instrument gets its tick and lot from {@link #units()}; the exchange itself knows units alone, so that whoever
 * reads its events writes them with the same steps. Unchangeable, any thread.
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
     * Creates it.
     *
     * @param step above 0, such as {@code 0.05}, {@code 1} or {@code 0.001}; further zeros make the unit smaller.
     * @return the step.
     * @throws IllegalArgumentException if it is no such number.
     */
    public static DecimalStep of(final String step) {
        final BigDecimal number = number(step);
        if (number.signum() <= 0 || number.unscaledValue().bitLength() >= Long.SIZE) {
            throw new IllegalArgumentException("a step must be above 0 and have at most 18 digits, but is " + step);
        }
        return new DecimalStep(step, number.scale(), number.unscaledValue().longValueExact());
    }

    /**
     * How many units a step has: what {@link DefineInstrument#tickSize} and {@link DefineInstrument#lotSize} take.
     *
     * @return above 0.
     */
    public long units() {
        return units;
    }

    /**
     * Reads a number.
     *
     * @param text digits with a point or without, a minus sign before them or none.
     * @return the units that it is.
     * @throws IllegalArgumentException if it is no number, no whole number of steps, or too large.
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
     * Writes a number of units, with all decimals of the step.
     *
     * @param units as a command or an event holds them.
     * @return the text, such as {@code 100.05}.
     */
    public String format(final long units) {
        return BigDecimal.valueOf(units, decimals).toPlainString();
    }

    /**
     * Writes what may lie between two units, such as an average price, with no more decimals than it has.
     *
     * @param units in the same units.
     * @return the text.
     */
    public String format(final BigDecimal units) {
        final BigDecimal number = units.movePointLeft(decimals).stripTrailingZeros();
        return number.setScale(Math.max(number.scale(), decimals), RoundingMode.UNNECESSARY).toPlainString();
    }

    /**
     * The step as it was given.
     */
    @Override
    public String toString() {
        return step;
    }
}
