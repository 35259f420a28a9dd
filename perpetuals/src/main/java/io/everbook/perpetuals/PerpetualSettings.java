package io.everbook.perpetuals;

import io.everbook.api.EverbookException;
import io.everbook.perpetuals.wire.Setting;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.IntToLongFunction;

/**
 * The immutable settings of a perpetual. Money is in units of the settlement asset.
 *
 * @param tiers the margin tiers, by rising floor.
 * @param maxPosition the largest position of an account, in quantity units.
 * @param maxOpenInterest the largest open interest, in quantity units.
 * @param quorum the number of fresh sources that an index needs.
 * @param maxAgeMs how long a price stays fresh.
 * @param markMode how the mark is computed.
 * @param basisTimeMs the time over which the basis is smoothed.
 * @param maxBasis the largest distance of the mark from the index, in millionths.
 * @param impactValue the amount of money for which impact prices are taken.
 * @param premiumMode how the premium is measured.
 * @param intervalMs the time between funding payments.
 * @param ratePeriodMs the time for which funding rates are stated.
 * @param interest the interest for one rate period, in millionths.
 * @param damper the largest adjustment of the premium towards the interest, in millionths.
 * @param cap the largest funding rate for one rate period, in millionths.
 * @param slippage the tolerance that limits a liquidation's price (LIQ-1, LIQ-3), in millionths.
 * @param penalty the largest liquidation fee, in millionths of a fill's value.
 * @param sliceAbove the value above which a position is liquidated in slices.
 * @param slice the size of a slice, in millionths of the position, or 0 to close it at once.
 * @param fundLimit the most that the insurance fund pays for the instrument in one clock hour.
 * @param graceMs the time without liquidations after an outage.
 */
