package io.everbook.engine.reference;

import java.math.BigInteger;

import static io.everbook.engine.reference.CommandBytes.NULL;

/**
 * How far from a reference prices may be (BND-1), and when a move was too fast (BRK-1).
 */
final class ReferenceBands {
    private static final BigInteger BASIS = BigInteger.valueOf(10_000);

    private ReferenceBands() {
    }

    private static long distance(final long from, final int band) {
        return Sums.capped(Sums.big(from).abs().multiply(Sums.big(band)).divide(BASIS));
    }

    /** Whether the entry band refuses a price. */
    static boolean refuses(final ReferenceInstrument instrument, final long price) {
        final long reference = instrument.reference();
        final int band = instrument.rules.entryBand();
        return band > 0 && reference != NULL && isOutside(price, reference, reference, band);
    }

    private static boolean isOutside(final long price, final long lowest, final long highest, final int band) {
        return price > Sums.plus(lowest, distance(lowest, band))
            || price < Sums.minus(highest, distance(highest, band));
    }

    /** The highest price that the entry band takes; null: there is no band. */
    static long upperEntryPrice(final ReferenceInstrument instrument) {
        final long reference = instrument.reference();
        final int band = instrument.rules.entryBand();
        return band == 0 || reference == NULL ? NULL : Sums.plus(reference, distance(reference, band));
    }

    /** The price at which the execution band stops a taker that starts now; null: none. */
    static long executionLimit(final ReferenceOrder taker) {
        final long reference = taker.instrument.reference();
        final int band = taker.instrument.rules.executionBand();
        if (band == 0 || reference == NULL) {
            return NULL;
        }
        final long distance = distance(reference, band);
        return taker.isBuy() ? Sums.plus(reference, distance) : Sums.minus(reference, distance);
    }

    /** Whether a trade at a price would trip the breaker, after further trades at others. */
    static boolean breaches(final ReferenceInstrument i, final long timeNs, final long price, final long... others) {
        if (i.rules.breakerBand() == 0 || i.restsAt(timeNs)) {
            return false;
        }
        long lowest = Long.MAX_VALUE;
        long highest = Long.MIN_VALUE;
        for (final long[] trade : i.window) {
            if (isRecent(i, timeNs, trade[0])) {
                lowest = Math.min(lowest, trade[1]);
                highest = Math.max(highest, trade[1]);
            }
        }
        for (final long other : others) {
            lowest = Math.min(lowest, other);
            highest = Math.max(highest, other);
        }
        return lowest <= highest && isOutside(price, lowest, highest, i.rules.breakerBand());
    }

    private static boolean isRecent(final ReferenceInstrument i, final long nowNs, final long thenNs) {
        final long bucketNs = i.rules.breakerBucketNs();
        return Math.floorDiv(thenNs, bucketNs) > Math.floorDiv(nowNs, bucketNs) - i.rules.breakerBuckets();
    }

    static void traded(final ReferenceInstrument i, final long timeNs, final long price) {
        i.lastPrice = price;
        if (i.rules.breakerBand() > 0) {
            i.window.removeIf(trade -> !isRecent(i, timeNs, trade[0]));
            i.window.add(new long[] {timeNs, price});
        }
    }
}
