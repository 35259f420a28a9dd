package io.everbook.gateway.state;

import io.everbook.perpetuals.PerpetualSettings;

import java.math.BigDecimal;
import java.math.RoundingMode;

/** The engine states a funding rate for the rate period, and Binance for one payment. This class is stateless. */
public final class FundingRates {
    private static final int MILLIONTHS = 6;
    private static final int PLACES = 10;

    private FundingRates() {
    }

    /** {@return the rate of one payment under a perpetual's current settings} */
    public static BigDecimal perInterval(final long millionths, final PerpetualSettings settings) {
        return perInterval(BigDecimal.valueOf(millionths, MILLIONTHS), settings.intervalMs(), settings.ratePeriodMs());
    }

    /** {@return the rate of one payment} */
    public static BigDecimal perInterval(final BigDecimal rate, final long intervalMs, final long ratePeriodMs) {
        return rate.multiply(BigDecimal.valueOf(intervalMs))
            .divide(BigDecimal.valueOf(ratePeriodMs), PLACES, RoundingMode.HALF_EVEN);
    }
}
