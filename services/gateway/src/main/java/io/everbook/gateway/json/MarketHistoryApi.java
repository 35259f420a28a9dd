package io.everbook.gateway.json;

import com.google.gson.JsonElement;
import io.everbook.gateway.history.CandlePage;
import io.everbook.gateway.history.HistoryException;
import io.everbook.gateway.history.HistoryReader;
import io.everbook.gateway.history.Page;
import io.everbook.gateway.history.RecentMarket;
import io.everbook.gateway.state.Candles;
import io.everbook.gateway.state.ExchangeView;
import io.everbook.gateway.state.Interval;
import io.everbook.gateway.state.Market;
import io.everbook.gateway.state.Symbol;

import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Handles the requests for public trades and candles. Memory serves the pages that it holds completely, which keeps
 * most visitors away from the database. It is used only by the gateway's thread.
 */
final class MarketHistoryApi {
    private final ExchangeView exchange;
    private final HistoryReplies replies;

    MarketHistoryApi(final ExchangeView exchange, final HistoryReplies replies) {
        this.exchange = exchange;
        this.replies = replies;
    }

    void recentTrades(final ApiRequest call) {
        trades(call, call.params.symbol(exchange), replies.page(call.params, null, false), MarketHistoryApi::trade);
    }

    void historicalTrades(final ApiRequest call) {
        // Some libraries send their key with this public request.
        call.apiKey();
        trades(call, call.params.symbol(exchange), replies.page(call.params, "fromId", false), MarketHistoryApi::trade);
    }

    void aggregateTrades(final ApiRequest call) {
        trades(call, call.params.symbol(exchange), replies.page(call.params, "fromId", true),
            MarketHistoryApi::aggregate);
    }

    private void trades(
        final ApiRequest call, final Symbol symbol, final Page page,
        final BiFunction<Symbol, Market.Trade, JsonElement> shape) {
        reply(call, () -> RecentMarket.trades(exchange, symbol, page), reader -> reader.trades(symbol, page),
            rows -> Json.array(rows.stream().map(trade -> shape.apply(symbol, trade))));
    }

    void klines(final ApiRequest call) {
        final CandlePage page = candlePage(call);
        final Symbol symbol = page.symbol();
        final Interval interval = page.interval();
        final Function<HistoryReader, List<Candles.Candle>> stored =
            reader -> page.read(part -> reader.candles(symbol, interval, part), true);
        final Function<List<Candles.Candle>, JsonElement> shape = rows -> klines(page, rows);
        if (replies.hasDatabase() && interval.lengthMs() != interval.baseMs()) {
            // Memory would add up thousands of shorter candles on this thread.
            replies.fromDatabase(call, stored.andThen(shape));
        } else {
            reply(call, () -> page.read(part -> RecentMarket.candles(exchange, symbol, interval, part),
                !replies.hasDatabase()), stored, shape);
        }
    }

    void klines(final ApiRequest call, final Function<CandlePage, List<Candles.Candle>> source) {
        final CandlePage page = candlePage(call);
        final List<Candles.Candle> rows = source.apply(page);
        replies.fromMemory(call, () -> klines(page, rows));
    }

    private CandlePage candlePage(final ApiRequest call) {
        return new CandlePage(call.params.symbol(exchange), MarketParams.interval(call.params),
            replies.candlePage(call.params),
            Math.max(System.currentTimeMillis(), TimeUnit.NANOSECONDS.toMillis(exchange.timeNs())));
    }

    private static JsonElement klines(final CandlePage page, final List<Candles.Candle> rows) {
        return Json.array(rows.stream().map(candle -> MarketApi.kline(page.symbol(), page.interval(), candle)));
    }

    private <T> void reply(
        final ApiRequest call, final Supplier<T> recent, final Function<HistoryReader, T> stored,
        final Function<T, JsonElement> shape) {
        try {
            final T rows = recent.get();
            replies.fromMemory(call, () -> shape.apply(rows));
        } catch (final HistoryException incomplete) {
            if (!replies.hasDatabase()) {
                throw HistoryReplies.error(incomplete);
            }
            replies.fromDatabase(call, stored.andThen(shape));
        }
    }

    private static JsonElement trade(final Symbol symbol, final Market.Trade trade) {
        return Json.object("id", trade.id(), "price", symbol.price().of(trade.price()),
            "qty", symbol.quantity().of(trade.quantity()), "quoteQty", symbol.notional(trade.price(), trade.quantity()),
            "time", Json.time(trade.timeNs()), "isBuyerMaker", trade.isBuyerMaker(), "isBestMatch", true);
    }

    /** Each trade is an aggregate of its own, here and in the stream. */
    private static JsonElement aggregate(final Symbol symbol, final Market.Trade trade) {
        return Json.object("a", trade.id(), "p", symbol.price().of(trade.price()),
            "q", symbol.quantity().of(trade.quantity()), "f", trade.id(), "l", trade.id(),
            "T", Json.time(trade.timeNs()), "m", trade.isBuyerMaker(), "M", true);
    }
}
