package io.everbook.perpetuals.math;

import java.math.BigInteger;

/** A mutable signed integer of 128 bits. Operations change it in place and wrap on overflow. */
public final class Int128 {
    private long high;
    private long low;
    private boolean inexact;

    /** Returns the upper 64 bits. */
    public long high() {
        return high;
    }

    /** Returns the lower 64 bits. */
    public long low() {
        return low;
    }

    /** Assigns both halves. */
    public Int128 set(final long newHigh, final long newLow) {
        high = newHigh;
        low = newLow;
        return this;
    }

    /** Assigns a value. */
    public Int128 set(final long value) {
        return set(value >> 63, value);
    }

    /** Assigns a value. */
    public Int128 set(final Int128 value) {
        return set(value.high, value.low);
    }

    public Int128 add(final Int128 value) {
        return add(value.high, value.low);
    }

    /** Adds a times b. */
    public Int128 addProduct(final long a, final long b) {
        return add(Math.multiplyHigh(a, b), a * b);
    }

    public Int128 subtract(final Int128 value) {
        return subtract(value.high, value.low);
    }

    public Int128 multiply(final long factor) {
        return set((high + (low >>> 63)) * factor + Math.multiplyHigh(low, factor), low * factor);
    }

    /** Limits the magnitude to a bound that is not negative. */
    public Int128 clamp(final Int128 bound) {
        final int sign = signum();
        if (multiply(sign).isAtLeast(bound.high, bound.low)) {
            set(bound);
        }
        return multiply(sign);
    }

    /** Divides by a positive divisor, rounding towards zero. */
    public Int128 divide(final long divisor) {
        if (!fitsLong()) {
            return divide(0, divisor);
        }
        final long quotient = low / divisor;
        inexact = quotient * divisor != low;
        return set(quotient);
    }

    /** Divides by a positive divisor, rounding towards zero. */
    public Int128 divide(final Int128 divisor) {
        return divide(divisor.high, divisor.low);
    }

    /** Divides by a positive divisor, rounding down. */
    public Int128 divideFloor(final long divisor) {
        final boolean negative = high < 0;
        return divide(divisor).subtract(0, negative && inexact ? 1 : 0);
    }

    /** Divides by a positive divisor, rounding up. */
    public Int128 divideCeil(final long divisor) {
        final boolean negative = high < 0;
        return divide(divisor).add(0, !negative && inexact ? 1 : 0);
    }

    /** Returns -1, 0 or 1. */
    public int signum() {
        return high < 0 ? -1 : (high | low) == 0 ? 0 : 1;
    }

    /** Returns the value, saturated at 63 bits. */
    public long toLong() {
        return fitsLong() && low != Long.MIN_VALUE ? low : signum() * Long.MAX_VALUE;
    }

    /** Returns a copy of the value. */
    public BigInteger toBigInteger() {
        return BigInteger.valueOf(high).shiftLeft(Long.SIZE).add(new BigInteger(Long.toUnsignedString(low)));
    }

    private boolean fitsLong() {
        return high == low >> 63;
    }

    private boolean isAtLeast(final long otherHigh, final long otherLow) {
        return high == otherHigh ? Long.compareUnsigned(low, otherLow) >= 0 : high > otherHigh;
    }

    private Int128 add(final long otherHigh, final long otherLow) {
        return set(high + otherHigh + (Long.compareUnsigned(low + otherLow, low) < 0 ? 1 : 0), low + otherLow);
    }

    private Int128 subtract(final long otherHigh, final long otherLow) {
        return set(high - otherHigh - (Long.compareUnsigned(low, otherLow) < 0 ? 1 : 0), low - otherLow);
    }

    /** Long division of the magnitude, one bit of the quotient at a time. */
    private Int128 divide(final long divisorHigh, final long divisorLow) {
        final int sign = signum();
        multiply(sign);
        long quotientHigh = 0;
        long quotientLow = 0;
        for (int shift = leadingZeros(divisorHigh, divisorLow) - leadingZeros(high, low); shift >= 0; shift--) {
            final long partLow = shift < 64 ? divisorLow << shift : 0;
            final long partHigh =
                shift < 64 ? divisorHigh << shift | divisorLow >>> 1 >>> (63 - shift) : divisorLow << (shift - 64);
            quotientHigh = quotientHigh << 1 | quotientLow >>> 63;
            quotientLow <<= 1;
            if (isAtLeast(partHigh, partLow)) {
                subtract(partHigh, partLow);
                quotientLow |= 1;
            }
        }
        inexact = signum() != 0;
        return set(quotientHigh, quotientLow).multiply(sign);
    }

    private static int leadingZeros(final long high, final long low) {
        return high == 0 ? Long.SIZE + Long.numberOfLeadingZeros(low) : Long.numberOfLeadingZeros(high);
    }
}
