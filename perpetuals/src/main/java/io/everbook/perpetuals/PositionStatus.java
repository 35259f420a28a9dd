package io.everbook.perpetuals;

/**
 * An account's state in a perpetual at one moment, in the units of {@link PerpetualEvent}.
 *
 * @param account the account id.
 * @param instrument the instrument id.
 * @param size the position, which is negative if short.
 * @param cost the cost, with the sign of the size.
 * @param entryPrice the average entry price, rounded down, or 0.
 * @param mark the mark price.
 * @param value the value at the mark, with the sign of the size.
 * @param unrealised the unrealised profit.
 * @param fundingOwed the funding that is due but not yet booked, which is negative if it will be received.
 * @param initialMargin the initial margin of the position and the orders.
 * @param positionMargin the initial margin of the position alone.
 * @param maintenanceMargin the maintenance margin.
 * @param leverage the leverage.
 * @param mode the margin mode.
 * @param isolatedWallet the isolated wallet, or 0 in cross mode.
 * @param liquidationPrice the first mark at which the unit is unsafe, or 0 if no valid price makes it so.
 */
public record PositionStatus(
    int account, int instrument, long size, long cost, long entryPrice, long mark, long value, long unrealised,
    long fundingOwed, long initialMargin, long positionMargin, long maintenanceMargin, int leverage, MarginMode mode,
    long isolatedWallet, long liquidationPrice) {
}
