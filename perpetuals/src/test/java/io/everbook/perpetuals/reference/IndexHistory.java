package io.everbook.perpetuals.reference;

import java.util.ArrayList;
import java.util.List;
import java.util.LongSummaryStatistics;

import static io.everbook.perpetuals.reference.Exact.MILLION;
import static io.everbook.perpetuals.reference.Exact.floor;
import static io.everbook.perpetuals.reference.Exact.product;

/** What the recent indices of one perpetual allow: the next index (PRC-6) and the fund's payments (LIQ-6). */
final class IndexHistory {
    /** When the index was first held back, or 0. */
    long heldSinceMs;
    private final Market market;
    private final List<Point> points = new ArrayList<>();
    private int period;
    private long periodStartMs;
    private long anchor;
    private long anchorMs;

    private record Point(int period, long price, long openInterest) {
    }

    IndexHistory(final Market market) {
        this.market = market;
    }

    /** PRC-6, without changing anything. */
    boolean allows(final long price) {
        long limit = Math.min(4 * MILLION, Math.max(100_000, 50L * market.settings.tiers().get(0).maintenanceRate()));
        for (long ms = heldSinceMs + 10_000; heldSinceMs != 0 && ms <= market.nowMs && limit < 1L << 60; ms += 10_000) {
            limit *= 2;
        }
        final long from = isAnchorDue() ? market.index : anchor;
        return !market.hasSafeguards || market.index == 0
            || product(Math.abs(price - from), MILLION).compareTo(product(Math.min(price, from), limit)) <= 0;
    }

    /** Returns whether the index moves to a price, which is then recorded. */
    boolean offer(final long price) {
        final boolean isAllowed = allows(price);
        if (market.hasSafeguards && market.index != 0 && (isAnchorDue() || isAllowed && heldSinceMs != 0)) {
            anchor = heldSinceMs == 0 ? market.index : price;
            anchorMs = market.nowMs;
        }
        heldSinceMs = isAllowed ? 0 : heldSinceMs == 0 ? market.nowMs : heldSinceMs;
        if (isAllowed) {
            add(price);
        }
        return isAllowed;
    }

    void add(final long price) {
        if (!market.hasSafeguards) {
            return;
        }
        final long last = market.index == 0 ? price : market.index;
        final boolean hasUnknownLosses = points.isEmpty() && market.openInterest() > 0 && !market.allowsLiquidation();
        if (period == 0 || market.nowMs - periodStartMs >= Market.HOUR_MS && market.allowsLiquidation()) {
            periodStartMs = market.nowMs;
            points.add(new Point(++period, last, 0));
            points.removeIf(point -> point.period < period - 1);
        }
        if (hasUnknownLosses) {
            points.add(new Point(period, 1, market.openInterest()));
            points.add(new Point(period, market.contract.maxPrice(), 0));
        }
        if (price != last) {
            points.add(new Point(period, price, market.openInterest()));
        }
    }

    long open() {
        return points.isEmpty() ? market.index : points.get(0).price;
    }

    long high() {
        return points.isEmpty() ? market.contract.maxPrice() : prices().getMax();
    }

    /** The index's distance from its best value for a position. */
    long against(final long size) {
        final long price = market.isSettling ? market.mark : market.index;
        return size > 0 ? high() - price : price - (points.isEmpty() ? 1 : prices().getMin());
    }

    /** LIQ-6. */
    long bound() {
        return points.isEmpty() ? Long.MAX_VALUE : floor(product(market.value(high() - prices().getMin(), 1),
            points.stream().mapToLong(Point::openInterest).max().orElseThrow()), 1);
    }

    private boolean isAnchorDue() {
        return heldSinceMs == 0 && market.nowMs - anchorMs >= 10_000;
    }

    private LongSummaryStatistics prices() {
        return points.stream().mapToLong(Point::price).summaryStatistics();
    }
}
