package io.everbook.testkit;

/**
 * The market in which a check trades: one instrument with a tick and a lot of 1, and the accounts 1 to 8, which pay
 * fees. Allocation is pro rata in a {@link PolicyCheck} and FIFO in an {@link ExtensionCheck}. Immutable.
 *
 * @param instrument  the instrument's id.
 * @param baseAsset   the asset that is traded.
 * @param quoteAsset  the asset that is paid.
 * @param price       orders have limits within 5 ticks of this price.
 * @param maxQuantity orders have quantities from 1 to this.
 * @param deposit     what each account has of each asset at the start.
 */
public record TestMarket(int instrument, int baseAsset, int quoteAsset, long price, long maxQuantity, long deposit) {
    /** Instrument 1 trades up to 100 of asset 2 at about 1,000 of asset 1; accounts start with a billion of each. */
    public static final TestMarket DEFAULT = new TestMarket(1, 2, 1, 1_000, 100, 1_000_000_000);
}
