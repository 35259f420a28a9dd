package io.everbook.perpetuals.reference;

import static io.everbook.perpetuals.reference.Exact.MILLION;
import static io.everbook.perpetuals.reference.Exact.big;
import static io.everbook.perpetuals.reference.Exact.clamp;
import static io.everbook.perpetuals.reference.Exact.product;

import io.everbook.perpetuals.PerpetualSettings;
import java.math.BigInteger;

/** The funding sums of one perpetual (FND-2, FND-3). */
final class Funding {
    BigInteger index = BigInteger.ZERO;
    long pool;
    long lastRate;
    long nextMs;
    private BigInteger premiums = BigInteger.ZERO;
    private BigInteger prices = BigInteger.ZERO;

    void accrue(final long premium, final long price, final long activeMs) {
        if (activeMs > 0) {
            premiums = premiums.add(product(premium, activeMs));
            prices = prices.add(product(price, activeMs));
        }
    }

    long rate(final PerpetualSettings settings) {
        return prices.signum() == 0 ? 0 : amount(settings).divide(prices).longValueExact();
    }

    /** Ends the interval, and returns its step. */
    BigInteger step(final PerpetualSettings settings, final long k) {
        final BigInteger step = amount(settings).multiply(big(k)).divide(big(settings.ratePeriodMs()));
        lastRate = rate(settings);
        index = index.add(step);
        premiums = BigInteger.ZERO;
        prices = BigInteger.ZERO;
        nextMs += settings.intervalMs();
        return step;
    }

    private BigInteger amount(final PerpetualSettings settings) {
        final BigInteger premium = premiums.multiply(big(MILLION));
        final BigInteger interest = prices.multiply(big(settings.interest()));
        return clamp(premium.add(clamp(interest.subtract(premium), prices.multiply(big(settings.damper())))),
            prices.multiply(big(settings.cap())));
    }
}
