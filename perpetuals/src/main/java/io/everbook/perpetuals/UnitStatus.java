package io.everbook.perpetuals;

/**
 * A wallet and the totals of the positions that it backs (rule MGN-1), in units of the settlement asset.
 *
 * @param account the account id.
 * @param asset the id of the settlement asset.
 * @param instrument the instrument of an isolated unit, or 0 for the cross unit.
 * @param wallet the wallet, which for the cross unit is the account's available balance.
 * @param unrealised the unrealised profit.
 * @param fundingOwed the funding that is due but not yet booked.
 * @param equity the wallet plus unrealised profit, less funding owed.
 * @param initialMargin the initial margin of positions and orders.
 * @param positionMargin the initial margin of positions alone.
 * @param maintenanceMargin the maintenance margin.
 * @param withdrawable the amount that may leave the unit (rule MGN-6).
 */
public record UnitStatus(
    int account, int asset, int instrument, long wallet, long unrealised, long fundingOwed, long equity,
    long initialMargin, long positionMargin, long maintenanceMargin, long withdrawable) {
}
