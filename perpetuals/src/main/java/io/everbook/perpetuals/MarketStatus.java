package io.everbook.perpetuals;

import java.math.BigInteger;

/**
 * The state of a perpetual at one moment, in the units of {@link PerpetualEvent}.
 *
 * @param instrument the instrument id.
 * @param asset the id of the settlement asset.
 * @param settings the settings.
 * @param lotSize the lot size.
 * @param lotValue the value of one lot at a price of one unit.
 * @param index the last index price, or 0.
 * @param mark the last mark price, or 0.
 * @param priced whether enough sources are fresh, and the index is not held back.
 * @param paused whether liquidations are paused.
 * @param runningRate the funding rate of the current interval so far.
 * @param lastRate the funding rate of the last interval.
 * @param nextFundingMs the next funding time, in milliseconds since the Unix epoch.
 * @param openInterest the sum of all long positions.
 * @param fund the balance of the asset's insurance fund.
 * @param pool the instrument's funding pool.
 * @param fundingIndex the sum of all funding steps, in millionths of a unit of money for each lot.
 * @param active whether it is priced and trades continuously.
 * @param negativeEquity the sum of the known deficits of all units in the asset, at least 0.
 * @param withdrawalsSuspended whether rule ADL-5 holds back gains in the asset.
 * @param sweepPending whether a sweep, a liquidation or final settlement is under way.
 * @param positions the number of open positions.
 * @param settlementPrice the price of final settlement, or 0 if it has not begun.
 * @param settled whether final settlement has ended.
 */
public record MarketStatus(
    int instrument, int asset, PerpetualSettings settings, long lotSize, long lotValue, long index, long mark,
    boolean priced, boolean paused, long runningRate, long lastRate, long nextFundingMs, long openInterest, long fund,
    long pool, BigInteger fundingIndex, boolean active, long negativeEquity, boolean withdrawalsSuspended,
    boolean sweepPending, int positions, long settlementPrice, boolean settled) {
}
