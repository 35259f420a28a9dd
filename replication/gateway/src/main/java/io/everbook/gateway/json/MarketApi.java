package io.everbook.gateway.json;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import io.everbook.gateway.state.Candles;
import io.everbook.gateway.state.Decimals;
import io.everbook.gateway.state.ExchangeView;
import io.everbook.gateway.state.Interval;
import io.everbook.gateway.state.Market;
import io.everbook.gateway.state.Symbol;
import io.everbook.protocol.Side;

import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;

/**
 * Handles the requests for books, trades and candles. It is used only by the gateway's thread.
 */
final class MarketApi {
    private static final int ROWS = 500;
    private static final int ROWS_MAX = 1_000;
    private static final int LEVELS = 100;
    private static final int LEVELS_MAX = 5_000;

    private final ExchangeView exchange;

    MarketApi(final ExchangeView exchange) {
        this.exchange = exchange;
    }

    JsonElement depth(final Params params) {
        return book(exchange, MarketParams.symbol(params, exchange), params.limit(LEVELS, LEVELS_MAX));
    }

    static JsonObject book(final ExchangeView exchange, final Symbol symbol, final int levels) {
        final Market market = exchange.market(symbol);
        return Json.object("lastUpdateId", market.changedAt(), "bids", levels(symbol, market.side(Side.BUY), levels),
            "asks", levels(symbol, market.side(Side.SELL), levels));
    }

    static JsonArray levels(final Symbol symbol, final Map<Long, Market.Level> side, final int most) {
        return Json.array(side.entrySet().stream().limit(most).map(level ->
            Json.array(symbol.price().of(level.getKey()), symbol.quantity().of(level.getValue().quantity()))));
    }

    JsonElement trades(final Params params) {
        final Symbol symbol = params.symbol(exchange);
        return Json.array(last(List.copyOf(exchange.market(symbol).trades()), params.limit(ROWS, ROWS_MAX)).map(trade ->
            Json.object("id", trade.id(), "price", symbol.price().of(trade.price()),
                "qty", symbol.quantity().of(trade.quantity()),
                "quoteQty", symbol.notional(trade.price(), trade.quantity()), "time", Json.time(trade.timeNs()),
                "isBuyerMaker", trade.isBuyerMaker(), "isBestMatch", true)));
    }

    /** Each trade is an aggregate of its own. */
    JsonElement aggregateTrades(final Params params) {
        final Symbol symbol = params.symbol(exchange);
        return Json.array(page(params, "fromId", exchange.market(symbol).trades().stream(), Market.Trade::id,
            trade -> trade.timeNs()).map(trade -> Json.object("a", trade.id(),
            "p", symbol.price().of(trade.price()), "q", symbol.quantity().of(trade.quantity()), "f", trade.id(),
            "l", trade.id(), "T", Json.time(trade.timeNs()), "m", trade.isBuyerMaker(), "M", true)));
    }

    /** Returns the first entries from the requested id or time on, or the latest entries if neither is given. */
    static <T> Stream<T> page(
        final Params params, final String fromId, final Stream<T> rows, final ToLongFunction<T> id,
        final ToLongFunction<T> timeNs) {
        final boolean hasStart = params.has(fromId) || params.has("startTime");
        final long startNs = params.firstNs("startTime");
        final long endNs = params.lastNs("endTime");
        final long firstId = params.whole(fromId, 0);
        final int limit = params.limit(ROWS, ROWS_MAX);
        final Stream<T> within = rows.filter(row -> id.applyAsLong(row) >= firstId
            && timeNs.applyAsLong(row) >= startNs && timeNs.applyAsLong(row) <= endNs);
        return hasStart ? within.limit(limit) : last(within.toList(), limit);
    }

    private static <T> Stream<T> last(final List<T> rows, final int count) {
        return rows.subList(Math.max(0, rows.size() - count), rows.size()).stream();
    }

    JsonElement klines(final Params params) {
        final Symbol symbol = params.symbol(exchange);
        final Interval interval = MarketParams.interval(params);
        final boolean hasStart = params.has("startTime");
        return Json.array(exchange.market(symbol).candles().page(interval,
            TimeUnit.NANOSECONDS.toMillis(params.firstNs("startTime")),
            TimeUnit.NANOSECONDS.toMillis(params.lastNs("endTime")), params.limit(ROWS, ROWS_MAX), hasStart)
            .stream().map(candle -> kline(symbol, interval, candle)));
    }

    static JsonArray kline(final Symbol symbol, final Interval interval, final Candles.Candle candle) {
        final Decimals price = symbol.price();
        return Json.array(Json.timeMs(candle.openMs()), price.of(candle.open()), price.of(candle.high()),
            price.of(candle.low()), price.of(candle.close()), candle.volume(), closeTime(interval, candle.openMs()),
            candle.notional(), candle.trades(), candle.boughtVolume(), candle.boughtNotional(), "0");
    }

    /** Returns the last instant of the period that contains a time. */
    static Timestamp closeTime(final Interval interval, final long timeMs) {
        return Json.time(TimeUnit.MILLISECONDS.toNanos(interval.next(timeMs)) - 1);
    }

    /** Adds price and quantity of the best bid, then of the best offer, under four names; 0 where there is none. */
    static JsonObject best(
        final ExchangeView exchange, final Symbol symbol, final JsonObject to, final String... names) {
        int next = 0;
        for (final Side side : List.of(Side.BUY, Side.SELL)) {
            final Map.Entry<Long, Market.Level> best = exchange.market(symbol).side(side).firstEntry();
            Json.with(to, names[next++], symbol.price().of(best == null ? 0 : best.getKey()),
                names[next++], symbol.quantity().of(best == null ? 0 : best.getValue().quantity()));
        }
        return to;
    }
}
