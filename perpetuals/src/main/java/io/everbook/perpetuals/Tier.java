package io.everbook.perpetuals;

/**
 * The margin terms for one range of position values (rule MGN-3).
 *
 * @param floor the value at which the tier begins, in units of the settlement asset.
 * @param maintenanceRate the maintenance margin on the value within the tier, in millionths.
 * @param maxLeverage the highest leverage for an exposure that reaches into the tier.
 */
public record Tier(long floor, int maintenanceRate, int maxLeverage) {
}
