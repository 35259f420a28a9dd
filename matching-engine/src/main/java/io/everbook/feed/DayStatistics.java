package io.everbook.feed;

import io.everbook.protocol.FeedStatisticsDecoder;

import java.util.concurrent.TimeUnit;

/**
 * A live view of an instrument's open, high, low, close and volume for one UTC day of engine time. Prices are
 * {@link #NO_PRICE} before the day's first trade. Read it on the receiver's thread.
 */
public final class DayStatistics {
    /** The value that represents the absence of a price. */
    public static final long NO_PRICE = FeedStatisticsDecoder.openPriceNullValue();

    private static final long DAY_NS = TimeUnit.DAYS.toNanos(1);

    private long dayStartNs;
    private long open = NO_PRICE;
    private long high = NO_PRICE;
    private long low = NO_PRICE;
    private long close = NO_PRICE;
    private long volume;
    private long lastTradeId;

    DayStatistics() {
    }

    void onTrade(final long timeNs, final long tradeId, final long price, final long quantity) {
        beginDay(timeNs);
        open = open == NO_PRICE ? price : open;
        high = high == NO_PRICE ? price : Math.max(high, price);
        low = low == NO_PRICE ? price : Math.min(low, price);
        close = price;
        volume = volume + quantity < 0 ? Long.MAX_VALUE : volume + quantity;
        lastTradeId = tradeId;
    }

    /** Records the id of a busted or off-book trade, which contributes no price or volume. */
    void onUncountedTrade(final long tradeId) {
        lastTradeId = tradeId;
    }

    private void beginDay(final long timeNs) {
        final long start = Math.floorDiv(timeNs, DAY_NS) * DAY_NS;
        if (start != dayStartNs) {
            set(start, NO_PRICE, NO_PRICE, NO_PRICE, NO_PRICE, 0, lastTradeId);
        }
    }

    void set(final DayStatistics from) {
        set(from.dayStartNs, from.open, from.high, from.low, from.close, from.volume, from.lastTradeId);
    }

    void set(final FeedStatisticsDecoder from) {
        set(from.dayStartNs(), from.openPrice(), from.highPrice(), from.lowPrice(), from.closePrice(), from.volume(),
            from.lastTradeId());
    }

    private void set(
        final long dayStartNs,
        final long open,
        final long high,
        final long low,
        final long close,
        final long volume,
        final long lastTradeId) {
        this.dayStartNs = dayStartNs;
        this.open = open;
        this.high = high;
        this.low = low;
        this.close = close;
        this.volume = volume;
        this.lastTradeId = lastTradeId;
    }

    /** {@return the start of the day in nanoseconds since the epoch, or 0 before the instrument's first trade} */
    public long dayStartNs() {
        return dayStartNs;
    }

    /** {@return the price of the day's first trade, in price units} */
    public long open() {
        return open;
    }

    /** {@return the highest price of the day, in price units} */
    public long high() {
        return high;
    }

    /** {@return the lowest price of the day, in price units} */
    public long low() {
        return low;
    }

    /** {@return the price of the day's latest trade, in price units} */
    public long close() {
        return close;
    }

    /** {@return the day's traded quantity in quantity units, capped at {@link Long#MAX_VALUE}} */
    public long volume() {
        return volume;
    }

    /** {@return the id of the instrument's latest trade on any day, or 0 if there is none} */
    public long lastTradeId() {
        return lastTradeId;
    }
}
