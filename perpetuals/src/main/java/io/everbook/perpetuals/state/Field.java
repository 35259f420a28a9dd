package io.everbook.perpetuals.state;

/** The columns of a market that follow its settings. A value of 128 bits continues in the next column. */
public enum Field {
    /** The perpetual with the next higher id, or 0. */
    NEXT_INSTRUMENT,
    /** The largest size and price that were ever in use, which limit later settings (NUM-4). */
    PEAK_LOTS, PEAK_PRICE,
    OPEN_INTEREST,

    INDEX, MARK, INDEX_MS,
    /** The last millisecond in which a quorum is fresh. */
    PRICED_UNTIL_MS,
    /** B of PRC-4. */
    BASIS, BASIS_LOW,

    /** Whether the trading state has let funding accrue since ACCRUED_MS. */
    MATCHING,
    ACCRUED_MS, NEXT_FUNDING_MS, PREMIUM, LAST_RATE, POOL,
    /** D, S and G of FND-3. */
    PREMIUM_SUM, PREMIUM_SUM_LOW, INDEX_SUM, INDEX_SUM_LOW, FUNDING_INDEX, FUNDING_INDEX_LOW,

    PAUSED, ACTIVE_SINCE_MS,
    /** Whether a minute without a price would begin a pause. */
    WATCHES_GAP,
    /** Whether withdrawals wait for a sweep after an outage (ADL-5). */
    AWAITS_SWEEP,
    /** What the last MarketUpdated said, and whether another one is due. */
    PUBLISHED_PRICED, UPDATE_DUE,

    SWEEP_REQUESTED, SWEEPING, SWEEP_SLOT,
    /** Whether the running sweep has overlapped a funding step, or a pause. */
    SWEEP_SAW_STEP, SWEEP_SAW_PAUSE,

    /** The clock hour of the fund's last payment, and its payments in that hour. */
    FUND_HOUR, FUND_PAID,

    SETTLEMENT_PRICE, SETTLEMENT_LONG_SLOT, SETTLEMENT_SHORT_SLOT, SETTLED
}
