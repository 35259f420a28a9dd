package io.everbook.perpetuals;

/**
 * An immutable event of perpetuals, as {@link PerpetualEvents} decodes it. Sizes are in quantity units, money is in
 * units of the settlement asset, and funding rates are in millionths for one rate period.
 */
public interface PerpetualEvent {
    /** {@return the instrument id} */
    int instrument();

    /**
     * A fill has changed a position, or margin has moved. The buyer's event precedes the seller's.
     *
     * @param account the account id.
     * @param instrument the instrument id.
     * @param size the position, which is negative if short.
     * @param cost the cost of the position, with the sign of its size.
     * @param realised the profit that the fill has realised, before its fee.
     * @param wallet the unit's wallet afterwards.
     * @param cause the cause.
     * @param tradeId the id of the trade, or 0.
     * @param price the price of the fill, or 0.
     * @param quantity the quantity of the fill, which is negative for a sale.
     * @param fee the trading fee.
     * @param mode the margin mode.
     * @param entryPrice the average entry price, rounded down, or 0.
     * @param mark the mark price.
     */
    record PositionChanged(
        int account, int instrument, long size, long cost, long realised, long wallet, PositionCause cause,
        long tradeId, long price, long quantity, long fee, MarginMode mode, long entryPrice,
        long mark) implements PerpetualEvent {
    }

    /**
     * A position has paid or received funding.
     *
     * @param account the account id.
     * @param instrument the instrument id.
     * @param amount the amount received, which is negative if the account has paid.
     * @param size the position, which is negative if short.
     * @param wallet the unit's wallet afterwards.
     * @param rate the funding rate of the last interval.
     * @param mark the mark price.
     */
    record FundingSettled(
        int account, int instrument, long amount, long size, long wallet, long rate,
        long mark) implements PerpetualEvent {
    }

    /**
     * The liquidation of a unit has begun. It is repeated for each further attempt.
     *
     * @param account the account id.
     * @param instrument the instrument of the position with the largest maintenance margin.
     * @param equity the unit's equity.
     * @param maintenanceMargin the unit's maintenance margin.
     * @param mark the instrument's mark price.
     */
    record LiquidationStarted(
        int account, int instrument, long equity, long maintenanceMargin, long mark) implements PerpetualEvent {
    }

    /**
     * Money has moved between a wallet and the insurance fund.
     *
     * @param account the account id.
     * @param instrument the instrument id.
     * @param toFund the amount that the fund has received, which is negative if it has paid.
     * @param wallet the unit's wallet afterwards.
     * @param tradeId the id of the trade that caused it, or 0.
     */
    record InsuranceSettled(
        int account, int instrument, long toFund, long wallet, long tradeId) implements PerpetualEvent {
    }

    /**
     * A position has been reduced by auto-deleveraging. Both sides receive this event.
     *
     * @param account the account id.
     * @param instrument the instrument id.
     * @param tradeId the id of the trade.
     * @param price the bankruptcy price.
     * @param quantity the quantity, which is negative for a sale.
     * @param bankrupt whether this account is the bankrupt side.
     */
    record Deleveraged(
        int account, int instrument, long tradeId, long price, long quantity,
        boolean bankrupt) implements PerpetualEvent {
    }

    /**
     * An account has set its leverage or margin mode.
     *
     * @param account the account id.
     * @param instrument the instrument id.
     * @param leverage the leverage.
     * @param mode the margin mode.
     */
    record MarginSettingsChanged(int account, int instrument, int leverage, MarginMode mode) implements PerpetualEvent {
    }

    /**
     * Public: an instrument's figures, after each index and funding step and each change of its status.
     *
     * @param instrument the instrument id.
     * @param index the last index price, or 0.
     * @param mark the last mark price, or 0.
     * @param priced whether enough sources are fresh.
     * @param paused whether liquidations are paused.
     * @param runningRate the funding rate of the current interval so far.
     * @param lastRate the funding rate of the last interval.
     * @param nextFundingMs the next funding time, in milliseconds since the Unix epoch.
     * @param openInterest the sum of all long positions.
     * @param fund the balance of the asset's insurance fund.
     */
    record MarketUpdated(
        int instrument, long index, long mark, boolean priced, boolean paused, long runningRate, long lastRate,
        long nextFundingMs, long openInterest, long fund) implements PerpetualEvent {
    }

    /**
     * Public: a funding interval has ended.
     *
     * @param instrument the instrument id.
     * @param timeMs the funding time, in milliseconds since the Unix epoch.
     * @param rate the funding rate.
     * @param step what one long lot pays, in millionths of a unit of money.
     * @param mark the mark price.
     * @param intervalMs the length of the interval.
     * @param ratePeriodMs the time for which the rate is stated.
     * @param index the index price.
     */
    record FundingRateFixed(
        int instrument, long timeMs, long rate, long step, long mark, long intervalMs, long ratePeriodMs,
        long index) implements PerpetualEvent {
    }

    /**
     * Public: a trade has liquidated or deleveraged a position.
     *
     * @param instrument the instrument id.
     * @param tradeId the id of the trade.
     * @param price the price.
     * @param quantity the quantity, which is negative if the liquidated side has sold.
     * @param deleveraging whether it was a deleveraging trade outside the book.
     */
    record LiquidationTraded(
        int instrument, long tradeId, long price, long quantity, boolean deleveraging) implements PerpetualEvent {
    }

    /**
     * Public: final settlement has ended, and the instrument can be removed.
     *
     * @param instrument the instrument id.
     * @param price the settlement price.
     */
    record FinallySettled(int instrument, long price) implements PerpetualEvent {
    }
}
