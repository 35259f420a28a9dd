package io.everbook.perpetuals.search;

import io.everbook.perpetuals.PerpetualSettings;
import io.everbook.perpetuals.Tier;

import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Follows the price of one perpetual, and compares the fund's payments with the manual's bound (LIQ-5, LIQ-6). */
final class FundBound {
    private static final long HOUR_MS = 3_600_000;

    private final Map<Long, Long> paidByHour = new HashMap<>();
    private final PerpetualSettings settings;
    private final long lotValue;
    private final long firstPrice;
    private long sourcePrice;
    private long index;
    private long high;
    private long low;
    private long lots;
    private long excess;

    FundBound(final PerpetualSettings settings, final long lotValue, final long firstPrice) {
        this.settings = settings;
        this.lotValue = lotValue;
        this.firstPrice = firstPrice;
        sourcePrice = firstPrice;
        index = firstPrice;
        high = firstPrice;
        low = firstPrice;
    }

    long sourcePrice() {
        return sourcePrice;
    }

    void moveSources(final int basisPoints) {
        final long moved = sourcePrice * (10_000 + basisPoints) / 10_000;
        sourcePrice = Math.max(firstPrice / 10, Math.min(moved, firstPrice * 10));
    }

    void onIndex(final long price, final long openInterest) {
        if (price != index) {
            index = price;
            high = Math.max(high, price);
            low = Math.min(low, price);
            lots = Math.max(lots, openInterest);
        }
    }

    void onPayment(final long timeMs, final long amount) {
        final long limit = maintenance(high * lotValue * settings.maxPosition());
        final long bound = Math.min(limit, (high - low) * lotValue * lots);
        excess = Math.max(excess, paidByHour.merge(timeMs / HOUR_MS, amount, Long::sum) - bound);
    }

    long paid() {
        return paidByHour.values().stream().mapToLong(Long::longValue).sum();
    }

    /** The most by which an hour's payments have exceeded the bound. */
    long excess() {
        return excess;
    }

    private long maintenance(final long value) {
        final List<Tier> tiers = settings.tiers();
        double margin = 0;
        for (int i = 0; i < tiers.size(); i++) {
            final int rise = tiers.get(i).maintenanceRate() - (i == 0 ? 0 : tiers.get(i - 1).maintenanceRate());
            margin += Math.max(0, value - tiers.get(i).floor()) / 1e6 * rise;
        }
        return (long) Math.ceil(margin);
    }
}
