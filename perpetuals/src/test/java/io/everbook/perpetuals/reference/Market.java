package io.everbook.perpetuals.reference;

import static io.everbook.perpetuals.reference.Exact.MILLION;
import static io.everbook.perpetuals.reference.Exact.ceil;
import static io.everbook.perpetuals.reference.Exact.product;

import io.everbook.perpetuals.PerpetualEvent;
import io.everbook.perpetuals.PerpetualSettings;
import io.everbook.perpetuals.Tier;
import io.everbook.protocol.InstrumentState;
import java.math.BigInteger;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;

/** The state of one perpetual. */
final class Market {
    static final long HOUR_MS = 3_600_000;

    final int id;
    final Asset asset;
    final Contract contract;
    final Map<Integer, Position> positions = new LinkedHashMap<>();
    final Prices prices = new Prices(this);
    final IndexHistory history = new IndexHistory(this);
    final Funding funding = new Funding();
    PerpetualSettings settings;
    InstrumentState state = InstrumentState.CONTINUOUS;
    Bands bands;
    PerpetualEvent.MarketUpdated published;
    /** The taker whose run the engine has paused. */
    Order interrupted;
    int makerRate;
    int takerRate;
    long nowMs;
    long nowNs;
    long index;
    long mark;
    long premium;
    long pricedUntilMs;
    long activeSinceMs;
    long lastTradeId;
    long arrivals;
    /** Whether logic version 8 is in force. */
    boolean hasSafeguards;
    /** Whether logic version 9 is. */
    boolean hasCrashRules;
    /** PRC-7: the mark that the speed limit holds back, or 0. */
    long heldMark;
    /** When the timer next offers an index that is held back. */
    long retryMs;
    boolean isPaused;
    boolean hasPausedForGap;
    boolean isFrozen;
    boolean isUncrossing;
    boolean isSettling;
    boolean isSettled;
    /** ADL-5: whether an outage may still suspend withdrawals, and whether it must. */
    boolean awaitsSweep;
    boolean suspendsWithdrawals;
    private final TreeSet<Order> bids = new TreeSet<>(Order.PRIORITY);
    private final TreeSet<Order> offers = new TreeSet<>(Order.PRIORITY);
    private final Map<Long, Long> fundPaidByHour = new HashMap<>();
    private long accruedMs;
    /** AUC-6: the auctions that the breaker has started in a row, and when that row ends. */
    private int auctionsInARow;
    private long rowEndNs;

    Market(final int id, final Asset asset, final Contract contract) {
        this.id = id;
        this.asset = asset;
        this.contract = contract;
    }

    TreeSet<Order> book(final int sign) {
        return sign > 0 ? bids : offers;
    }

    /** NUM-2. */
    long value(final long price, final long lots) {
        return Math.multiplyExact(Math.multiplyExact(price, lots), contract.k());
    }

    long lots(final long quantity) {
        return quantity / contract.lotSize();
    }

    long quantity(final long lots) {
        return lots * contract.lotSize();
    }

    boolean isPriced() {
        return nowMs <= pricedUntilMs || isSettling;
    }

    /** FND-1. */
    boolean isActive() {
        return isPriced() && isContinuous() && !isSettling;
    }

    /** LIQ-3. */
    boolean allowsLiquidation() {
        return isActive() && !isPaused;
    }

    boolean isContinuous() {
        return state == InstrumentState.CONTINUOUS || state == InstrumentState.LIMIT_ONLY;
    }

    boolean isMatching() {
        return isContinuous() || state == InstrumentState.POST_ONLY;
    }

    void onTransition(final boolean isBreaker) {
        rowEndNs = rowEndNs == Long.MAX_VALUE ? nowNs + 1_000 * MILLION : rowEndNs;
        if (isBreaker && hasSafeguards) {
            auctionsInARow = nowNs < rowEndNs ? auctionsInARow + 1 : 1;
            rowEndNs = Long.MAX_VALUE;
        }
    }

    /** BRK-1 and AUC-6. */
    boolean trips(final Bands range, final long price) {
        return range.trips(price, nowMs) && (auctionsInARow < 3 || nowNs >= rowEndNs);
    }

    /** FND-2, up to now or to the funding time. */
    void accrue() {
        final long untilMs = Math.min(nowMs, funding.nextMs);
        funding.accrue(premium, index, isContinuous() ? Math.min(untilMs, pricedUntilMs) - accruedMs : 0);
        accruedMs = untilMs;
    }

    /** MGN-3. */
    long maintenance(final long lots) {
        return maintenance(mark, lots);
    }

    private long maintenance(final long price, final long lots) {
        final long value = value(price, Math.abs(lots));
        final List<Tier> tiers = settings.tiers();
        BigInteger sum = BigInteger.ZERO;
        for (int i = 0; i < tiers.size() && tiers.get(i).floor() < value; i++) {
            final long top = i + 1 < tiers.size() ? Math.min(value, tiers.get(i + 1).floor()) : value;
            sum = sum.add(product(top - tiers.get(i).floor(), tiers.get(i).maintenanceRate()));
        }
        return ceil(sum, MILLION);
    }

    int maxLeverage(final long exposure) {
        int leverage = 0;
        for (final Tier tier : settings.tiers()) {
            leverage = tier.floor() <= exposure ? tier.maxLeverage() : leverage;
        }
        return leverage;
    }

    long openInterest() {
        long lots = 0;
        for (final Position position : positions.values()) {
            lots += Math.max(0, position.size);
        }
        return lots;
    }

    long fundCapacity() {
        return Math.max(0, Math.min(asset.fund, Math.min(fundLimit(), history.bound()) - fundPaid()));
    }

    /** LIQ-5. */
    long fundLimit() {
        return settings.fundLimit() != PerpetualSettings.DERIVED_FUND_LIMIT ? settings.fundLimit()
            : hasSafeguards ? maintenance(history.open(), lots(settings.maxPosition())) : Long.MAX_VALUE;
    }

    long fundPaid() {
        return fundPaidByHour.getOrDefault(nowMs / HOUR_MS, 0L);
    }

    void addToFund(final long amount) {
        asset.fund += amount;
        fundPaidByHour.merge(nowMs / HOUR_MS, Math.max(0, -amount), Long::sum);
    }

    PerpetualEvent.MarketUpdated update() {
        accrue();
        return new PerpetualEvent.MarketUpdated(id, index, mark, isPriced(), isPaused,
            isSettling ? 0 : funding.rate(settings), funding.lastRate, funding.nextMs, quantity(openInterest()),
            asset.fund);
    }

    @Override
    public String toString() {
        return "instrument " + id + " (" + state + ", mark " + mark + ")";
    }
}
