package io.everbook.perpetuals;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;

/** Relates settings to the lowest maintenance rate: it derives their defaults, and finds unsafe values. */
final class SafeSettings {
    static final long MAX_BASIS = 20_000;
    static final long CAP = 7_500;
    static final long SLIPPAGE = 50_000;
    static final long PENALTY = 15_000;

    private SafeSettings() {
    }

    /** Customers can move only a mark that follows the book. */
    static long maxBasis(final long rate, final MarkMode mode) {
        return mode == MarkMode.GIVEN ? MAX_BASIS : Math.min(MAX_BASIS, rate / 5);
    }

    static long cap(final long rate, final long intervalMs, final long ratePeriodMs) {
        return Math.min(CAP, rate / 2 * Math.min(intervalMs, ratePeriodMs) / Math.max(1, intervalMs));
    }

    static long slippage(final long rate) {
        return Math.min(SLIPPAGE, rate);
    }

    static long penalty(final long rate) {
        return Math.min(PENALTY, rate / 2);
    }

    static List<String> findUnsafe(final PerpetualSettings settings) {
        final long rate = settings.tiers().get(0).maintenanceRate();
        final String margin = "the maintenance rate of " + percent(rate);
        final List<String> found = new ArrayList<>();
        if (settings.markMode() == MarkMode.BASIS && 2 * settings.maxBasis() >= rate) {
            found.add(describe("max-basis", settings.maxBasis(), "is not below half " + margin,
                "orders alone can move the mark far enough to bankrupt a safe account",
                maxBasis(rate, MarkMode.BASIS)));
        }
        if (settings.cap() * settings.intervalMs() >= rate * settings.ratePeriodMs()) {
            found.add(describe("cap", settings.cap(), "lets one funding payment reach " + margin,
                "funding can bankrupt a safe account", cap(rate, settings.intervalMs(), settings.ratePeriodMs())));
        }
        if (settings.slippage() > 2 * rate) {
            found.add(describe("slippage", settings.slippage(), "is more than twice " + margin,
                "the insurance fund pays for accounts that are far from bankrupt", slippage(rate)));
        }
        if (settings.penalty() >= rate) {
            found.add(describe("penalty", settings.penalty(), "is not below " + margin,
                "a partial liquidation cannot make an account safe", penalty(rate)));
        }
        if (settings.fundLimit() == PerpetualSettings.NO_LIMIT) {
            found.add("fund-limit is none, so one gap in the index can empty the insurance fund; set an amount");
        }
        return List.copyOf(found);
    }

    private static String describe(
        final String name, final long value, final String relation, final String effect, final long remedy) {
        return name + " is " + percent(value) + ", which " + relation + ", so " + effect + "; set it to "
            + percent(remedy);
    }

    private static String percent(final long rate) {
        return BigDecimal.valueOf(rate, 4).stripTrailingZeros().toPlainString() + "%";
    }
}
