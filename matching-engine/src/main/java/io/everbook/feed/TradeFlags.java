package io.everbook.feed;

import io.everbook.api.extension.ExtensionIds;
import io.everbook.api.internal.NamedFields;
import io.everbook.protocol.FeedTradeDecoder;
import io.everbook.protocol.Liquidity;
import io.everbook.protocol.MissedTradeDecoder;
import io.everbook.protocol.OrderExecutedDecoder;

/** Reads how an extension was involved in a published trade (rule EXT-7). The flags identify no account. */
public final class TradeFlags {
    private static final int OFF_BOOK = 1;
    private static final int REQUESTED = 2;

    private TradeFlags() {
    }

    /**
     * Checks for a trade outside the book. It has no aggressor and does not count in the day's statistics.
     *
     * @param trade a live trade.
     * @return whether the flag is set.
     */
    public static boolean isOffBook(final FeedTradeDecoder trade) {
        return (NamedFields.tradeFlags(trade) & OFF_BOOK) != 0;
    }

    /**
     * Checks for a trade outside the book. It has no aggressor and does not count in the day's statistics.
     *
     * @param trade a fetched trade.
     * @return whether the flag is set.
     */
    public static boolean isOffBook(final MissedTradeDecoder trade) {
        return (NamedFields.tradeFlags(trade) & OFF_BOOK) != 0;
    }

    /**
     * Checks whether an extension booked the trade, or entered the taker's order in the operator's session.
     *
     * @param trade a live trade.
     * @return whether the flag is set.
     */
    public static boolean isRequested(final FeedTradeDecoder trade) {
        return (NamedFields.tradeFlags(trade) & REQUESTED) != 0;
    }

    /**
     * Checks whether an extension booked the trade, or entered the taker's order in the operator's session.
     *
     * @param trade a fetched trade.
     * @return whether the flag is set.
     */
    public static boolean isRequested(final MissedTradeDecoder trade) {
        return (NamedFields.tradeFlags(trade) & REQUESTED) != 0;
    }

    /** Takes the first of a trade's two fills. */
    static short of(final OrderExecutedDecoder fill) {
        if (fill.liquidity() == Liquidity.OFF_BOOK) {
            return OFF_BOOK | REQUESTED;
        }
        return (short) (fill.liquidity() == Liquidity.TAKER
            && ExtensionIds.isRequested(fill.header().session(), fill.clientOrderId().high()) ? REQUESTED : 0);
    }
}
