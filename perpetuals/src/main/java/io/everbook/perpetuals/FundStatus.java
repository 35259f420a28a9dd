package io.everbook.perpetuals;

/**
 * The insurance fund's payments for one perpetual (rule LIQ-5), in units of the settlement asset.
 *
 * @param paid what the fund has paid in the current clock hour.
 * @param limit the most that it pays in a clock hour, or {@link PerpetualSettings#NO_LIMIT}.
 * @param available what it could still pay now, given the limit, its balance and the movement of the index.
 */
public record FundStatus(long paid, long limit, long available) {
}
