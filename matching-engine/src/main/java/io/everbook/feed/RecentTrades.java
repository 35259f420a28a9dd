package io.everbook.feed;

import io.everbook.api.SetBustWindow;
import io.everbook.protocol.FeedSavedTradeDecoder;
import io.everbook.protocol.FeedSavedTradeEncoder;

import java.util.ArrayList;
import java.util.List;

/**
 * The trades in the engine's bust window (BST-2), so that the day's statistics can be recomputed without one of them or
 * with its new price. A trade that leaves the window is added to its instrument's settled statistics permanently.
 * Allocates only while a window larger than the default fills.
 */
final class RecentTrades {
    private static final int PAGE = 1 << 12;

    /** Starts with the page of the oldest trade and may end with unused pages. */
    private final List<Page> pages = new ArrayList<>();
    private int window = SetBustWindow.DEFAULT_TRADES;
    private int first;
    private int count;

    RecentTrades() {
        while (pages.size() < pagesNeeded()) {
            pages.add(new Page());
        }
    }

    private int pagesNeeded() {
        return window / PAGE + 2;
    }

    int window() {
        return window;
    }

    void window(final int trades) {
        window = trades;
        while (count > window) {
            settleOldest();
        }
        pages.subList(Math.min(pagesNeeded(), pages.size()), pages.size()).clear();
    }

    void add(
        final InstrumentFeed feed, final long tradeId, final long price, final long quantity, final long timeNs) {
        if (count == window) {
            settleOldest();
        }
        if (first + count == pages.size() * PAGE) {
            pages.add(new Page());
        }
        final Page page = page(count);
        final int at = place(count++);
        page.feeds[at] = feed;
        page.tradeIds[at] = tradeId;
        page.prices[at] = price;
        page.quantities[at] = quantity;
        page.timesNs[at] = timeNs;
        page.addTo(feed.facts().statistics(), at);
    }

    private void settleOldest() {
        page(0).addTo(page(0).feeds[first].settled(), first);
        count--;
        if (++first == PAGE) {
            first = 0;
            pages.add(pages.remove(0));
        }
    }

    /** Gives a trade another price, or takes it out where that is {@link DayStatistics#NO_PRICE}. */
    void correct(final InstrumentFeed feed, final long tradeId, final long price) {
        final DayStatistics statistics = feed.facts().statistics();
        statistics.set(feed.settled());
        for (int index = 0; index < count; index++) {
            final Page page = page(index);
            final int at = place(index);
            if (page.feeds[at] == feed) {
                if (page.tradeIds[at] == tradeId) {
                    page.prices[at] = price;
                    page.quantities[at] = price == DayStatistics.NO_PRICE ? 0 : page.quantities[at];
                }
                page.addTo(statistics, at);
            }
        }
    }

    private Page page(final int index) {
        return pages.get((first + index) / PAGE);
    }

    private int place(final int index) {
        return (first + index) % PAGE;
    }

    int count() {
        return count;
    }

    /** Encodes one of them, of which 0 is the oldest. */
    void encode(final int index, final FeedSavedTradeEncoder to) {
        final Page page = page(index);
        final int at = place(index);
        to.tradeId(page.tradeIds[at])
            .price(page.prices[at])
            .quantity(page.quantities[at])
            .timeNs(page.timesNs[at])
            .instrument(page.feeds[at].facts().id())
            .pad1(0);
    }

    /** The feed is null for a removed instrument, whose trades are dropped. That only keeps the others for longer. */
    void restore(final InstrumentFeed feed, final FeedSavedTradeDecoder from) {
        if (feed != null) {
            add(feed, from.tradeId(), from.price(), from.quantity(), from.timeNs());
        }
    }

    private static final class Page {
        private final InstrumentFeed[] feeds = new InstrumentFeed[PAGE];
        private final long[] tradeIds = new long[PAGE];
        private final long[] prices = new long[PAGE];
        private final long[] quantities = new long[PAGE];
        private final long[] timesNs = new long[PAGE];

        private void addTo(final DayStatistics statistics, final int at) {
            if (quantities[at] > 0) {
                statistics.onTrade(timesNs[at], tradeIds[at], prices[at], quantities[at]);
            } else {
                statistics.onUncountedTrade(tradeIds[at]);
            }
        }
    }
}
