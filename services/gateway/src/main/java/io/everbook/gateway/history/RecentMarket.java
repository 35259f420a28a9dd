package io.everbook.gateway.history;

import io.everbook.gateway.state.Candles;
import io.everbook.gateway.state.ExchangeView;
import io.everbook.gateway.state.Interval;
import io.everbook.gateway.state.Market;
import io.everbook.gateway.state.Symbol;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * Takes pages of public trades and candles from the gateway's memory. Each method throws a {@link HistoryException} if
 * the page would be incomplete. It is used only by the gateway's thread.
 */
public final class RecentMarket {
    private RecentMarket() {
    }

    /** Uses only the run of consecutive ids that ends with the engine's last trade. */
    public static List<Market.Trade> trades(final ExchangeView exchange, final Symbol symbol, final Page page) {
        final Market market = exchange.market(symbol);
        final List<Market.Trade> kept = new ArrayList<>(market.trades());
        long missingId = market.publicIdUpTo(exchange.view().listingDetails(symbol.id()).lastTradeId());
        int first = kept.size();
        while (first > 0 && kept.get(first - 1).id() == missingId) {
            first--;
            missingId = market.publicIdUpTo(missingId - 1);
        }
        final List<Market.Trade> rows = page.of(kept.stream().skip(first), Market.Trade::id, Market.Trade::timeNs);
        final long missingNs = first == kept.size() ? exchange.unreadUntilNs() : kept.get(first).timeNs();
        if (missingId == 0 || page.fromId() > missingId || page.startNs() > missingNs
            || !page.isForward() && rows.size() == page.limit()) {
            return rows;
        }
        throw HistoryException.incomplete(missingNs);
    }

    /** Returns the candles whose open times are within the page. */
    public static List<Candles.Candle> candles(
        final ExchangeView exchange, final Symbol symbol, final Interval interval, final Page page) {
        final Candles candles = exchange.market(symbol).candles();
        final List<Candles.Candle> rows =
            candles.page(interval, page.firstMs(), page.lastMs(), page.limit(), page.isForward());
        final long allTrades =
            exchange.view().listingDetails(symbol.id()).lastTradeId() - exchange.market(symbol).offBookTrades();
        final long missingNs =
            Math.max(exchange.unreadUntilNs(), TimeUnit.MILLISECONDS.toNanos(candles.keptSinceMs(interval)) - 1);
        if (missingNs == 0 || page.reachNs(rows, row -> TimeUnit.MILLISECONDS.toNanos(row.openMs())) > missingNs
            || rows.stream().mapToLong(Candles.Candle::trades).sum() == allTrades) {
            return rows;
        }
        throw HistoryException.incomplete(missingNs);
    }
}
