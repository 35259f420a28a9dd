package io.everbook.perpetuals.wire;

import java.util.function.IntToLongFunction;

/** The settings of an instrument and their ranges, in the order of a command's values. The tiers follow them. */
public enum Setting {
    MAX_POSITION("maxPosition", 1, Long.MAX_VALUE),
    MAX_OPEN_INTEREST("maxOpenInterest", 0, Long.MAX_VALUE),
    QUORUM("quorum", 1, 8),
    MAX_AGE_MS("maxAgeMs", 1, 2_678_400_000L),
    MARK_MODE("markMode", 0, 2),
    BASIS_TIME_MS("basisTimeMs", 1, 2_678_400_000L),
    MAX_BASIS("maxBasis", 0, 1_000_000),
    IMPACT_VALUE("impactValue", 1, 1L << 53),
    PREMIUM_MODE("premiumMode", 0, 1),
    INTERVAL_MS("intervalMs", 1_000, 2_678_400_000L),
    RATE_PERIOD_MS("ratePeriodMs", 1_000, 31_622_400_000L),
    INTEREST("interest", -1_000_000, 1_000_000),
    DAMPER("damper", 0, 1_000_000),
    CAP("cap", 0, 100_000_000),
    SLIPPAGE("slippage", 0, 1_000_000),
    PENALTY("penalty", 0, 1_000_000),
    SLICE_ABOVE("sliceAbove", 0, Long.MAX_VALUE),
    SLICE("slice", 0, 1_000_000),
    FUND_LIMIT("fundLimit", 0, Long.MAX_VALUE),
    GRACE_MS("graceMs", 0, 2_678_400_000L),
    TIER_COUNT("the number of tiers", 1, 16);

    /** The number of values that the settings and the tiers occupy. */
    public static final int LENGTH = 56;

    /** The fund limit that stands for the maintenance margin of the largest position. */
    public static final long DERIVED_FUND_LIMIT = Long.MAX_VALUE - 1;

    private static final int FIRST_TIER = 24;

    private final String label;
    private final long min;
    private final long max;

    Setting(final String label, final long min, final long max) {
        this.label = label;
        this.min = min;
        this.max = max;
    }

    /** Returns the lowest valid value. */
    public long min() {
        return min;
    }

    /** Returns the highest valid value. */
    public long max() {
        return max;
    }

    public static int floorIndex(final int tier) {
        return FIRST_TIER + 2 * tier;
    }

    /** Returns the index of the value that holds a tier's maintenance rate and highest leverage. */
    public static int termsIndex(final int tier) {
        return floorIndex(tier) + 1;
    }

    /** Packs a maintenance rate and a leverage into one value. */
    public static long terms(final int rate, final int leverage) {
        return (long) rate << Integer.SIZE | Integer.toUnsignedLong(leverage);
    }

    /** Unpacks the maintenance rate. */
    public static int rate(final long terms) {
        return (int) (terms >> Integer.SIZE);
    }

    /** Unpacks the highest leverage. */
    public static int leverage(final long terms) {
        return (int) terms;
    }

    /** Describes the first invalid value, or returns null if all are valid. */
    public static String findProblem(final IntToLongFunction values) {
        for (final Setting setting : values()) {
            final long value = values.applyAsLong(setting.ordinal());
            if (value < setting.min || value > setting.max) {
                return outside(setting.label, value, setting.min, setting.max);
            }
        }
        for (int tier = 0; tier < values.applyAsLong(TIER_COUNT.ordinal()); tier++) {
            final String problem = findTierProblem(values, tier);
            if (problem != null) {
                return "tier " + (tier + 1) + ": " + problem;
            }
        }
        return null;
    }

    private static String findTierProblem(final IntToLongFunction values, final int tier) {
        final long floor = values.applyAsLong(floorIndex(tier));
        if (tier == 0 ? floor != 0 : floor <= values.applyAsLong(floorIndex(tier - 1))) {
            return "floor must be " + (tier == 0 ? "0" : "above that of the previous tier") + ", but is " + floor;
        }
        final long terms = values.applyAsLong(termsIndex(tier));
        final long previous = tier == 0 ? terms(1, 999_999) : values.applyAsLong(termsIndex(tier - 1));
        if (rate(terms) < rate(previous)) {
            return outside("maintenanceRate", rate(terms), rate(previous), 999_999);
        }
        if (leverage(terms) < 1 || leverage(terms) > leverage(previous)) {
            return outside("maxLeverage", leverage(terms), 1, leverage(previous));
        }
        final long product = (long) rate(terms) * leverage(terms);
        return product < 1_000_000 ? null : "maintenanceRate x maxLeverage must be below 1000000, but is " + product;
    }

    private static String outside(final String name, final long value, final long min, final long max) {
        final String range = max == Long.MAX_VALUE ? "at least " + min : "from " + min + " to " + max;
        return name + " must be " + range + ", but is " + value;
    }
}