public record PerpetualSettings(
    List<Tier> tiers, long maxPosition, long maxOpenInterest, int quorum, long maxAgeMs, MarkMode markMode,
    long basisTimeMs, long maxBasis, long impactValue, PremiumMode premiumMode, long intervalMs, long ratePeriodMs,
    long interest, long damper, long cap, long slippage, long penalty, long sliceAbove, long slice, long fundLimit,
    long graceMs) {
    /** The value of a limit that does not apply. */
    public static final long NO_LIMIT = Long.MAX_VALUE;
    /** The default fundLimit, which stands for the maintenance margin of the largest position (rule LIQ-5). */
    public static final long DERIVED_FUND_LIMIT = Setting.DERIVED_FUND_LIMIT;

    /**
     * Validates the settings, and throws an {@link EverbookException} that names the first invalid one.
     *
     * @param tiers the margin tiers, by rising floor.
     * @param maxPosition the largest position of an account, in quantity units.
     * @param maxOpenInterest the largest open interest, in quantity units.
     * @param quorum the number of fresh sources that an index needs.
     * @param maxAgeMs how long a price stays fresh.
     * @param markMode how the mark is computed.
     * @param basisTimeMs the time over which the basis is smoothed.
     * @param maxBasis the largest distance of the mark from the index, in millionths.
     * @param impactValue the amount of money for which impact prices are taken.
     * @param premiumMode how the premium is measured.
     * @param intervalMs the time between funding payments.
     * @param ratePeriodMs the time for which funding rates are stated.
     * @param interest the interest for one rate period, in millionths.
     * @param damper the largest adjustment of the premium towards the interest, in millionths.
     * @param cap the largest funding rate for one rate period, in millionths.
     * @param slippage the tolerance that limits a liquidation's price (LIQ-1, LIQ-3), in millionths.
     * @param penalty the largest liquidation fee, in millionths of a fill's value.
     * @param sliceAbove the value above which a position is liquidated in slices.
     * @param slice the size of a slice, in millionths of the position, or 0 to close it at once.
     * @param fundLimit the most that the insurance fund pays for the instrument in one clock hour.
     * @param graceMs the time without liquidations after an outage.
     */
    public PerpetualSettings {
        tiers = List.copyOf(tiers);
        final long[] values = encode(
            tiers, maxPosition, maxOpenInterest, quorum, maxAgeMs, markMode.ordinal(), basisTimeMs, maxBasis,
            impactValue, premiumMode.ordinal(), intervalMs, ratePeriodMs, interest, damper, cap, slippage, penalty,
            sliceAbove, slice, fundLimit, graceMs, tiers.size());
        final String problem = Setting.findProblem(index -> values[index]);
        if (problem != null) {
            throw new EverbookException(problem);
        }
    }

    /** {@return a builder with the default settings, which still needs the tiers and maxPosition} */
    public static Builder builder() {
        return new Builder();
    }

    /** {@return a builder that starts from these settings} */
    public Builder toBuilder() {
        return builder()
            .tiers(tiers)
            .maxPosition(maxPosition)
            .maxOpenInterest(maxOpenInterest)
            .quorum(quorum)
            .maxAgeMs(maxAgeMs)
            .markMode(markMode)
            .basisTimeMs(basisTimeMs)
            .maxBasis(maxBasis)
            .impactValue(impactValue)
            .premiumMode(premiumMode)
            .intervalMs(intervalMs)
            .ratePeriodMs(ratePeriodMs)
            .interest(interest)
            .damper(damper)
            .cap(cap)
            .slippage(slippage)
            .penalty(penalty)
            .sliceAbove(sliceAbove)
            .slice(slice)
            .fundLimit(fundLimit)
            .graceMs(graceMs);
    }

    /**
     * Checks the settings against an instrument, and throws an {@link EverbookException} that explains why the engine
     * would reject them with INVALID_COMBINATION (rules NUM-2 and NUM-4).
     *
     * @param lotSize the instrument's lot size.
     * @param lotValue the value of one lot at a price of one unit, or 0 if that is not a whole number.
     * @param maxPrice the instrument's highest price.
     */
    public void requireFits(final long lotSize, final long lotValue, final long maxPrice) {
        if (lotSize < 1 || lotValue < 1 || maxPrice < 1) {
            throw new EverbookException("a perpetual needs positive prices, and one lot at a price of one unit must be"
                + " worth a whole number of units of the quote asset; raise the lot size or the asset's decimals");
        }
        final long maxLots = (1L << 53) / maxPrice / lotValue;
        if (maxPosition < lotSize || maxPosition / lotSize > maxLots) {
            throw new EverbookException("maxPosition must be from 1 to " + maxLots + " lots, but is "
                + maxPosition / lotSize + "; a lower maxPrice than " + maxPrice + " allows larger positions");
        }
    }

    /**
     * Compares the settings with the lowest maintenance rate. The engine accepts unsafe settings, but a venue file
     * cannot list a new instrument with them.
     *
     * @return one sentence for each unsafe combination, with the remedy, in the notation of a venue file.
     */
    public List<String> unsafeCombinations() {
        return SafeSettings.findUnsafe(this);
    }

    long[] encode() {
        return encode(
            tiers, maxPosition, maxOpenInterest, quorum, maxAgeMs, markMode.ordinal(), basisTimeMs, maxBasis,
            impactValue, premiumMode.ordinal(), intervalMs, ratePeriodMs, interest, damper, cap, slippage, penalty,
            sliceAbove, slice, fundLimit, graceMs, tiers.size());
    }

    private static long[] encode(final List<Tier> tiers, final long... settings) {
        final long[] values = Arrays.copyOf(settings, Setting.floorIndex(tiers.size()));
        for (int i = 0; i < tiers.size(); i++) {
            final Tier tier = tiers.get(i);
            values[Setting.floorIndex(i)] = tier.floor();
            values[Setting.termsIndex(i)] = Setting.terms(tier.maintenanceRate(), tier.maxLeverage());
        }
        return values;
    }

    static PerpetualSettings decode(final IntToLongFunction values) {
        final Builder builder = builder();
        for (int i = 0; i < values.applyAsLong(Setting.TIER_COUNT.ordinal()); i++) {
            final long terms = values.applyAsLong(Setting.termsIndex(i));
            builder.tier(values.applyAsLong(Setting.floorIndex(i)), Setting.rate(terms), Setting.leverage(terms));
        }
        return builder
            .maxPosition(values.applyAsLong(Setting.MAX_POSITION.ordinal()))
            .maxOpenInterest(values.applyAsLong(Setting.MAX_OPEN_INTEREST.ordinal()))
            .quorum((int) values.applyAsLong(Setting.QUORUM.ordinal()))
            .maxAgeMs(values.applyAsLong(Setting.MAX_AGE_MS.ordinal()))
            .markMode(MarkMode.values()[(int) values.applyAsLong(Setting.MARK_MODE.ordinal())])
            .basisTimeMs(values.applyAsLong(Setting.BASIS_TIME_MS.ordinal()))
            .maxBasis(values.applyAsLong(Setting.MAX_BASIS.ordinal()))
            .impactValue(values.applyAsLong(Setting.IMPACT_VALUE.ordinal()))
            .premiumMode(PremiumMode.values()[(int) values.applyAsLong(Setting.PREMIUM_MODE.ordinal())])
            .intervalMs(values.applyAsLong(Setting.INTERVAL_MS.ordinal()))
            .ratePeriodMs(values.applyAsLong(Setting.RATE_PERIOD_MS.ordinal()))
            .interest(values.applyAsLong(Setting.INTEREST.ordinal()))
            .damper(values.applyAsLong(Setting.DAMPER.ordinal()))
            .cap(values.applyAsLong(Setting.CAP.ordinal()))
            .slippage(values.applyAsLong(Setting.SLIPPAGE.ordinal()))
            .penalty(values.applyAsLong(Setting.PENALTY.ordinal()))
            .sliceAbove(values.applyAsLong(Setting.SLICE_ABOVE.ordinal()))
            .slice(values.applyAsLong(Setting.SLICE.ordinal()))
            .fundLimit(values.applyAsLong(Setting.FUND_LIMIT.ordinal()))
            .graceMs(values.applyAsLong(Setting.GRACE_MS.ordinal()))
            .build();
    }

    /** Collects settings. Some defaults follow from the maintenance rate of the first tier. It is not thread-safe. */
    public static final class Builder {
        private List<Tier> tiers = new ArrayList<>();
        private long maxPosition;
        private long maxOpenInterest = NO_LIMIT;
        private int quorum = 3;
        private long maxAgeMs = 10_000;
        private MarkMode markMode = MarkMode.BASIS;
        private long basisTimeMs = 150_000;
        private Long maxBasis;
        private long impactValue = 1;
        private PremiumMode premiumMode = PremiumMode.IMPACT;
        private long intervalMs = 3_600_000;
        private long ratePeriodMs = 28_800_000;
        private long interest = 100;
        private long damper = 500;
        private Long cap;
        private Long slippage;
        private Long penalty;
        private long sliceAbove;
        private long slice;
        private long fundLimit = DERIVED_FUND_LIMIT;
        private long graceMs = 60_000;

        private Builder() {
        }

        /**
         * Replaces the margin tiers.
         *
         * @param tiers 1 to 16 tiers, by rising floor.
         * @return this.
         */
        public Builder tiers(final List<Tier> tiers) {
            this.tiers = new ArrayList<>(tiers);
            return this;
        }

        /**
         * Appends a margin tier.
         *
         * @param floor the position value at which it begins, which is 0 for the first tier.
         * @param maintenanceRate the maintenance margin, in millionths.
         * @param maxLeverage the highest leverage.
         * @return this.
         */
        public Builder tier(final long floor, final int maintenanceRate, final int maxLeverage) {
            tiers.add(new Tier(floor, maintenanceRate, maxLeverage));
            return this;
        }

        /**
         * Sets the largest position of an account, in quantity units.
         *
         * @param maxPosition the value, which has no default.
         * @return this.
         */
        public Builder maxPosition(final long maxPosition) {
            this.maxPosition = maxPosition;
            return this;
        }

        /**
         * Sets the largest open interest, in quantity units.
         *
         * @param maxOpenInterest the value; the default is NO_LIMIT.
         * @return this.
         */
        public Builder maxOpenInterest(final long maxOpenInterest) {
            this.maxOpenInterest = maxOpenInterest;
            return this;
        }

        /**
         * Sets the number of fresh sources that an index needs.
         *
         * @param quorum the value; the default is 3.
         * @return this.
         */
        public Builder quorum(final int quorum) {
            this.quorum = quorum;
            return this;
        }

        /**
         * Sets how long a price stays fresh.
         *
         * @param maxAgeMs the value; the default is 10,000.
         * @return this.
         */
        public Builder maxAgeMs(final long maxAgeMs) {
            this.maxAgeMs = maxAgeMs;
            return this;
        }

        /**
         * Sets how the mark is computed.
         *
         * @param markMode the value; the default is BASIS.
         * @return this.
         */
        public Builder markMode(final MarkMode markMode) {
            this.markMode = markMode;
            return this;
        }

        /**
         * Sets the time over which the basis is smoothed.
         *
         * @param basisTimeMs the value; the default is 150,000.
         * @return this.
         */
        public Builder basisTimeMs(final long basisTimeMs) {
            this.basisTimeMs = basisTimeMs;
            return this;
        }

        /**
         * Sets the largest distance of the mark from the index, in millionths.
         *
         * @param maxBasis the value; the default is 20,000, and at most a fifth of the rate unless the mark is GIVEN.
         * @return this.
         */
        public Builder maxBasis(final long maxBasis) {
            this.maxBasis = maxBasis;
            return this;
        }

        /**
         * Sets the amount of money for which impact prices are taken.
         *
         * @param impactValue the value; the default is 1.
         * @return this.
         */
        public Builder impactValue(final long impactValue) {
            this.impactValue = impactValue;
            return this;
        }

        /**
         * Sets how the premium is measured.
         *
         * @param premiumMode the value; the default is IMPACT.
         * @return this.
         */
        public Builder premiumMode(final PremiumMode premiumMode) {
            this.premiumMode = premiumMode;
            return this;
        }

        /**
         * Sets the time between funding payments.
         *
         * @param intervalMs the value; the default is 3,600,000.
         * @return this.
         */
        public Builder intervalMs(final long intervalMs) {
            this.intervalMs = intervalMs;
            return this;
        }

        /**
         * Sets the time for which funding rates are stated.
         *
         * @param ratePeriodMs the value; the default is 28,800,000.
         * @return this.
         */
        public Builder ratePeriodMs(final long ratePeriodMs) {
            this.ratePeriodMs = ratePeriodMs;
            return this;
        }

        /**
         * Sets the interest for one rate period, in millionths.
         *
         * @param interest the value; the default is 100.
         * @return this.
         */
        public Builder interest(final long interest) {
            this.interest = interest;
            return this;
        }

        /**
         * Sets the largest adjustment of the premium towards the interest, in millionths.
         *
         * @param damper the value; the default is 500.
         * @return this.
         */
        public Builder damper(final long damper) {
            this.damper = damper;
            return this;
        }

        /**
         * Sets the largest funding rate for one rate period, in millionths.
         *
         * @param cap the value; the default is 7,500, and at most half the rate for each period and each payment.
         * @return this.
         */
        public Builder cap(final long cap) {
            this.cap = cap;
            return this;
        }

        /**
         * Sets the tolerance that limits a liquidation's price (LIQ-1, LIQ-3), in millionths.
         *
         * @param slippage the value; the default is the rate, and at most 50,000.
         * @return this.
         */
        public Builder slippage(final long slippage) {
            this.slippage = slippage;
            return this;
        }

        /**
         * Sets the largest liquidation fee, in millionths of a fill's value.
         *
         * @param penalty the value; the default is half the rate, and at most 15,000.
         * @return this.
         */
        public Builder penalty(final long penalty) {
            this.penalty = penalty;
            return this;
        }

        /**
         * Sets the value above which a position is liquidated in slices.
         *
         * @param sliceAbove the value; the default is 0.
         * @return this.
         */
        public Builder sliceAbove(final long sliceAbove) {
            this.sliceAbove = sliceAbove;
            return this;
        }

        /**
         * Sets the size of a slice, in millionths of the position, or 0 to close it at once.
         *
         * @param slice the value; the default is 0.
         * @return this.
         */
        public Builder slice(final long slice) {
            this.slice = slice;
            return this;
        }

        /**
         * Sets the most that the insurance fund pays for the instrument in one clock hour.
         *
         * @param fundLimit the value; the default is DERIVED_FUND_LIMIT.
         * @return this.
         */
        public Builder fundLimit(final long fundLimit) {
            this.fundLimit = fundLimit;
            return this;
        }

        /**
         * Sets the time without liquidations after an outage.
         *
         * @param graceMs the value; the default is 60,000.
         * @return this.
         */
        public Builder graceMs(final long graceMs) {
            this.graceMs = graceMs;
            return this;
        }

        /**
         * Validates the settings.
         *
         * @return the settings.
         * @throws EverbookException naming the first invalid setting.
         */
        public PerpetualSettings build() {
            final long rate = tiers.isEmpty() ? 0 : Math.max(0, tiers.get(0).maintenanceRate());
            return new PerpetualSettings(
                tiers, maxPosition, maxOpenInterest, quorum, maxAgeMs, markMode, basisTimeMs,
                maxBasis == null ? SafeSettings.maxBasis(rate, markMode) : maxBasis, impactValue, premiumMode,
                intervalMs, ratePeriodMs, interest, damper,
                cap == null ? SafeSettings.cap(rate, intervalMs, ratePeriodMs) : cap,
                slippage == null ? SafeSettings.slippage(rate) : slippage,
                penalty == null ? SafeSettings.penalty(rate) : penalty, sliceAbove, slice, fundLimit, graceMs);
        }
    }
}
