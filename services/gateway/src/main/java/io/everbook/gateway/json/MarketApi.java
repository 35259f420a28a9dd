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

import java.util.Collection;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** Handles the requests for books, and encodes market data. It is used only by the gateway's thread. */
final class MarketApi {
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

    static JsonArray levels(final Symbol symbol, final Collection<Market.Level> side, final int most) {
        return Json.array(side.stream().limit(most).map(level ->
            Json.array(symbol.price().of(level.price()), symbol.quantity().of(level.quantity()))));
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
            final List<Market.Level> levels = exchange.market(symbol).side(side);
            Json.with(to, names[next++], symbol.price().of(levels.isEmpty() ? 0 : levels.get(0).price()),
                names[next++], symbol.quantity().of(levels.isEmpty() ? 0 : levels.get(0).quantity()));
        }
        return to;
    }
}
